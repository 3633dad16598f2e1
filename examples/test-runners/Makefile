build/server: server.c
	mkdir -p build
	$(CC) -O1 -o $@ $<

# CSnake starts each test many times. `go test` would link this program anew for each.
build/server.test: $(wildcard go/*)
	cd go && go test -c -o ../$@

clean:
	rm -rf build

.PHONY: clean

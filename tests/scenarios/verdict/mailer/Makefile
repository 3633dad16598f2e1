build-csnake/mailer: src/mailer.c
	mkdir -p build-csnake
	$(CC) -O1 $< -o $@

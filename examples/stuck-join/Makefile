all: leader replica

leader replica: %: %.c wire.h
	$(CC) -O2 -o $@ $<

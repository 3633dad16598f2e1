"""load.py PORT RATE: writes 5,000 values of 4 kB into Redis again and again, and prints the writes of each second.

The load is open-loop: a write is due by the clock, whether or not earlier ones have an answer. redis-benchmark has no
such mode. When the server closes the connection the program ends, and CSnake starts it again.
"""
import os
import select
import socket
import sys
import time

KEYS = 5000
VALUE_BYTES = 4000
TICK_S = 0.1
ANSWER = b"+OK\r\n"


def command(key: int) -> bytes:
    return b"*3\r\n$3\r\nSET\r\n$8\r\n%08d\r\n$%d\r\n%s\r\n" % (key, VALUE_BYTES, os.urandom(VALUE_BYTES))


def main(port: int, rate: float) -> None:
    commands = memoryview(b"".join(command(key) for key in range(KEYS)))
    each = len(commands) // KEYS
    server = socket.create_connection(("127.0.0.1", port))
    server.setblocking(False)
    begin = time.monotonic()
    ticks = sent = answered = 0
    while True:
        due = int(ticks * TICK_S * rate) * each
        left_s = begin + (ticks + 1) * TICK_S - time.monotonic()
        readable, writable, _ = select.select([server], [server] if sent < due else [], [], max(0.0, left_s))
        if writable:
            at = sent % len(commands)
            sent += server.send(commands[at:at + due - sent])
        if readable:
            answers = server.recv(1 << 20)
            if not answers:
                return
            answered += answers.count(ANSWER[:1])
        if left_s <= 0:
            ticks += 1
            if ticks % round(1 / TICK_S) == 0:
                print(f"writes/s: {answered}", flush=True)
                answered = 0


if __name__ == "__main__":
    main(int(sys.argv[1]), float(sys.argv[2]))

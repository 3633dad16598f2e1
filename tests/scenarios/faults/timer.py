"""timer.py WORK FOLDER PORT: repeats one piece of work, and notes its times in `journal`. `echo` serves PORT."""
import os
import socket
import sys
import time

work, folder, address = sys.argv[1], sys.argv[2], ("127.0.0.1", int(sys.argv[3]))
if work == "echo":
    client = socket.create_server(address).accept()[0]
    while chunk := client.recv(1 << 16):
        client.sendall(b"!" * chunk.count(b"!"))
    sys.exit()
link, data = socket.create_connection(address), os.open(f"{folder}/data", os.O_RDWR | os.O_CREAT)
os.posix_fallocate(data, 0, 1 << 26)  # Each read goes on to pages that are not cached.
journal = os.open("journal", os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o666)


def compute():
    end = time.process_time() + 0.05
    while time.process_time() < end:
        sum(range(10_000))


WORKS = {"ping": lambda: (link.sendall(b"!"), link.recv(1)), "send": lambda: link.send(b"."),
         "upload": lambda: (link.sendall(bytes(10_000) + b"!"), link.recv(1)), "sync": lambda: os.fsync(data),
         "write": lambda: (os.pwrite(data, bytes(10_000), 0), os.fsync(data)),
         "read": lambda: os.read(data, 10_000), "compute": compute}
while True:
    begin = time.monotonic()
    WORKS[work]()
    os.write(journal, f"{begin:.2f} {begin:.2f} took {time.monotonic() - begin:.3f}\n".encode())
    time.sleep(0.1)

"""ways.py NAME FOLDER PORT PORT_OF_A WAY...: server a uses its disk, and server b calls a, in each of these ways.
Server a notes in the file `journal` each way that was held up for more than 2 s."""
import ctypes
import mmap
import os
import socket
import struct
import sys
import threading
import time

name, folder, port, port_of_a, *ways = sys.argv[1:]
A = ("127.0.0.1", int(port_of_a))
GROUP, LOOPBACK = ("239.255.0.1", A[1]), socket.inet_aton("127.0.0.1")
journal = os.open("journal", os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o666)
libc = ctypes.CDLL(None)
libc.fopen.restype = ctypes.c_void_p
last = {}


def hear(way):
    now = time.monotonic()
    if now - last.get(way, now) > 2:
        os.write(journal, f"0 a held {way}\n".encode())
    last[way] = now


def words(*values):
    return [ctypes.c_long(value) for value in values]


def disk_user(way):
    path = f"{folder}/{way}"
    file = os.open(path, os.O_RDWR | os.O_CREAT)
    os.ftruncate(file, 4096)
    stream = ctypes.c_void_p(libc.fopen(path.encode(), b"r+"))
    data, (source, sink) = ctypes.create_string_buffer(4096), os.pipe()
    mapped = mmap.mmap(file, 4096) if "mapping" in way else None
    queue = ctypes.c_long()
    if way == "io_submit":
        assert libc.syscall(*words(206, 4), ctypes.byref(queue)) == 0
    if way == "stderr":
        os.dup2(file, 2)

    def sync():  # mmap.flush() would hold Python's lock, and so all other ways.
        assert libc.msync(ctypes.byref(ctypes.c_char.from_buffer(mapped)), 4096, 4) == 0

    def submit():
        job = ctypes.create_string_buffer(struct.pack("16xHhIQQq16x", 1, 0, file, ctypes.addressof(data), 4096, 0))
        libc.syscall(*words(209, queue.value, 1), ctypes.byref(ctypes.c_void_p(ctypes.addressof(job))))
        libc.syscall(*words(208, queue.value, 1, 1), data, None)

    return {"fflush": lambda: (libc.fprintf(stream, b"line\n"), libc.fflush(stream)),
            "putc": lambda: (libc.fputc(10, stream), libc.fflush(stream)),
            "dprintf": lambda: libc.dprintf(file, b"line\n"),
            "raw_call": lambda: libc.syscall(*words(18, file), data, *words(1, 0)),
            "splice": lambda: (os.write(sink, b"x"), os.splice(source, file, 1)),
            "stderr": lambda: os.write(2, b"x"),
            "rename": lambda: (os.rename(path, path + ".new"), os.rename(path + ".new", path)),
            "create": lambda: os.close(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC)),
            "fallocate": lambda: os.posix_fallocate(file, os.fstat(file).st_size, 1),
            "io_submit": submit,
            "synced_mapping": lambda: (mapped.write_byte(1), sync()),
            "mapping": lambda: mapped.write_byte(1),
            "pwrite": lambda: os.pwrite(file, b"x", 0)}.get(way)


def caller(way):
    data = way.encode()
    own = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    own.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, LOOPBACK)
    ttl = [(socket.IPPROTO_IP, socket.IP_TTL, struct.pack("i", 64))]
    local = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    if way == "connected":
        own.connect(A)

    def send_many():
        to = ctypes.create_string_buffer(struct.pack("H", socket.AF_INET) + struct.pack("!H4B8x", A[1], 127, 0, 0, 1))
        text = ctypes.create_string_buffer(data)
        part = ctypes.create_string_buffer(struct.pack("QQ", ctypes.addressof(text), len(data)))
        one = struct.pack("QQQQ32x", ctypes.addressof(to), 16, ctypes.addressof(part), 1)
        own.setsockopt(socket.IPPROTO_IP, socket.IP_TTL, 64)
        assert libc.sendmmsg(own.fileno(), ctypes.create_string_buffer(2 * one), 2, 0) == 2

    def from_new_socket():
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as new:
            new.sendmsg([data], ttl, 0, A)

    return {"ttl": lambda: own.sendmsg([data], ttl, 0, A),
            "new_socket": from_new_socket,
            "sendmmsg": send_many,
            "sendto": lambda: own.sendto(data, A),
            "connected": lambda: own.send(data),
            "multicast": lambda: own.sendto(data, GROUP),
            "unix": lambda: local.sendto(data, f"\0ways-{A[1]}")}.get(way)


def repeat(way, step):
    while True:
        step()
        hear(way) if name == "a" else None
        time.sleep(0.2)


def receive(family, address):
    own = socket.socket(family, socket.SOCK_DGRAM)
    own.bind(address)
    if address == GROUP:
        own.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(GROUP[0]) + LOOPBACK)
    threading.Thread(target=lambda: [hear(own.recv(99).decode()) for _ in iter(int, 1)]).start()


if name == "a":
    receive(socket.AF_INET, A)
    receive(socket.AF_INET, GROUP)
    receive(socket.AF_UNIX, f"\0ways-{A[1]}")
for one in ways:
    if step := (disk_user if name == "a" else caller)(one):
        threading.Thread(target=repeat, args=(one, step)).start()
with socket.create_server(("127.0.0.1", int(port))) as listener:
    while True:
        listener.accept()[0].close()

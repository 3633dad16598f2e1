"""Asks the resolver for the address of one of 2,000 names."""
import random
import socket
import struct

from csnake_load import Load

load = Load()


def ask(port: int, number: int) -> None:
    name = b"h%d" % random.randrange(2000)
    with socket.socket(type=socket.SOCK_DGRAM) as client:
        client.settimeout(load.timeout)
        client.connect(("127.0.0.1", port))
        header = struct.pack(">6HB", number % 65536, 0x100, 1, 0, 0, 0, len(name))
        client.send(header + name + b"\7example\3org\0\0\1\0\1")
        if code := client.recv(512)[3] & 15:
            raise LookupError(f"response code {code}")


load.main(connect=lambda port: port, request=ask)

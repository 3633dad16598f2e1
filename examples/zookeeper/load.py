"""Writes 1 kB to each of 1,000 znodes in turn."""
import functools
import os
import socket
import threading
from typing import Any

from csnake_load import Load
from kazoo.client import KazooClient

load, starting = Load(), threading.Lock()


@functools.cache
def session() -> Any:
    """It moves to another member by itself."""
    client = KazooClient(",".join(f"127.0.0.1:{port}" for port in load.ports))
    client.start(60)
    return client


def connect(port: int) -> Any:
    """All clients share one session, also those that the load adds while the session starts."""
    with starting:
        return session().set_async


def status(port: int) -> dict[str, str]:
    with socket.create_connection(("127.0.0.1", port), load.timeout) as member:
        member.sendall(b"srvr")
        return dict(line.strip().partition(": ")[::2] for line in member.makefile())


load.main(connect=connect,
          request=lambda write, n: write(f"/k{n % 1000}", os.urandom(1000)).get(timeout=load.timeout),
          prepare=lambda: [made.get() for made in [session().create_async(f"/k{key}") for key in range(1000)]],
          is_leader=lambda port: status(port)["Mode"] == "leader",
          position=lambda port: status(port)["Zxid"])

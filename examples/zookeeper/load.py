"""Writes znodes of 1 kB."""
import functools
import socket
import threading
from typing import Any

from csnake_load import Load
from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError, NoNodeError

load, starting = Load(), threading.Lock()


@functools.cache
def session() -> Any:
    """It moves to another member by itself."""
    client = KazooClient(",".join(f"127.0.0.1:{port}" for port in load.ports))
    client.start(60)
    return client


def connect(port: int) -> None:
    """All clients share one session, also those that the load adds while the session starts."""
    with starting:
        session()


def write(_: None, n: int) -> None:
    try:
        session().create_async(load.key(n), load.value(n).encode()).get(timeout=load.timeout)
    except NodeExistsError:
        session().set_async(load.key(n), load.value(n).encode()).get(timeout=load.timeout)


def read(_: None, key: str) -> object:
    try:
        return session().get_async(key).get(timeout=load.timeout)[0]
    except NoNodeError:
        return None


def status(port: int) -> dict[str, str]:
    with socket.create_connection(("127.0.0.1", port), load.timeout) as member:
        member.sendall(b"srvr")
        return dict(line.strip().partition(": ")[::2] for line in member.makefile())


load.main(connect=connect, request=write, read=read,
          is_leader=lambda port: status(port)["Mode"] == "leader",
          position=lambda port: status(port)["Zxid"])

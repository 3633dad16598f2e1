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
def start() -> tuple[Any, Any]:
    """The client moves to another member by itself. Its delays stay short, because they would count as downtime."""
    client = KazooClient(",".join(f"127.0.0.1:{port}" for port in load.ports),
                         connection_retry={"max_tries": -1, "max_delay": 0.5})
    return client, client.start_async()


def session() -> Any:
    """All clients share it. While it has no member, kazoo would queue requests and then block without a time-out."""
    with starting:
        client, is_connected = start()
    if not is_connected.wait(load.timeout):
        raise TimeoutError("no member accepts the session")
    return client


def write(_: int, n: int) -> None:
    try:
        session().create_async(load.key(n), load.value(n).encode()).get(timeout=load.timeout)
    except NodeExistsError:
        session().set_async(load.key(n), load.value(n).encode()).get(timeout=load.timeout)


def value_of(answer: Any) -> object:
    try:
        return answer.get(timeout=load.timeout)[0]
    except NoNodeError:
        return None


def status(port: int) -> dict[str, str]:
    with socket.create_connection(("127.0.0.1", port), load.timeout) as member:
        member.sendall(b"srvr")
        return dict(line.strip().partition(": ")[::2] for line in member.makefile())


load.main(connect=int, request=write,
          read_many=lambda _, keys: [value_of(answer) for answer in list(map(session().get_async, keys))],
          is_leader=lambda port: status(port)["Mode"] == "leader",
          position=lambda port: status(port)["Zxid"])

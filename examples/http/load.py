"""Gets one page from all servers."""
import time
from contextlib import closing
from http.client import HTTPConnection

from csnake_load import Load

load = Load()


def connect(port: int) -> HTTPConnection:
    return HTTPConnection("127.0.0.1", port, timeout=load.timeout)


def get(server: HTTPConnection, number: int) -> None:
    server.request("GET", "/")
    answer = server.getresponse()
    answer.read()
    if answer.status >= 400:
        raise OSError(f"{answer.status} {answer.reason}")


def answered_at(port: int) -> float:
    """Asks one server directly, because the clients avoid a server that fails."""
    with closing(connect(port)) as server:
        get(server, 0)
    return time.monotonic()


load.main(connect=connect, request=get, position=answered_at)

"""Gets one page from all servers."""
from http.client import HTTPConnection

from csnake_load import Load

load = Load()


def get(server: HTTPConnection, number: int) -> None:
    server.request("GET", "/")
    answer = server.getresponse()
    answer.read()
    if answer.status >= 400:
        raise OSError(f"{answer.status} {answer.reason}")


load.main(connect=lambda port: HTTPConnection("127.0.0.1", port, timeout=load.timeout), request=get)

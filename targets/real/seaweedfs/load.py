"""Stores small files through both filers."""
from http import HTTPStatus
from http.client import HTTPConnection

from csnake_load import Load

load = Load()


def call(filer: HTTPConnection, method: str, key: str, body: str | None = None) -> bytes | None:
    filer.request(method, "/files/" + key, body)
    answer = filer.getresponse()
    content = answer.read()
    if method == "GET" and answer.status == HTTPStatus.NOT_FOUND:
        return None
    if answer.status >= HTTPStatus.MULTIPLE_CHOICES:
        raise OSError(answer.status, content)
    return content


load.main(connect=lambda port: HTTPConnection("127.0.0.1", port, timeout=load.timeout),
          request=lambda filer, n: call(filer, "PUT", load.key(n), load.value(n)),
          read=lambda filer, key: call(filer, "GET", key))

"""Puts values of 1 kB through the HTTP interface of all members."""
import base64
import json
from contextlib import closing
from http.client import HTTPConnection
from typing import Any

from csnake_load import Load

load = Load()


def connect(port: int) -> HTTPConnection:
    return HTTPConnection("127.0.0.1", port, timeout=load.timeout)


def call(member: HTTPConnection, path: str, **fields: str) -> Any:
    body = {name: base64.b64encode(value.encode()).decode() for name, value in fields.items()}
    member.request("POST", "/v3/" + path, json.dumps(body))
    answer = member.getresponse()
    if answer.status != 200:
        raise OSError(answer.read())
    return json.load(answer)


def read(member: HTTPConnection, key: str) -> bytes | None:
    found = call(member, "kv/range", key=key).get("kvs")
    return base64.b64decode(found[0].get("value", "")) if found else None


def ask(port: int, path: str, **fields: str) -> Any:
    with closing(connect(port)) as member:
        return call(member, path, **fields)


def is_leader(port: int) -> bool:
    status = ask(port, "maintenance/status")
    return bool(status.get("leader") == status["header"]["member_id"])


load.main(connect=connect,
          request=lambda member, n: call(member, "kv/put", key=load.key(n), value=load.value(n)),
          read=read,
          is_leader=is_leader,
          position=lambda port: ask(port, "kv/range", key="probe")["header"]["revision"])

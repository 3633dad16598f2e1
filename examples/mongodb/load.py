"""Writes documents of 1 kB, and waits for a majority each time."""
import functools
from typing import Any

import pymongo
from csnake_load import Load

load = Load()
hosts = [f"127.0.0.1:{port}" for port in load.ports]
limits: Any = {f"{step}TimeoutMS": int(1000 * load.timeout) for step in ("serverSelection", "connect", "socket")}


@functools.cache
def admin(port: int) -> Any:
    return pymongo.MongoClient("127.0.0.1", port, directConnection=True, **limits).admin


@functools.cache
def values() -> Any:
    return pymongo.MongoClient(hosts, replicaSet="rs", w="majority", retryWrites=False, **limits).test.kv


def prepare() -> None:
    members = [{"_id": number, "host": host} for number, host in enumerate(hosts)]
    admin(load.ports[0]).command("replSetInitiate", {"_id": "rs", "members": members})


def position(port: int) -> object:
    """A member that refuses reads still answers `hello`, so it has to answer a read first."""
    admin(port).client.test.kv.find_one("probe")
    return admin(port).command("hello")["lastWrite"]["opTime"]


load.main(connect=lambda _: values(),
          request=lambda table, n: table.replace_one({"_id": load.key(n)}, {"value": load.value(n)}, upsert=True),
          read=lambda table, key: (table.find_one(key) or {}).get("value"),
          prepare=prepare,
          is_leader=lambda port: bool(admin(port).command("hello")["isWritablePrimary"]),
          position=position)

"""Writes documents of 1 kB, and waits for a majority each time."""
import functools
from typing import Any

import pymongo
from csnake_load import MOST_CLIENTS, Load

load = Load()
hosts = [f"127.0.0.1:{port}" for port in load.ports]
limits: Any = {f"{step}TimeoutMS": int(1000 * load.timeout) for step in ("serverSelection", "connect", "socket")}
# The load decides how many requests are in flight, and makes and counts the retries.
limits |= {"maxPoolSize": MOST_CLIENTS, "retryWrites": False, "retryReads": False}
if pymongo.version_tuple >= (4,):
    limits["maxConnecting"] = MOST_CLIENTS


@functools.cache
def admin(port: int) -> Any:
    return pymongo.MongoClient("127.0.0.1", port, directConnection=True, **limits).admin


@functools.cache
def values() -> Any:
    return pymongo.MongoClient(hosts, replicaSet="rs", w="majority", **limits).test.kv


def prepare() -> None:
    members = [{"_id": number, "host": host} for number, host in enumerate(hosts)]
    admin(load.ports[0]).command("replSetInitiate", {"_id": "rs", "members": members})


def read_many(table: Any, keys: list[str]) -> list[object]:
    found = {document["_id"]: document["value"] for document in table.find({"_id": {"$in": keys}})}
    return list(map(found.get, keys))


def position(port: int) -> object:
    """A member that refuses reads still answers `hello`, so it has to answer a read first."""
    admin(port).client.test.kv.find_one("probe")
    return admin(port).command("hello")["lastWrite"]["opTime"]


load.main(connect=lambda _: values(),
          request=lambda table, n: table.replace_one({"_id": load.key(n)}, {"value": load.value(n)}, upsert=True),
          read_many=read_many,
          prepare=prepare,
          is_leader=lambda port: bool(admin(port).command("hello")["isWritablePrimary"]),
          position=position)

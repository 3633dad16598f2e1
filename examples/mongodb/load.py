"""Updates documents of 1 kB, and waits for a majority each time."""
import functools
import os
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
    patient: Any = pymongo.MongoClient(hosts, replicaSet="rs", w="majority")
    patient.test.kv.insert_many([{"_id": key, "value": os.urandom(1000)} for key in range(5000)])


load.main(connect=lambda _: values(),
          request=lambda table, n: table.update_one({"_id": n % 5000}, {"$set": {"value": os.urandom(1000)}}),
          prepare=prepare,
          is_leader=lambda port: bool(admin(port).command("hello")["isWritablePrimary"]),
          position=lambda port: admin(port).command("hello")["lastWrite"]["opTime"])

"""Writes values of 1 kB to the primary that the sentinels name."""
import functools
import os
from typing import Any

import redis  # type: ignore
from csnake_load import Load

load = Load()
sentinels = redis.Sentinel([("127.0.0.1", int(port)) for port in os.environ["SENTINELS"].split(",")],
                           socket_timeout=load.timeout)


@functools.cache
def server(port: int) -> Any:
    return redis.Redis("127.0.0.1", port, socket_timeout=load.timeout)


load.main(connect=lambda _: server(sentinels.discover_master("main")[1]),
          request=lambda primary, n: primary.set(n % 5000, os.urandom(1000)),
          is_leader=lambda port: bool(sentinels.discover_master("main")[1] == port),
          position=lambda port: server(port).info("replication")["master_repl_offset"])

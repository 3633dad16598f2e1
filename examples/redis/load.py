"""Writes 250 values of 80 kB to the primary again and again, each with a small key that stays and is checked."""
import functools
import os
from typing import Any

import redis  # type: ignore
from csnake_load import Load

load, value = Load(), os.urandom(80_000)


@functools.cache
def server(port: int) -> Any:
    return redis.Redis("127.0.0.1", port, socket_timeout=load.timeout)


def position(port: int) -> object:
    """A server that refuses commands on its data still answers INFO, so DBSIZE goes with it."""
    return server(port).pipeline(transaction=False).dbsize().info("replication").execute()[1]["master_repl_offset"]


load.main(connect=lambda _: server(load.ports[0]),
          request=lambda primary, n: primary.mset({n % 250: value, load.key(n): load.value(n)}),
          read_many=lambda primary, keys: list(primary.mget(keys)),
          position=position)

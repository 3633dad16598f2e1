"""Writes 250 values of 80 kB to the primary again and again, each with a small key that stays and is checked."""
import functools
import os
from typing import Any

import redis  # type: ignore
from csnake_load import Load
from redis.backoff import NoBackoff  # type: ignore
from redis.retry import Retry  # type: ignore

load, value = Load(), os.urandom(80_000)
# The load makes and counts the retries, so the driver must make none.
limits: Any = {"socket_timeout": load.timeout, "retry": Retry(NoBackoff(), 0)}


def connect(_: int) -> Any:
    """A client has a connection of its own, because closing a shared object would break the requests of the others."""
    return redis.Redis("127.0.0.1", load.ports[0], single_connection_client=True, **limits)


@functools.cache
def server(port: int) -> Any:
    return redis.Redis("127.0.0.1", port, **limits)


def position(port: int) -> object:
    """A server that refuses commands on its data still answers INFO, so DBSIZE goes with it."""
    return server(port).pipeline(transaction=False).dbsize().info("replication").execute()[1]["master_repl_offset"]


load.main(connect=connect,
          request=lambda primary, n: primary.mset({n % 250: value, load.key(n): load.value(n)}),
          read_many=lambda primary, keys: list(primary.mget(keys)),
          position=position)

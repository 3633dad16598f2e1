"""Writes values of 1 kB to the primary that the sentinels name."""
import functools
import os
import time
from typing import Any

import redis  # type: ignore
from csnake_load import MOST_CLIENTS, Load
from redis.backoff import NoBackoff  # type: ignore
from redis.retry import Retry  # type: ignore

load = Load()
sentinel_ports = [int(port) for port in os.environ["SENTINELS"].split(",")]
# The load makes and counts the retries, so the driver must make none.
limits: Any = {"socket_timeout": load.timeout, "retry": Retry(NoBackoff(), 0)}
sentinels = redis.Sentinel([("127.0.0.1", port) for port in sentinel_ports],
                           sentinel_kwargs={"max_connections": MOST_CLIENTS, **limits})


def connect(_: int) -> Any:
    """A client has a connection of its own, because a pool costs as much CPU time as the request."""
    return redis.Redis(*sentinels.discover_master("main"), single_connection_client=True, **limits)


@functools.cache
def server(port: int) -> Any:
    return redis.Redis("127.0.0.1", port, **limits)


def position(port: int) -> object:
    """A sentinel has no data, and makes progress while it could authorise a failover."""
    if port not in sentinel_ports:
        # A server that refuses commands on its data still answers INFO, so DBSIZE goes with it.
        return server(port).pipeline(transaction=False).dbsize().info("replication").execute()[1]["master_repl_offset"]
    server(port).execute_command("SENTINEL", "CKQUORUM", "main")
    return time.monotonic()


load.main(connect=connect,
          request=lambda primary, n: primary.set(load.key(n), load.value(n)),
          read_many=lambda primary, keys: list(primary.mget(keys)),
          is_leader=lambda port: bool(sentinels.discover_master("main")[1] == port),
          is_follower=lambda port: server(port).info("replication")["role"] == "slave",
          position=position)

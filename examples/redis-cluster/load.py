"""Writes values of 1 kB to all shards. The leader and the follower are those of the first slot."""
import functools
from typing import Any

import redis  # type: ignore
from csnake_load import Load

load = Load()


@functools.cache
def server(port: int) -> Any:
    return redis.Redis("127.0.0.1", port, socket_timeout=load.timeout)


def primaries(port: int) -> list[tuple[int, int]]:
    """The last slot and the primary's port of each shard, as this member knows them."""
    return sorted((shard[1], shard[2][1]) for shard in server(port).execute_command("CLUSTER", "SLOTS"))


def owner(shards: list[tuple[int, int]], key: str) -> Any:
    return server(next(port for last, port in shards if redis.crc.key_slot(key.encode()) <= last))


def position(port: int) -> object:
    """A server that refuses commands on its data still answers INFO, so DBSIZE goes with it."""
    return server(port).pipeline(transaction=False).dbsize().info("replication").execute()[1]["master_repl_offset"]


load.main(connect=primaries,
          request=lambda shards, n: owner(shards, load.key(n)).set(load.key(n), load.value(n)),
          read=lambda shards, key: owner(shards, key).get(key),
          is_follower=lambda port: server(port).info("replication").get("master_port") == primaries(port)[0][1],
          is_leader=lambda port: primaries(port)[0][1] == port,
          position=position)

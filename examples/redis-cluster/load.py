"""Writes values of 1 kB to all shards. The leader and the follower are those of the first slot."""
import functools
from typing import Any

import redis  # type: ignore
from csnake_load import MOST_CLIENTS, Load
from redis.backoff import NoBackoff  # type: ignore
from redis.retry import Retry  # type: ignore

load = Load()
# The load makes and counts the retries, so the driver must make none.
limits: Any = {"socket_timeout": load.timeout, "retry": Retry(NoBackoff(), 0)}


@functools.cache
def server(port: int) -> Any:
    return redis.Redis("127.0.0.1", port, max_connections=MOST_CLIENTS, **limits)


def primaries(port: int) -> list[tuple[int, int]]:
    """The last slot and the primary's port of each shard, as this member knows them."""
    return sorted((shard[1], shard[2][1]) for shard in server(port).execute_command("CLUSTER", "SLOTS"))


def owner(shards: list[tuple[int, int]], key: str) -> Any:
    return server(next(port for last, port in shards if redis.crc.key_slot(key.encode()) <= last))


def read_many(shards: list[tuple[int, int]], keys: list[str]) -> list[object]:
    """MGET refuses keys of different slots, so each shard gets a pipeline."""
    owners = [owner(shards, key) for key in keys]
    pipelines = {shard: shard.pipeline(transaction=False) for shard in set(owners)}
    for shard, key in zip(owners, keys):
        pipelines[shard].get(key)
    answers = {shard: iter(pipeline.execute()) for shard, pipeline in pipelines.items()}
    return [next(answers[shard]) for shard in owners]


def position(port: int) -> object:
    """A server that refuses commands on its data still answers INFO, so DBSIZE goes with it."""
    return server(port).pipeline(transaction=False).dbsize().info("replication").execute()[1]["master_repl_offset"]


load.main(connect=primaries,
          request=lambda shards, n: owner(shards, load.key(n)).set(load.key(n), load.value(n)),
          read_many=read_many,
          is_follower=lambda port: server(port).info("replication").get("master_port") == primaries(port)[0][1],
          is_leader=lambda port: primaries(port)[0][1] == port,
          position=position)

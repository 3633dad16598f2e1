"""Writes 250 values of 80 kB to the primary again and again."""
import functools
import os
from typing import Any

import redis  # type: ignore
from csnake_load import Load

load, value = Load(), os.urandom(80_000)


@functools.cache
def server(port: int) -> Any:
    return redis.Redis("127.0.0.1", port, socket_timeout=load.timeout)


load.main(connect=lambda _: server(load.ports[0]),
          request=lambda primary, n: primary.set(n % 250, value),
          position=lambda port: server(port).info("replication")["master_repl_offset"])

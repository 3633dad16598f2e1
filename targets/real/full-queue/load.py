"""Adds jobs of 2 kB, and prints how many wait."""
# mypy: no-warn-unused-ignores
import os
import threading
import time
from contextlib import suppress
from typing import Any

import redis  # type: ignore[import]
from csnake_load import Load, say

load = Load()


def connect(port: int) -> Any:
    return redis.Redis("127.0.0.1", port, socket_timeout=load.timeout)


def watch(broker: Any) -> None:
    while True:
        time.sleep(1)
        with suppress(redis.RedisError):
            say(f"waiting: {broker.llen('waiting')}")


threading.Thread(target=watch, args=[connect(load.ports[0])], daemon=True).start()
load.main(connect=connect, request=lambda broker, number: broker.lpush("waiting", os.urandom(2000)))

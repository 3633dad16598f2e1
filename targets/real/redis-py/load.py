"""Publishes events. One that reaches no subscriber has failed."""
from typing import Any

import redis  # type: ignore
from csnake_load import Load

load = Load()


def publish(broker: Any, number: int) -> None:
    if broker.publish("events", number) == 0:
        raise LookupError("nobody is subscribed")


load.main(connect=lambda port: redis.Redis("127.0.0.1", port, socket_timeout=load.timeout), request=publish)

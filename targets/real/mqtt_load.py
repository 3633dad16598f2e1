"""What the loads of MQTT share: they send readings at a fixed rate, and count those that reach a subscriber."""
# mypy: no-warn-unused-ignores
from collections.abc import Callable
from typing import Any

from paho.mqtt.client import Client  # type: ignore[import]
from steady import paced, report_writes

LONGEST_BACKOFF_S = 2


def connect(port: str, **callbacks: Callable[..., object]) -> Any:
    """The client has a thread of its own, which reconnects."""
    client = Client()
    for name, callback in callbacks.items():
        setattr(client, name, callback)
    client.reconnect_delay_set(1, LONGEST_BACKOFF_S)
    client.connect_async("127.0.0.1", int(port))
    client.loop_start()
    return client


def keep_sending(rate: float, send: Callable[[bytes], object], subscriber_port: str) -> None:
    """A write counts when the subscriber gets it."""
    def work() -> None:
        for number in paced(rate):
            send(b"reading %d" % number)

    arrived: list[bool] = []
    connect(subscriber_port, on_connect=lambda client, *_: client.subscribe("sensors/#"),
            on_message=lambda *_: arrived.append(True))
    report_writes(work, arrived)

"""subscriber.py PORT [keepalive]: takes the events of one channel, and subscribes again after any error."""
import socket
import sys
import time
from typing import Any

import redis  # type: ignore

options: Any = {}
if "keepalive" in sys.argv:
    options = {"socket_keepalive": True,
               "socket_keepalive_options": {socket.TCP_KEEPIDLE: 5, socket.TCP_KEEPINTVL: 2, socket.TCP_KEEPCNT: 3}}
while True:
    try:
        channel = redis.Redis("127.0.0.1", int(sys.argv[1]), **options).pubsub()
        channel.subscribe("events")
        print("subscribed", flush=True)
        for _ in channel.listen():
            pass
    except redis.RedisError as error:
        print(f"error: {error}", flush=True)
        time.sleep(1)

"""worker.py PORT: moves a job to its own list, works for 10 ms, and removes it. With FETCH=pop it only pops the job."""
# mypy: no-warn-unused-ignores
import os
import sys
import time
from typing import Any

import redis  # type: ignore[import]

broker: Any = redis.Redis("127.0.0.1", int(sys.argv[1]), socket_timeout=10)


def fetch() -> Any:
    if os.environ.get("FETCH") == "pop":
        return (broker.brpop("waiting", 5) or (None, None))[1]
    return broker.brpoplpush("waiting", "active", 5)


while True:
    try:
        if job := fetch():
            time.sleep(0.01)
            broker.lrem("active", 1, job)
    except redis.RedisError as error:
        print(error, flush=True)
        time.sleep(1)

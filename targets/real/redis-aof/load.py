"""Writes keys that are checked after each fault."""
import redis  # type: ignore
from csnake_load import Load

load = Load()
load.main(connect=lambda port: redis.Redis("127.0.0.1", port, socket_timeout=load.timeout),
          request=lambda db, n: db.set(load.key(n), load.value(n)),
          read_many=lambda db, keys: list(db.mget(keys)))

"""load.py fill|RATE ROWS PRIMARY_PORT REPLICA_PORT: makes rows of 1 kB, or updates them at a fixed rate."""
# mypy: no-warn-unused-ignores
import os
import sys
import time
from collections.abc import Iterator
from typing import Any

import pymysql  # type: ignore[import]
from steady import keep_writing, watch_lag

ROWS = int(sys.argv[2])


def connect(port: str) -> Any:
    return pymysql.connect(host="127.0.0.1", port=int(port), user="root", autocommit=True).cursor()


def row(n: int) -> tuple[float, str, int]:
    return time.time(), os.urandom(500).hex(), n % ROWS


def newest() -> Iterator[float]:
    replica = connect(sys.argv[4])
    while replica.execute("select coalesce(max(at), 0) from app.t"):
        yield replica.fetchone()[0]


primary = connect(sys.argv[3])
if sys.argv[1] == "fill":
    primary.execute("create database app")
    primary.execute("create table app.t (id int primary key, at double, v text, key (at))")
    primary.executemany("insert into app.t (at, v, id) values (%s, %s, %s)", [row(n) for n in range(ROWS)])
    primary.execute("select @@gtid_binlog_pos")
    connect(sys.argv[4]).execute("select master_gtid_wait(%s, 60)", primary.fetchone())
else:
    watch_lag(newest, pymysql.Error)
    keep_writing(float(sys.argv[1]),
                 lambda n: primary.execute("update app.t set at = %s, v = %s where id = %s", row(n)))

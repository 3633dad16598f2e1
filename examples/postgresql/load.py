"""Updates rows of 1 kB in the primary."""
import os
import select
from typing import Any

import psycopg2
from csnake_load import Load

load = Load()


def wait(database: Any) -> None:
    """Gives psycopg2 a time-out. `statement_timeout` acts in the server, and so misses a server that is cut off."""
    while (state := database.poll()) != psycopg2.extensions.POLL_OK:
        ready = select.poll()
        ready.register(database, select.POLLIN if state == psycopg2.extensions.POLL_READ else select.POLLOUT)
        if not ready.poll(1000 * load.timeout):
            raise TimeoutError()


def connect(port: int) -> Any:
    database = psycopg2.connect(host="127.0.0.1", port=port, user="bench", dbname="postgres",
                                options=f"-c statement_timeout={1000 * load.timeout:.0f}")
    database.autocommit = True
    return database.cursor()


def position(port: int) -> object:
    sql = connect(port)
    sql.execute("select case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end")
    return sql.fetchone()


psycopg2.extensions.set_wait_callback(wait)
load.main(connect=lambda _: connect(load.ports[0]),
          request=lambda sql, n: sql.execute("update kv set v = %s where k = %s", (os.urandom(500).hex(), n % 5000)),
          prepare=lambda: connect(load.ports[0]).execute(
              "create table kv (k int primary key, v text); "
              "insert into kv select generate_series(0, 5000), repeat('x', 1000)"),
          position=position)

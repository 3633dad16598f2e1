"""Writes rows of 1 kB to the primary."""
import select
from typing import Any

import psycopg2
from csnake_load import Load

load = Load()


def wait(database: Any) -> None:
    """Gives psycopg2 a timeout. `statement_timeout` acts in the server, and so misses a server that is cut off."""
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


def read(sql: Any, key: str) -> object:
    sql.execute("select v from kv where k = %s", (key,))
    return sql.fetchone()[0] if sql.rowcount else None


def position(port: int) -> object:
    sql = connect(port)
    read(sql, "probe")
    sql.execute("select case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end")
    return sql.fetchone()


psycopg2.extensions.set_wait_callback(wait)
load.main(connect=lambda _: connect(load.ports[0]),
          request=lambda sql, n: sql.execute(
              "insert into kv values (%s, %s) on conflict (k) do update set v = excluded.v",
              (load.key(n), load.value(n))),
          read=read,
          prepare=lambda: connect(load.ports[0]).execute("create table kv (k text primary key, v text)"),
          position=position)

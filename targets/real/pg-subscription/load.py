"""Writes rows to the publisher, and watches how many each server has."""
from contextlib import closing
from typing import Any

import psycopg2
from csnake_load import Load

load = Load()


def connect(port: int) -> Any:
    database = psycopg2.connect(port=port, connect_timeout=2)
    database.autocommit = True
    return database


def write(database: Any, number: int) -> None:
    database.cursor().execute("insert into kv values (%s, %s) on conflict (k) do update set v = excluded.v",
                              (load.key(number), load.value(number)))


def position(port: int) -> object:
    with closing(connect(port)) as database:
        sql = database.cursor()
        sql.execute("select count(*) from kv")
        return sql.fetchone()


load.main(connect=lambda _: connect(load.ports[0]), request=write, position=position)

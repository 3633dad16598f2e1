"""An application thread places an order. Meanwhile its logger writes an audit row through a connection of its own."""
# mypy: no-warn-unused-ignores
from typing import Any

import psycopg2  # type: ignore[import]
import csnake_load

csnake_load.HANGS_AFTER = 1_000_000  # The application has a fixed pool of threads, and replaces none that hangs.
load = csnake_load.Load()


def connect(port: int) -> Any:
    return psycopg2.connect(host="127.0.0.1", port=port, user="app", dbname="shop", connect_timeout=2)


class Thread:
    def __init__(self, port: int) -> None:
        self.orders, self.audit = connect(port), connect(port)
        self.audit.autocommit = True

    def order(self, number: int) -> None:
        with self.orders:
            self.orders.cursor().execute("insert into orders values (%s)", [number])
            self.audit.cursor().execute("insert into audit values (%s)", [number])

    def close(self) -> None:
        self.orders.close()
        self.audit.close()


def prepare() -> None:
    Thread(load.ports[0]).audit.cursor().execute("create table orders (id int); create table audit (id int)")


load.main(connect=Thread, request=Thread.order, prepare=prepare)

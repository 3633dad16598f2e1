"""Writes rows of 1 kB through all nodes. Galera has no leader, so the first node of the group stands for one."""
from typing import Any

import pymysql  # type: ignore
from csnake_load import Load

load = Load()


def connect(port: int) -> Any:
    return pymysql.connect(host="127.0.0.1", port=port, user="root", database="test", autocommit=True,
                           connect_timeout=load.timeout, read_timeout=load.timeout, write_timeout=load.timeout)


def status(port: int, name: str) -> str:
    """A node that refuses queries still tells its status, so it has to answer a query first."""
    with connect(port) as node, node.cursor() as sql:
        sql.execute("select 1 from kv limit 1")
        sql.execute("show status like %s", name)
        return str(sql.fetchone()[1])


def read_many(node: Any, keys: list[str]) -> list[object]:
    with node.cursor() as sql:
        sql.execute("select k, v from kv where k in %s", [keys])
        return list(map(dict(sql.fetchall()).get, keys))


load.main(connect=connect,
          request=lambda node, n: node.query(f"replace into kv values ('{load.key(n)}', '{load.value(n)}')"),
          read_many=read_many,
          prepare=lambda: connect(load.ports[0]).query("create table kv (k varchar(40) primary key, v text)"),
          is_leader=lambda port: status(port, "wsrep_local_index") == "0",
          position=lambda port: status(port, "wsrep_last_committed"))

"""load.py fill|RATE ROWS ACTIVE_PORT BACKUP_PORT: makes rows of 1 kB, or updates them at a fixed rate."""
import json
import os
import socket
import sys
import time
import uuid
from collections.abc import Iterator
from typing import Any

from steady import keep_writing, watch_lag

ROWS = int(sys.argv[2])


class Server:
    def __init__(self, port: str) -> None:
        self.socket, self.text = socket.create_connection(("127.0.0.1", int(port))), ""

    def transact(self, *operations: object) -> Any:
        self.socket.sendall(json.dumps({"id": 0, "method": "transact", "params": ["App", *operations]}).encode())
        while True:
            try:
                message, end = json.JSONDecoder().raw_decode(self.text)
            except ValueError:
                if not (data := self.socket.recv(1 << 20)):
                    raise ConnectionError from None
                self.text += data.decode()
                continue
            self.text = self.text[end:]
            if message.get("method") != "echo":
                return message["result"]
            self.socket.sendall(json.dumps({"id": message["id"], "result": [], "error": None}).encode())


def item(op: str, n: int, **more: object) -> dict[str, object]:
    name = str(uuid.UUID(int=(n + 1) << 96))
    key, value = ("uuid", name) if op == "insert" else ("where", [["_uuid", "==", ["uuid", name]]])
    return {"op": op, "table": "Item", key: value, **more}


def write(n: int) -> None:
    active.transact(item("update", n % ROWS, row={"value": os.urandom(500).hex()}),
                    item("update", 0, row={"at": time.time()}))


def newest() -> Iterator[float]:
    """The backup is empty during a download, so the last time that it showed stays in force."""
    global last_seen
    backup = Server(sys.argv[4])
    while True:
        for row in backup.transact(item("select", 0, columns=["at"]))[0]["rows"]:
            last_seen = row["at"]
        yield last_seen


active, last_seen = Server(sys.argv[3]), time.time()
if sys.argv[1] == "fill":
    for first in range(0, ROWS, 100):
        active.transact(*(item("insert", n, row={"at": time.time(), "value": os.urandom(500).hex()})
                          for n in range(first, min(ROWS, first + 100))))
else:
    watch_lag(newest, OSError)
    keep_writing(float(sys.argv[1]), write)

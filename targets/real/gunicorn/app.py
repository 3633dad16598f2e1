"""A web application that lists products with similar names, from an index that it builds when it is imported."""
import collections
import os
import uuid
from collections.abc import Callable

PRODUCTS = int(os.environ["PRODUCTS"])
PIECE = 3

names = [uuid.uuid4().hex for _ in range(PRODUCTS)]
index = collections.defaultdict(list)
for name in names:
    for at in range(len(name) - PIECE + 1):
        index[name[at:at + PIECE]].append(name)
print("the index is ready", flush=True)


def similar(request: dict[str, str], respond: Callable[[str, list[tuple[str, str]]], object]) -> list[bytes]:
    respond("200 OK", [("Content-Type", "text/plain")])
    return ["\n".join(index[names[int(request["QUERY_STRING"])][:PIECE]][:10]).encode()]

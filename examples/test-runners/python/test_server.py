import os
import socket
import subprocess
from pathlib import Path
from typing import Callable, Iterator

import pytest

SERVER = Path(__file__).parent.parent / "build" / "server"
Ask = Callable[[str], str]


@pytest.fixture
def ask() -> Iterator[Ask]:
    """Runs a server until the test ends, and gives a function that asks it."""
    with subprocess.Popen([SERVER], stdout=subprocess.PIPE) as server:
        assert server.stdout
        port = int(server.stdout.readline())

        def send(request: str) -> str:
            with socket.create_connection(("127.0.0.1", port), timeout=5) as connection:
                connection.sendall(f"{request}\n".encode())
                return connection.makefile().readline().strip()

        yield send
        server.kill()


@pytest.mark.parametrize("text, answer", [("a short note", "ok"), ("x" * 40, "too long")], ids=["short note", "long"])
def test_put(ask: Ask, text: str, answer: str) -> None:
    assert ask(f"put {text}") == answer


def test_put_until_full(ask: Ask) -> None:
    assert [ask("put note") for _ in range(5)] == ["ok"] * 4 + ["full"]


def test_many_requests(ask: Ask) -> None:
    if "LONG_TESTS" not in os.environ:
        pytest.skip("set LONG_TESTS to run it")
    assert all(ask("count") == "0" for _ in range(10_000))

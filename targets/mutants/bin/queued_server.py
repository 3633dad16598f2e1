"""queued_server.py ... PORT: a web server with one worker. With FLAW=unbounded-queue it never refuses a request."""
import os
import queue
import socket
import sys
import threading
import time
from contextlib import suppress

SERVICE_S = 0.21  # Three servers bear the recipe's load and its probes, and two do not.
waiting: queue.Queue[socket.socket] = queue.Queue(0 if os.environ["FLAW"] == "unbounded-queue" else 3)


def answer(client: socket.socket, status: bytes) -> None:
    with client, suppress(OSError):
        client.recv(4096)
        client.sendall(b"HTTP/1.0 %s\r\nContent-Length: 0\r\n\r\n" % status)


def work() -> None:
    while True:
        client = waiting.get()
        time.sleep(SERVICE_S)
        answer(client, b"200 OK")


threading.Thread(target=work, daemon=True).start()
with socket.create_server(("127.0.0.1", int(sys.argv[-1])), backlog=4096) as listener:
    while True:
        try:
            accepted = listener.accept()[0]
            waiting.put_nowait(accepted)
        except queue.Full:
            answer(accepted, b"503 Busy")
        except OSError:  # The queue holds all descriptors.
            time.sleep(SERVICE_S)

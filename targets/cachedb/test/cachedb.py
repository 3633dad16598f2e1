"""Servers, clients and load on this machine, for tests and `prove`."""
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parent.parent
BUILD = pathlib.Path(os.environ.get("CACHEDB_BUILD", ROOT / "build"))
PATIENCE = 5  # Seconds until a test gives up.

started = []


def options(settings):
    return [word for name, value in settings.items() for word in ("--" + name.replace("_", "-"), str(value))]


def wait_for(what, condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > deadline:
            raise AssertionError(f"not within {PATIENCE} s: {what}")
        time.sleep(0.005)


class Client:
    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port), PATIENCE)
        self.lines = self.socket.makefile("r", newline="\n")
        self.greeting = self.lines.readline()

    def __call__(self, *words):
        return self.many([words])[0]

    def many(self, commands):
        """Sends all at once; returns their answers."""
        self.socket.sendall("".join(" ".join(map(str, words)) + "\n" for words in commands).encode())
        return [self.lines.readline().rstrip("\n") for _ in commands]

    def close(self):
        self.lines.close()
        self.socket.close()


class Server:
    def __init__(self, port=0, **settings):
        self.settings = dict(settings, port=port)
        self.dir = tempfile.mkdtemp(prefix="cachedb-")
        self.process = None
        started.append(self)
        self.start()

    def start(self):
        with open(f"{self.dir}/log", "ab") as log:
            self.process = subprocess.Popen(
                [BUILD / "cachedb-server", "--dir", self.dir, *options(self.settings)], stdout=subprocess.PIPE, stderr=log)
        ready = self.process.stdout.readline().split()
        if not ready:
            raise AssertionError("the server has ended: " + self.log())
        self.port = int(ready[1])
        self.client = Client(self.port)

    def __call__(self, *words):
        return self.client(*words)

    def info(self, name):
        return dict(pair.split("=") for pair in self.client("INFO")[1:].split())[name]

    def count(self, name):
        return int(self.info(name))

    def fill(self, keys, size=20, **expire):
        value = "x" * size
        for first in range(0, keys, 100):
            self.client.many([("SET", f"key:{i}", value) for i in range(first, min(keys, first + 100))])

    def pause(self, seconds):
        self.process.send_signal(signal.SIGSTOP)
        time.sleep(seconds)
        self.process.send_signal(signal.SIGCONT)

    def end(self, number=signal.SIGKILL):
        self.process.send_signal(number)
        self.process.stdout.close()
        return self.process.wait()

    def log(self):
        return pathlib.Path(self.dir, "log").read_text()


def replica_of(primary, **settings):
    replica = Server(primary_port=primary.port, **settings)
    wait_until_synced(primary, replica)
    return replica


def wait_until_synced(primary, replica):
    offset = primary.count("offset")
    wait_for(f"the replica has offset {offset}", lambda: replica.count("link") and replica.count("offset") >= offset)


def bench(primary, **settings):
    """Starts clients; each line that they print is a report."""
    return subprocess.Popen([BUILD / "cachedb-bench", "--port", str(primary.port), *options(settings)],
                            stdout=subprocess.PIPE, text=True)


def end_all():
    for server in started:
        if server.process and server.process.poll() is None:
            server.end()
        shutil.rmtree(server.dir, ignore_errors=True)
    started.clear()

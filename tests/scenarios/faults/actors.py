"""actors.py ROLE NAME FOLDER WORD...: servers that note in the journal of their instance what a fault does to them."""
import contextlib
import json
import mmap
import multiprocessing
import os
import select
import signal
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path

MAP_SHARED_VALIDATE, MAP_SYNC = 0x3, 0x80000

role, name, folder, words = sys.argv[1], sys.argv[2], Path(sys.argv[3]), sys.argv[4:]
instance = folder.parents[1]
journal = os.open("journal." + instance.name, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o666)
loaded = instance / "load/loaded"


def note(text):
    os.write(journal, f"{time.monotonic():.2f} {name} {text}\n".encode())


def ready():
    print("ready", flush=True)


def rest():
    while True:
        time.sleep(1)


def start(work, *arguments):
    threading.Thread(target=work, args=arguments, daemon=True).start()


def write(path, text, flags=0):
    file = os.open(path, os.O_RDWR | os.O_CREAT | flags)
    os.write(file, text.encode())
    return file


def change_files():
    os.fsync(write("synced", "new"))
    write("dsync", "new", os.O_DSYNC)
    write("overwritten", "new")
    write("appended", "new", os.O_APPEND)
    write("truncated", "", os.O_TRUNC)
    for path in "mapped", "persistent", "msynced":
        with open(path, "r+b") as file:
            if path == "persistent":
                with contextlib.suppress(OSError):
                    mmap.mmap(file.fileno(), 0, flags=MAP_SHARED_VALIDATE | MAP_SYNC)
            mapping = mmap.mmap(file.fileno(), 0)
        time.sleep(2.5)
        mapping[:] = b"new"
        if path == "msynced":
            mapping.flush()
    write("kept/empty", "new")
    os.fsync(write("kept/whole", "new"))
    os.fsync(os.open("kept", os.O_RDONLY))
    os.fsync(write("unlisted", "new"))
    os.rename("unlisted", "replaced")
    os.unlink("removed")
    os.mkdir("made")
    os.rename("moved", "made/moved")


def storer():
    os.chdir(folder)
    if Path("kept").exists():
        note("has " + json.dumps({str(path): path.is_file() and path.read_text() for path in Path().rglob("*")},
                                 separators=(",", ":")))
        return ready()
    os.mkdir("kept")
    for path in "synced dsync overwritten appended truncated mapped persistent msynced replaced removed moved".split():
        Path(path).write_text("old")
    ready()
    while not loaded.exists():
        time.sleep(0.1)
    change_files()
    if "syncfs" in words:
        import ctypes
        ctypes.CDLL(None).syncfs(os.open(".", os.O_RDONLY))


def appender():
    note("starts")
    ready()
    file = os.open(folder / "log", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    while True:
        try:
            if os.write(file, bytes(1000)) < 1000:
                note(f"short {os.fstat(file).st_size % 4096}")
        except OSError as error:
            note(f"fails {error.errno}")
            sys.exit(1)
        time.sleep(0.1)


def reserver():
    """Writes into a hole, and into room that it has reserved beyond a file's end."""
    sparse, reserved = (os.open(folder / path, os.O_WRONLY | os.O_CREAT) for path in ("sparse", "reserved"))
    os.truncate(sparse, 1 << 24)
    subprocess.run(["fallocate", "--keep-size", "--length", "16M", folder / "reserved"], check=True)
    ready()
    while True:
        for file, word in (sparse, "sparse"), (reserved, "reserved"):
            try:
                os.write(file, bytes(5000))
            except OSError:
                note(f"fails {word}")
        time.sleep(0.1)


def await_end(link, sends):
    try:
        link.settimeout(0.5 if sends else None)
        while True:
            try:
                if not link.recv(100):
                    return note("closed")
            except TimeoutError:
                link.send(b"x")
    except OSError:
        note("reset")


def set_timers(link):
    if "keepalive" in words:
        link.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option, value in (socket.TCP_KEEPIDLE, 1), (socket.TCP_KEEPINTVL, 2), (socket.TCP_KEEPCNT, 2):
            link.setsockopt(socket.IPPROTO_TCP, option, value)
    if "user-timeout" in words:
        link.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 3000)
    return link


def listener():
    note("starts")
    with set_timers(socket.create_server(("127.0.0.1", int(words[0])))) as server:
        ready()
        while True:
            link, (host, _) = server.accept()
            note(f"accepts {host}")
            start(await_end, link, False)


def caller():
    ready()
    while True:
        link = set_timers(socket.socket())
        begin = time.monotonic()
        try:
            link.connect((words[0], int(words[1])))
            note(f"connects {link.getpeername()[0]}")
            await_end(link, "user-timeout" in words)
        except socket.gaierror as error:
            note(f"unresolved {error.errno}")
        except OSError:
            note(f"unconnected {time.monotonic() - begin:.0f}")
        link.close()
        time.sleep(0.2)


def quitter():
    """As HAProxy does, it gives up a connect, and lets close() take the socket from the epoll set."""
    ready()
    events = select.epoll()
    while True:
        with socket.socket() as link:
            link.setblocking(False)
            link.connect_ex((words[0], int(words[1])))
            events.register(link, select.EPOLLIN)
            time.sleep(0.3)
            with contextlib.suppress(OSError):
                link.shutdown(socket.SHUT_RDWR)
        if events.poll(0):
            note("haunted")


def stale_caller():
    words[0] = socket.gethostbyname(words[0])
    caller()


def watch():
    """It waits until a time of its wall clock, which must take as long as ever."""
    ready()
    never, lead = multiprocessing.Semaphore(0), time.time() - time.monotonic()
    while True:
        begin = time.monotonic()
        never.acquire(timeout=0.3)
        if not 0.25 < time.monotonic() - begin < 2:
            note("mistimed")
        if abs((now := time.time() - time.monotonic()) - lead) > 1:
            note(f"jumps {now - lead:.0f}")
            lead = now


def hog():
    """Holds so many megabytes. Its shutdown takes the seconds of a second word."""
    note("starts")
    if words[1:]:
        signal.signal(signal.SIGTERM, lambda *_: (time.sleep(int(words[1])), note("ends"), sys.exit()))
    ready()
    data = b"x" * (int(words[0]) << 20)
    while data:
        time.sleep(1)


def versioned():
    data = folder / "data"
    note(f"runs {words[0]} {os.environ['BUILD']} {data.read_text() if data.exists() else 'nothing'}")
    if words[0] == "broken" and data.exists() and data.read_text() != "broken":
        sys.exit("cannot read the old format")
    data.write_text(words[0])
    ready()


globals()[role]()
rest()

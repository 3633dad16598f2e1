"""What examples/csnake_load.py counts, with requests that need no server."""
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

EXAMPLES = Path(__file__).resolve().parents[2] / "examples"
LOAD = """
import asyncio, threading, time, csnake_load
seen = set()
async def later(seconds):
    await asyncio.sleep(seconds)
async def ends(n):
    n or exit()
def request(port, n):
    {}
csnake_load.Load().main(lambda port: port, request, is_leader=lambda port: 2 // (port - 1) == 1, position=int)
"""


def start(request, *flags):
    return subprocess.Popen([sys.executable, "-B", "-c", LOAD.format(request), *flags, "a=1", "b=2", "c=3"],
                            cwd=EXAMPLES, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def totals(request, until, *flags):
    """The sums of its reports, once that of `until` has reached 20."""
    sums = dict.fromkeys(["answered", "offered", "repeated", "failed"], 0)
    load = start(request, "--rate=30", *flags)
    try:
        while sums[until] < 20:
            line = load.stdout.readline()
            if not line.startswith(("last error", "warning")):
                assert "offered/s: 30 " in line and "stalled: " in line, line
            for name, count in re.findall(r"(\w+ed)/s: (\d+)", line):
                sums[name] += int(count)
    finally:
        load.kill()
    return sums


def keeps_stalling(listens, ends=False, position="port / 0", **variables):
    """Whether `stalled` only rises for a member whose position does not move."""
    with socket.socket() as member:
        member.bind(("127.0.0.1", 0))
        if listens:
            member.listen()
        code = f"import csnake_load; once = [1]; csnake_load.Load().main(int, max, position=lambda port: {position})"
        with subprocess.Popen([sys.executable, "-B", "-c", code, str(member.getsockname()[1])],
                              cwd=EXAMPLES, stdout=subprocess.PIPE, text=True, env=os.environ | variables) as load:
            reports = (float(line.split()[-1]) for line in load.stdout if "stalled: " in line)
            next(reports)
            if ends:
                member.close()
            fourth = [next(reports) for _ in range(3)][-1]
            load.kill()
    return fourth >= 4


def prints(load, *patterns):
    """Whether the load prints these patterns, one after the other, each within 40 lines."""
    try:
        return all(any(re.search(pattern, load.stdout.readline()) for _ in range(40)) for pattern in patterns)
    finally:
        load.kill()


def stopped_for(seconds):
    load = start("pass", "--timeout=1000")
    load.stdout.readline()
    load.send_signal(signal.SIGSTOP)
    time.sleep(seconds)
    load.send_signal(signal.SIGCONT)
    return load


COUNT_THREADS = "n % 10 or csnake_load.say(f'threads: {threading.active_count()}.'); time.sleep(n < 50)"
assert prints(start(COUNT_THREADS, "--rate=50"), r"threads: [3-9]\d\.", r"threads: 12\."), "clients come and go"
assert prints(start("time.sleep(0.2)", "--clients=1", "--timeout=0.3"), "requests expired unsent, with 1 clients")
assert prints(start("time.sleep(n % 20 == 0)", "--timeout=0.5"), r"p99: \d{4}"), "timeouts have a latency"
assert prints(stopped_for(1.5), r"p99: \d{4}"), "the load's own stall counts"
assert totals("return later(0)", "answered", "--timeout=1000")["failed"] == 0
assert totals("return later(1000)", "failed", "--timeout=0.1")["answered"] == 0
with tempfile.NamedTemporaryFile("w") as killed:
    assert keeps_stalling(listens=True, ends=True, CSNAKE_KILLED=killed.name), "only a kill excuses a closed port"
    print("m1", file=killed, flush=True)
    assert not keeps_stalling(listens=True, ends=True, CSNAKE_KILLED=killed.name)
assert keeps_stalling(listens=True) and not keeps_stalling(listens=True, ends=True)
assert keeps_stalling(listens=False), "a member on another address never counts as killed"
assert not keeps_stalling(listens=False, position="once.pop()"), "it opened late, and then was killed"
assert totals("raise asyncio.CancelledError()", "failed", "--clients=1", "--timeout=1000")["answered"] == 0
assert totals("return ends(n)", "answered", "--timeout=1000")["failed"] == 1, "the event loop outlives a task's exit"
assert prints(start("time.sleep(1000 * (n == 0))", "--clients=1", "--timeout=0.15"), "has hung", "answered/s: [1-9]")
FIRST_FAILS = "if n not in seen: seen.add(n); raise OSError()"
stuck = totals("time.sleep(1000)", "offered")
assert stuck == {"answered": 0, "offered": 30, "repeated": 0, "failed": 0}, stuck
retried = totals(FIRST_FAILS, "answered", "--retries=1", "--timeout=1000")
assert retried["failed"] == 0 and retried["repeated"] >= retried["answered"], retried
given_up = totals(FIRST_FAILS, "failed")
assert given_up["answered"] == given_up["repeated"] == 0, given_up
assert totals("time.sleep(0.2)", "failed", "--timeout=0.1")["answered"] == 0
assert totals(FIRST_FAILS, "offered", "--retries=1", "--backoff=1000")["repeated"] == 0
moved = totals("assert port == 3", "answered", "--clients=1", "--timeout=1000")
assert moved["failed"] == 2, moved
with socket.create_server(("127.0.0.1", 0)) as home:
    spread = "--clients=1", "--timeout=1000", "--spread=0.01"
    assert totals("assert port == 1", "failed", *spread, str(home.getsockname()[1]))["answered"] > 0
    assert totals("assert port == 2", "answered", *spread)["failed"] == 1, "no client returns to a closed port"
assert start("pass", "--leader").communicate()[0] == "c\n"
for flag in "--rate=0", "--rate=nan", "--clients=0", "--backoff=-1", "--prepare":
    refused = start("pass", flag)
    assert flag.split("=")[0] in refused.communicate()[0].splitlines()[-1] and refused.returncode != 0, flag

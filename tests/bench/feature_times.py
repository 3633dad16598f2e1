#!/usr/bin/env -S python3 -B
"""Times each feature through each interface, on a generated input and on one that is ten times as large.

Commands show the processor time of all their processes and the memory of the largest. The explorer's screens show the
time on the clock and the memory of their page. It needs GNU time, Node.js, Chromium, and large_campaign in BIN.
"""
import argparse
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator

PAGE_TIMES = pathlib.Path(__file__).resolve().parents[2] / "report/explorer/web/tests/page_times.js"
LARGER = 10
FUNCTION = """
int step_{n}(struct peer* peer, long now) {{
  if (now - peer->seen > peer->timeout + {n}) return -1;
  for (int i = 0; i < peer->count; ++i) {{
    if (peer->queued >= peer->limit) return -2;
    if (write(peer->socket, &i, sizeof i) < 0) return -3;
    peer->queued += 1;
  }}
  return 0;
}}
"""
PEER = "#include <unistd.h>\nstruct peer { long seen, timeout; int count, queued, limit, socket; };\n"
SOAK = """version: 1
soaks:
  - name: idle
    servers: [{{name: m, count: {servers}, run: [sleep, infinity]}}]
    run: [perl, -e, '$| = 1; print "ok: 9\\n" while sleep 1']
    health: "ok: {{number}}"
    auto_events: []
    longest_timeout: 5s
    events: [{events}]
"""

Row = tuple[str, float, float]  # A feature, its seconds and its megabytes.


def timed(root: pathlib.Path, command: str, name: str = "", codes: tuple[int, ...] = (0,)) -> Row:
    """A command that ends with another code ends the benchmark."""
    with tempfile.NamedTemporaryFile("r") as usage:
        done = subprocess.run(["/usr/bin/time", "-q", "-f", "%U %S %M", "-o", usage.name, *shlex.split(command)],
                              cwd=root, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
        if done.returncode not in codes:
            sys.exit(f"`{command}` ended with {done.returncode}:\n{done.stderr[-2000:].decode(errors='replace')}")
        user, system, kibibytes = map(float, usage.read().split())
    return name or f"`{command.removeprefix('csnake ')}`", user + system, kibibytes * 1024 / 1e6


def commands(root: pathlib.Path, *arguments: str) -> Iterator[Row]:
    return (timed(root, "csnake " + one) for one in arguments)


def screens(root: pathlib.Path) -> Iterator[Row]:
    with subprocess.Popen(["csnake", "-q", "explore", "--port", "0"], cwd=root, stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL, text=True) as server:
        try:
            address = next(filter(None, (re.search(r"http://\S+", line) for line in server.stdout or [])))[0]
            printed = subprocess.check_output(["node", PAGE_TIMES, address], text=True)
        finally:
            server.terminate()
    for one in map(json.loads, printed.splitlines()):
        yield "explorer: " + one["screen"], one["seconds"], one["megabytes"]


def stored(root: pathlib.Path) -> Iterator[Row]:
    """What reads a campaign of any kind."""
    yield from commands(root, "status", "cycles", "cycles --json", "runs", "runs --json", "diff . .", "baseline init",
                        "baseline update")
    yield from commands(root, *(f"report --{kind}=out" for kind in ("html", "sarif", "junit", "gitlab", "md", "json")))
    (root / "merged").mkdir()
    shutil.copy(root / "csnake.yml", root / "merged")
    yield from commands(root, "merge merged .")
    yield from screens(root)
    yield from commands(root, "clean")


def unit(root: pathlib.Path, size: int) -> Iterator[Row]:
    (root / "csnake.yml").write_text("version: 1\nproject: {include: ['unit.*']}\n")
    for ending, compiler, wrapper in (("c", "clang-22", "csnake-cc"), ("cc", "clang++-22", "csnake-c++")):
        (root / f"unit.{ending}").write_text(PEER + "".join(FUNCTION.format(n=n) for n in range(size)))
        for program in (compiler, wrapper):
            yield timed(root, f"{program} -O2 -c unit.{ending}", f"`{program} -O2 -c`")


def project(root: pathlib.Path, size: int) -> Iterator[Row]:
    """Each test calls ten functions of a source file of its own."""
    each, tests = 10, range(size)
    (root / "src").mkdir()
    for test in tests:
        steps = range(test * each, (test + 1) * each)
        (root / f"src/{test}.c").write_text(
            PEER + "".join(FUNCTION.format(n=n) for n in steps) + f"int test_{test}(struct peer* peer) {{ return "
            + " || ".join(f"step_{n}(peer, 0)" for n in steps) + "; }\n")
    (root / "main.c").write_text(
        PEER + "int atoi(const char*);\n" + "".join(f"int test_{test}(struct peer*);\n" for test in tests)
        + "int (*tests[])(struct peer*) = {" + ", ".join(f"test_{test}" for test in tests) + "};\n"
        + "int main(int, char** words) { return tests[atoi(words[1])](&(struct peer){0, 9, 3, 0, 99, 1}); }\n")
    (root / "Makefile").write_text("CFLAGS = -std=c23\nmain: $(patsubst %.c,%.o,main.c $(wildcard src/*.c))\n")
    yield from commands(root, "init")
    (root / "csnake.yml").write_text("version: 1\nproject: {include: ['src/**']}\ntests:\n"
                                     f"  - {{adapter: list, binary: main, list: [seq, '0', '{size - 1}'],"
                                     " run: [./main, '{test}']}\n")
    yield from commands(root, "build -- make", "doctor", "sites list", "sites list --why", "profile", "plan")
    yield timed(root, f"csnake run --budget {each * size}runs", "`run`, ten experiments for each test")
    yield from commands(root, "status", "baseline init")
    yield timed(root, "csnake gate", codes=(0, 3))


def campaign(root: pathlib.Path, size: int) -> Iterator[Row]:
    (root / "csnake.yml").write_text('version: 1\ntests:\n  - {adapter: command, name: generated, run: ["true"]}\n')
    subprocess.run(["large_campaign", "write", root, str(size)], check=True, stdout=subprocess.DEVNULL)
    yield from commands(root, "analyze", *(f"export {kind} --all" for kind in ("dot", "graphml", "csv")))
    first = re.findall(r"c-[0-9a-f]{12}", subprocess.check_output(["csnake", "cycles"], cwd=root, text=True))[0]
    for one in ("show {}", "show {} --evidence", "export svg --cycle {}", "triage set {} accepted --reason known"):
        yield timed(root, "csnake " + one.format(first), f"`{one.format('ID')}`")
    (root / "csnake-baseline.json").unlink()  # The decision has made one.
    yield from stored(root)


def write_soak(root: pathlib.Path, servers: int, events: int) -> None:
    pauses = ", ".join(f"{{name: e{n}, pause: m{1 + n % servers}, length: {1000 + n}ms}}" for n in range(events))
    (root / "csnake.yml").write_text(SOAK.format(servers=servers, events=pauses))


def cluster(root: pathlib.Path, size: int) -> Iterator[Row]:
    write_soak(root, size, 5)
    yield from commands(root, "doctor", "soak --as-configured", "cycles")
    yield from screens(root)


def trials(root: pathlib.Path, size: int) -> Iterator[Row]:
    write_soak(root, 3, size)
    yield from commands(root, "soak --as-configured", "soak --judge-again", "plan --soaks")
    yield timed(root, "csnake gate", codes=(0, 2, 3))
    yield from stored(root)


INPUTS: dict[str, tuple[Callable[[pathlib.Path, int], Iterator[Row]], int, str]] = {
    "unit": (unit, 50, "functions in one unit"),
    "project": (project, 20, "source files and tests"),
    "campaign": (campaign, 10_000, "edges"),
    "cluster": (cluster, 3, "servers"),
    "trials": (trials, 50, "soak trials"),
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path, metavar="BIN", help="the folder of the programs")
    parser.add_argument("--input", choices=INPUTS, action="append", help="only this input; repeatable")
    arguments = parser.parse_args()
    if not (arguments.bin / "csnake").is_file():
        parser.error(f"{arguments.bin} has no program csnake")
    os.environ["PATH"] = f"{arguments.bin.resolve()}{os.pathsep}{os.environ['PATH']}"
    for name in arguments.input or INPUTS:
        features, usual, what = INPUTS[name]
        rows = []
        for size in (usual, LARGER * usual):
            with tempfile.TemporaryDirectory() as root:
                rows.append(list(features(pathlib.Path(root), size)))
        print(f"\n| {what} | {usual:,} | {LARGER * usual:,} | ratio of times | ratio of memory |\n" + "|---" * 5 + "|")
        for (feature, *small), (_, *large) in zip(*rows, strict=True):
            costs = (f"{seconds:.2f} s, {megabytes:,.0f} MB" for seconds, megabytes in (small, large))
            ratios = (f"{more / max(less, 0.01):.1f}" for less, more in zip(small, large))
            print("| " + " | ".join([feature, *costs, *ratios]) + " |", flush=True)


if __name__ == "__main__":
    main()

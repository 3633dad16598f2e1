#!/usr/bin/env python3
"""Prints processor time and peak memory of csnake for files of the usual size, of ten times that, and at the limits.

Usage: tests/bench/input_files.py BIN, where BIN is the folder of the programs. It needs GNU time.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

RELAY = pathlib.Path(__file__).resolve().parent.parent / "scenarios" / "relay"
MEBIBYTE = 1 << 20


def config(tests: int) -> str:
    return "version: 1\ntests:\n" + "".join(
        f"  - {{adapter: command, name: failover-{i}, run: [scripts/cluster.sh, --case, '{i}'], cpus: 2}}\n"
        for i in range(tests))


def triage(decisions: int) -> str:
    return "version: 1\nfindings:\n" + "".join(
        f'  - {{id: c-{i:012x}, state: accepted, reason: "back-off comes with 2.4", expires: 2099-01-31}}\n'
        for i in range(decisions))


def baseline(findings: int) -> str:
    def finding(i: int) -> str:
        places = [f"kv::Replica{i}::Step{j} (src/replication/replica.cc): if (waited > deadline_) return kTimeout;"
                  for j in range(14)]
        return json.dumps({"id": f"c-{i:012x}", "verdict": "confirmed", "story": "delay -> timeout -> retry",
                           "loops": places[:2], "keeps": places[2:], "tests": ["replica.catches_up"],
                           "margin": {"soak": "soak writers", "trigger": places[0], "survived_ms": 400,
                                      "stayed_ms": 600}})
    return '{"schema": 1, "findings": [\n' + ",\n".join(finding(i) for i in range(findings)) + "\n]}\n"


def guard(settings: int) -> str:
    return ("version: 1\nfinding: c-1\nstory: s\nsoak: writers\nfault: delay\nat: 'Gone (a.cc): for (;;) {'\n"
            "length_ms: 600\nsettings:\n" + "".join(f"  setting_{i}: value_{i}\n" for i in range(settings)))


def measure(label: str, name: str, text: str, command: str) -> None:
    """Runs the command with `text` in the file `name`, and puts the file back."""
    path = pathlib.Path(name)
    before = path.read_bytes() if path.exists() else None
    path.write_text(text)
    # GNU time is small, so the memory of this script does not count as that of the command.
    done = subprocess.run(["time", "-o", "usage", "-f", "%U %S %M", "csnake", *command.split()], capture_output=True,
                          text=True, check=False)
    user, system, kilobytes = pathlib.Path("usage").read_text().split()[-3:]
    refusal = done.stderr.strip().rpartition(": ")[2][:70] if done.returncode == 2 else ""
    print(f"| {name}, {label} | {len(text) / 1000:,.1f} kB | `{command}` | {float(user) + float(system):.2f} s | "
          f"{int(kilobytes) // 1000} MB | {done.returncode} {refusal} |", flush=True)
    path.unlink()
    if before is not None:
        path.write_bytes(before)


def measure_all() -> None:
    print("| file | size | command | processor time | memory | exit code |\n|---|---|---|---|---|---|")
    for count in (20, 200, 2_000, 21_000):
        measure(f"{count} tests", "csnake.yml", config(count), "help config")
    for count in (20, 200, 2_000, 21_000):
        for command in ("gate", "triage clear c-000000000001"):
            measure(f"{count} decisions", "csnake-triage.yml", triage(count), command)
    for count in (20, 200, 2_000, 19_000):
        for command in ("gate", "baseline prune", "baseline update"):
            measure(f"{count} findings", "csnake-baseline.json", baseline(count), command)
    # The command ends after it has read the guard, because the relay has no such site.
    for count in (2, 20, 70_000):
        measure(f"{count} settings", "guard.yml", guard(count), "guard --run guard.yml")
    bomb = "version: 1\nx-0: &a0 x\n" + "".join(f"x-{i + 1}: &a{i + 1} [*a{i}, *a{i}]\n" for i in range(60))
    names = "abcdefgh"
    vary = {"name": "s", "run": ["a"] + [f"{{{n}}}" for n in names], "vary": {n: list(range(10)) for n in names}}
    for label, text in (("too large", config(625_000)), ("100,000 deep", "[" * 100_000), ("alias bomb", bomb),
                        ("brackets only", "[" * 2 * MEBIBYTE),
                        ("100 million combinations", json.dumps({"version": 1, "soaks": [vary]}))):
        measure(label, "csnake.yml", text, "help config")
    for label, text in (("too large", baseline(30_000)), ("100,000 deep", "[" * 100_000),
                        ("too many values", "[" + "1," * 15 * MEBIBYTE)):
        measure(label, "csnake-baseline.json", text, "gate")


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    os.environ["PATH"] = os.path.abspath(sys.argv[1]) + os.pathsep + os.environ["PATH"]
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(shutil.copytree(RELAY, pathlib.Path(folder) / "relay"))
        subprocess.run("csnake-c++ -std=c++20 -O1 -Isrc src/relay.cc test/relay_test.cc -o relay_test -lgtest "
                       "-lgtest_main -pthread".split(), check=True)
        subprocess.run("csnake run --budget 150runs".split(), check=True, capture_output=True)
        measure_all()


if __name__ == "__main__":
    main()

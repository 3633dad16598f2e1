#!/usr/bin/env -S python3 -B
"""Compares simulated time with real time on the targets, and prints a table for each part.

Usage: tests/bench/simulated_time.py BIN [PART...] [SYSTEM...], where BIN is the folder of the programs.

  speed    of each target's `ordinary`, in trials without a trigger
  trials   a minute of `csnake soak` on each clock
  truth    each target's `prove`, plain and repaired, on each clock
  alarms   300 trials without a trigger, half of them beside two busy loops
  tests    a minute of `csnake run --no-soak` on each clock

Without a part it makes all, which takes about an hour. The targets are built into build/simulated. Run it on a machine
that does nothing else.
"""
import concurrent.futures
import contextlib
import json
import math
import os
import pathlib
import re
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from typing import Any

from usage import measure, printed

ROOT = pathlib.Path(__file__).resolve().parents[2]
TARGETS = sorted(path.parent.name for path in ROOT.glob("targets/*/truth.yml"))
COMPARED = ["frontcache", "logbroker", "shardmeta"]
CLOCKS = ["real", "simulated"]
ALARMS = 300

Json = dict[str, Any]


def built(system: str, with_tests: bool = False, repaired: bool = False) -> pathlib.Path:
    """The repaired build serves `prove` alone, so it has no hooks."""
    source, folder = ROOT / "targets" / system, ROOT / "build/simulated" / (system + "-fixed" * repaired)
    shutil.copytree(source, folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("build", ".csnake"))
    compilers = ("clang-22", "clang++-22") if repaired else ("csnake-cc", "csnake-c++")
    if not (folder / "build/build.ninja").exists():
        measure(["cmake", "-B", "build", "-G", "Ninja", "-DCMAKE_BUILD_TYPE=Release",
                 f"-DCMAKE_C_COMPILER={compilers[0]}", f"-DCMAKE_CXX_COMPILER={compilers[1]}",
                 f"-D{system.upper()}_FIXED={'ON' if repaired else 'OFF'}"], folder)
    programs = re.findall(r"add_executable\(([\w-]+)", (source / "CMakeLists.txt").read_text())
    wanted = [one for one in programs if with_tests or not one.endswith("_test")]
    if repaired and "prove" in wanted:
        wanted = ["prove"]
    measure(["ninja", "-C", "build", "-j", str(os.cpu_count()), *wanted], folder)
    if not with_tests:
        config = folder / "csnake.yml"
        config.write_text(re.sub(r"^tests:\n(?: .*\n)+", "", config.read_text(), flags=re.MULTILINE))
    return folder


def stored(folder: pathlib.Path, key: str) -> list[Json]:
    """The trials if `key` is "soak", and the runs if it is "test"."""
    lines = map(json.loads, printed(["csnake", "runs", "--json"], folder).splitlines())
    return [line for line in lines if key in line]


def soak(folder: pathlib.Path, words: list[str]) -> tuple[list[Json], float]:
    """The trials of a new campaign, and its seconds."""
    shutil.rmtree(folder / ".csnake", ignore_errors=True)
    seconds = measure(["csnake", "soak", *words], folder).wall
    return stored(folder, "soak"), seconds


def speed_of(trials: list[Json]) -> float:
    return float(sum(trial["simulated_ms"] for trial in trials) / sum(trial["real_ms"] for trial in trials))


def speed(systems: list[str]) -> None:
    print("| system | speed |\n|---|---|")
    for system in systems or TARGETS:
        trials, _ = soak(built(system),
                         ["--soak", "^ordinary$", "--clock", "simulated", "--untriggered", "20", "--jobs", "1"])
        print(f"| {system} | {speed_of(trials):.1f} |")


def trials_a_minute(systems: list[str]) -> None:
    print("| system | trials a minute in real time | in simulated time | times | seconds watched, times |\n"
          "|---|---|---|---|---|")
    for system in systems or COMPARED:
        folder, rates, watched = built(system), [], []
        for clock in CLOCKS:
            trials, seconds = soak(folder, ["--soak", "^ordinary$", "--clock", clock, "--budget", "1m"])
            rates.append(60 * len(trials) / seconds)
            watched.append(sum(trial["simulated_ms"] or trial["real_ms"] for trial in trials) / seconds)
        print(f"| {system} | {rates[0]:.0f} | {rates[1]:.0f} | {rates[1] / rates[0]:.1f} | "
              f"{watched[1] / watched[0]:.1f} |")


def verdicts(folder: pathlib.Path, clock: str) -> dict[str, bool]:
    """For each cycle and decoy of truth.yml that `prove` knows: whether it ended as it should."""
    program = next(path for path in (folder / "build/prove", folder / "prove/prove") if path.is_file())
    sources = "".join(path.read_text() for path in (folder / "prove").iterdir() if path.is_file())
    words = ["simulate"] * (clock == "simulated") + [str(program)] + ["--tries", "1"] * ("--tries" in sources)
    words += ["--cycle"] * ("--cycle" in sources)
    ids = re.findall(r"^\s*- \{?id: ([\w-]+)", (folder / "truth.yml").read_text(), re.MULTILINE)
    return {one: subprocess.run([*words, one], cwd=folder, capture_output=True, check=False).returncode == 0
            for one in ids if f'"{one}"' in sources}


def truth(systems: list[str]) -> None:
    print("| system | verdicts | as expected in real time | in simulated time | that differ |\n|---|---|---|---|---|")
    for system in systems or TARGETS:
        folders = [built(system), built(system, repaired=True)]
        answers = []
        for clock in CLOCKS:
            with concurrent.futures.ThreadPoolExecutor() as pool:
                plain, repaired = pool.map(verdicts, folders, [clock] * 2)
            answers.append(plain | {f"{one} (repaired)": good for one, good in repaired.items()})
        real, simulated = answers
        differ = ", ".join(one for one in real if real[one] != simulated[one]) or "none"
        print(f"| {system} | {len(real)} | {sum(real.values())} | {sum(simulated.values())} | {differ} |")


@contextlib.contextmanager
def busy_loops(count: int) -> Iterator[None]:
    loops = [subprocess.Popen(["sh", "-c", "while :; do :; done"]) for _ in range(count)]
    try:
        yield
    finally:
        for loop in loops:
            loop.kill()
            loop.wait()


def alarms(systems: list[str]) -> None:
    print("| busy loops | trials | did not recover | share of the speed |\n|---|---|---|---|")
    folders = [built(system) for system in systems or TARGETS]
    words = ["--soak", "^ordinary$", "--clock", "simulated", "--untriggered", str(math.ceil(ALARMS / 2 / len(folders)))]
    speeds = []
    for count in (0, 2):
        with busy_loops(count):
            trials = [trial for folder in folders for trial in soak(folder, words)[0]]
        speeds.append(speed_of(trials))
        down = sum(trial["outcome"] != "recovered" for trial in trials)
        print(f"| {count} | {len(trials)} | {down} | {speeds[-1] / speeds[0]:.2f} |")


def tests(systems: list[str]) -> None:
    print("| system | clock | tests on it | runs a minute | planted cycles found | true findings |\n"
          "|---|---|---|---|---|---|")
    for system in systems or COMPARED:
        folder = built(system, with_tests=True)
        for clock in CLOCKS:
            choice = ["--clock", "real" if clock == "real" else "auto"]
            words = ["csnake", "run", "--fresh", "--no-soak", "--strikes", "off", "--budget", "1m", *choice]
            seconds = measure(words, folder).wall
            runs = stored(folder, "test")
            score = json.loads(printed(["csnake", "score", "--truth", "truth.yml", "--json"], folder))
            on_it = {run["test"] for run in runs if run["clock"] == clock}
            print(f"| {system} | {clock} | {len(on_it)} of {len({run['test'] for run in runs})} | "
                  f"{60 * len(runs) / seconds:.0f} | {score['found']} of {score['planted']} | "
                  f"{score['true_clusters']} of {score['clusters']} |")


PARTS: dict[str, Callable[[list[str]], None]] = {
    "speed": speed, "trials": trials_a_minute, "truth": truth, "alarms": alarms, "tests": tests}


def main() -> None:
    words = sys.argv[2:]
    if len(sys.argv) < 2 or not (pathlib.Path(sys.argv[1]) / "csnake").is_file() or (
            set(words) - {*PARTS, *TARGETS}):
        sys.exit(__doc__)
    os.environ["PATH"] = os.path.abspath(sys.argv[1]) + os.pathsep + os.environ["PATH"]
    for name in [word for word in words if word in PARTS] or PARTS:
        PARTS[name]([word for word in words if word not in PARTS])
        print(flush=True)


if __name__ == "__main__":
    main()

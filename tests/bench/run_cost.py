#!/usr/bin/env -S python3 -B
"""Prints what one run of a short test costs: bare, under `ctest -j` and under csnake.

Usage: tests/bench/run_cost.py BIN, where BIN is the folder of the programs.

Each way makes the same runs, as many at once as there are processors. `xargs` starts the bare ones. It and `ctest` get
the plain build, so csnake's cost includes the hooks, the spool, the store and its own start.
"""
import dataclasses
import os
import pathlib
import random
import shutil
import statistics
import sys
import tempfile

from usage import Usage, measure, printed, use_programs

REPEATS = 5  # Of each test, as in a campaign.
ROUNDS = 3  # The ways take turns, and the median counts.
CALLERS = 10
JOBS = str(len(os.sched_getaffinity(0)))
CONFIG = "version: 1\nproject: {name: suite, include: [suite.c]}\ntests: [{adapter: ctest, dir: hooked}]\n"


@dataclasses.dataclass(frozen=True)
class Suite:
    tests: int
    steps: int  # Each is a site, and a test reaches it from every caller.


def source(steps: int) -> str:
    """Counts differ between tests and between sites, so that the store cannot compress them away."""
    chance = random.Random(1)
    lines = ["#include <stdlib.h>", "void csnake_body_begin(void) __attribute__((weak));",
             "void csnake_body_end(void) __attribute__((weak));", "static int Work(int n) { return rand() % n; }"]
    lines += [f"static int Step{i}(int n) {{ int sum = 0; if (n & {1 << chance.randrange(4)}) sum = 1; "
              "while (n-- > 0) sum += getenv(\"\") != 0; return sum; }" for i in range(steps)]
    calls = " ".join(f"Step{i}(1 + Work({chance.randrange(2, 9)}));" for i in range(steps))
    lines += [f"static void Caller{i}(void) {{ {calls} }}" for i in range(CALLERS)]
    lines += ["int main(int count, char** words) {", "  srand(atoi(words[count - 1]));",
              "  if (csnake_body_begin) csnake_body_begin();", *(f"  Caller{i}();" for i in range(CALLERS)),
              "  if (csnake_body_end) csnake_body_end();", "}"]
    return "\n".join(lines) + "\n"


def build(suite: Suite, folder: pathlib.Path) -> None:
    (folder / "suite.c").write_text(source(suite.steps))
    (folder / "csnake.yml").write_text(CONFIG)
    (folder / "runs").write_text("".join(f"{test}\n" for test in range(suite.tests)) * REPEATS)
    for way, compiler in (("plain", "clang-22"), ("hooked", "csnake-cc")):
        (folder / way).mkdir()
        measure([compiler, "-O1", "suite.c", "-o", f"{way}/suite"], folder)
        (folder / way / "CTestTestfile.cmake").write_text(
            "".join(f'add_test(test{test} "{folder / way}/suite" {test})\n' for test in range(suite.tests)))


def report(suite: Suite, folder: pathlib.Path) -> None:
    runs = suite.tests * REPEATS
    ways = {"bare": ["xargs", "-a", "runs", "-n", "1", "-P", JOBS, "plain/suite"],
            "ctest -j": ["ctest", "--test-dir", "plain", "-j", JOBS, "--repeat", f"until-fail:{REPEATS}"],
            "csnake": ["csnake", "profile", "--jobs", JOBS, "--repeat", str(REPEATS)]}
    used: dict[str, list[Usage]] = {way: [] for way in ways}
    for _ in range(ROUNDS):
        shutil.rmtree(folder / ".csnake", ignore_errors=True)
        for way, command in ways.items():
            used[way].append(measure(command, folder))
    stored = printed(["csnake", "runs", "--json"], folder).splitlines()
    if len(stored) != runs:
        sys.exit(f"csnake stored {len(stored)} runs instead of {runs}")

    def each(way: str, part: str) -> float:
        return float(statistics.median(getattr(one, part) for one in used[way])) * 1000 / runs

    print(f"\n{runs:,} runs of {suite.steps * CALLERS:,} observations, {JOBS} at once, in ms per run\n")
    print("| way | wall time | processor time | more than bare | times ctest | in the first process |")
    print("|---|---|---|---|---|---|")
    for way in ways:
        total = each(way, "total")
        print(f"| {way} | {each(way, 'wall'):.2f} | {total:.2f} | {total - each('bare', 'total'):.2f} | "
              f"{total / each('ctest -j', 'total'):.2f} | {each(way, 'own'):.2f} |")
    size = sum(file.stat().st_size for file in (folder / ".csnake" / "campaign").iterdir())
    print(f"\nThe campaign takes {size // runs:,} bytes per run.", flush=True)


def main() -> None:
    use_programs(__doc__)
    for suite in (Suite(tests=200, steps=2), Suite(tests=100, steps=100)):
        with tempfile.TemporaryDirectory() as name:
            build(suite, pathlib.Path(name))
            report(suite, pathlib.Path(name))


if __name__ == "__main__":
    main()

#!/usr/bin/env -S python3 -B
"""Prints the share of a core that the csnake process takes while it makes soak trials of a large system.

Usage: tests/bench/watch_cost.py BIN, where BIN is the folder of the programs.

Every thread of the system reaches every site in every look, and its limits and timeouts measure their margins.
The figure is that of the whole command: its start, the survey, looks, verdicts and the writing of trials.
"""
import pathlib
import sys
import tempfile

from usage import measure, printed, use_programs

PARTS = 500  # Each has ten sites.
THREADS = 4
BUDGET = "60s"
CONFIG = """version: 1
project: {name: system, include: [system.c]}
soaks: [{name: steady, run: [./system], health: "ops/s: {number}", warmup: 1s}]
"""
HEAD = """#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>
struct Part { int used, most, queued, tries, dropped, late, closed; time_t seen, asked; };
static _Atomic long served;
static bool IsFull(const struct Part* part) { return part->queued >= part->most; }
static bool IsClosed(const struct Part* part) { return part->closed; }
static void Work(struct Part* part) { part->queued = (part->queued + (getenv("") == 0)) % 50; }
static void Drop(struct Part* part) { part->dropped++; part->closed = 1; puts("dropped"); }
"""
PART = """static int Serve@(struct Part* part, int size) {
  if (part->used >= part->most) return -1;
  part->used++;
  for (int i = 0; i < size; ++i) Work(part);
  if (time(0) - part->seen > 30) Drop(part);
  if (time(0) - part->asked > 60) Drop(part);
  if (++part->tries > part->most) Drop(part);
  for (int i = 0; i < size / 2 + 1; ++i) Work(part);
  if (IsFull(part)) Drop(part);
  if (IsClosed(part)) part->closed = 0;
  for (int i = 0; i < size / 3 + 1; ++i) Work(part);
  for (int i = 0; i < size / 4 + 1; ++i) Work(part);
  part->seen = part->asked = time(0);
  part->used = part->tries = 0;
  return 0;
}
"""
MAIN = """static void* Run(void* unused) {
  struct Part part = {.most = 100, .seen = time(0), .asked = time(0)};
  for (;;) {
    CALLS
    ++served;
    usleep(50000);
  }
}
int main(void) {
  pthread_t thread;
  for (int i = 0; i < THREADS; ++i) pthread_create(&thread, 0, Run, 0);
  for (long before = 0;; before = served) {
    sleep(1);
    printf("ops/s: %ld\\n", served - before);
    fflush(stdout);
  }
}
"""


def build(folder: pathlib.Path) -> None:
    calls = " ".join(f"Serve{i}(&part, 1 + rand() % 4);" for i in range(PARTS))
    (folder / "system.c").write_text(HEAD + "".join(PART.replace("@", str(i)) for i in range(PARTS))
                                     + MAIN.replace("CALLS", calls).replace("THREADS", str(THREADS)))
    (folder / "csnake.yml").write_text(CONFIG)
    measure(["csnake-cc", "system.c", "-pthread", "-o", "system"], folder)


def main() -> None:
    use_programs(__doc__)
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        build(folder)
        sites = printed(["csnake", "sites", "list", "--json"], folder).splitlines()
        used = measure(["csnake", "soak", "--budget", BUDGET, "--jobs", "1", "--as-configured"], folder)
        trials = printed(["csnake", "runs", "--json"], folder).splitlines()
    if not trials:
        sys.exit("csnake made no trial")
    print(f"{len(sites):,} sites in {THREADS} threads, {len(trials)} trials in {used.wall:.0f} s: "
          f"csnake takes {used.own / used.wall:.1%} of a core, and the system with its supervisor "
          f"{(used.total - used.own) / used.wall:.1%}")


if __name__ == "__main__":
    main()

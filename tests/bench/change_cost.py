#!/usr/bin/env python3
"""What a change of one function costs, as a share of the runs of a whole campaign with a target's tests.

    tests/bench/change_cost.py SYSTEM [CHANGES]     after ./dev build; a campaign takes 15 minutes, a change 3

Each change is made to the same stored campaign. It rewrites every line of one loop, drawn by lot among the loops that a
test reaches, without changing what the loop does. The campaign stays in build/change-cost, and a second call reuses it.
"""
import json
import random
import shutil
import statistics
import subprocess
import sys
import time
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
GIT = ["git", "-c", "user.name=bench", "-c", "user.email=bench@example.org"]


def csnake(root, *words):
    return subprocess.check_output([TOP / "build/release/bin/csnake", "-q", "--json", *words], cwd=root, text=True)


def build(root):
    subprocess.run(["cmake", "--build", "build"], cwd=root, check=True, stdout=subprocess.DEVNULL)


def record(system, root):
    """Returns the runs of the whole campaign."""
    if not (root / ".git").exists():
        subprocess.run([TOP / "targets/build-copy", system, root], check=True)
        with open(root / "csnake.yml", "a", encoding="utf-8") as file:
            file.write("profiles: {change: {budget: all, changed_since: HEAD}}\n")
        for words in (["init", "-q"], ["add", "src", "csnake.yml"], ["commit", "-qm", system]):
            subprocess.run(GIT + words, cwd=root, check=True)
    csnake(root, "run", "--no-soak", "--strikes", "off", "--budget", "all")
    return [json.loads(line) for line in csnake(root, "runs").splitlines()]


def rewritten(text, line):
    lines = text.split("\n")
    closing = lines[line - 1][:-len(lines[line - 1].lstrip())] + "}"
    for number in range(line, lines.index(closing, line)):
        lines[number] = lines[number].replace(";", " ;")
    lines[line - 1] = lines[line - 1].split("//")[0] + ' asm volatile("nop");'
    return "\n".join(lines)


def cost_of(site, root, saved):
    path = root / site["file"]
    text = path.read_text(encoding="utf-8")
    try:
        path.write_text(rewritten(text, site["line"]), encoding="utf-8")
        build(root)
        began = time.monotonic()
        runs = json.loads(csnake(root, "run", "--no-soak", "--strikes", "off", "--profile", "change"))["runs"]
        return runs["plain"] + runs["with_fault"], time.monotonic() - began
    finally:
        path.write_text(text, encoding="utf-8")
        shutil.rmtree(root / ".csnake")
        shutil.copytree(saved, root / ".csnake")


def main(system, changes="8"):
    root, saved = TOP / "build/change-cost" / system, TOP / "build/change-cost" / f"{system}.saved"
    runs = record(system, root)
    shutil.rmtree(saved, ignore_errors=True)
    shutil.copytree(root / ".csnake", saved)
    injected = "".join(json.dumps(run) for run in runs)
    sites = [json.loads(line) for line in csnake(root, "sites", "list").splitlines()]
    loops = [site for site in sites if site.get("work") == "loop" and site["file"].endswith(".cc")
             and site["text"].endswith("{") and site["id"] in injected]
    shares = []
    for site in random.Random(1).sample(loops, int(changes)):
        made, seconds = cost_of(site, root, saved)
        shares.append(100 * made / len(runs))
        print(f"{site['function']:60} {made:6} runs {shares[-1]:5.1f} % {seconds:5.0f} s", flush=True)
    build(root)
    print(f"of {len(runs)} runs: median {statistics.median(shares):.1f} %, at most {max(shares):.1f} %")


if __name__ == "__main__":
    main(*sys.argv[1:])

#!/usr/bin/env python3
"""For each kind of change, the gate with a stored campaign gives the verdict of a gate that begins with nothing.

    CSNAKE_BIN=DIR run.py [--seed N] [KIND...]     KIND: a part of a kind's name; default: all

The seed decides which changes bring the cycle, and which come together with a harmless edit of another function: that
edit explains a part of the difference between the builds, and must not be taken for all of it.
"""
import argparse
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from project import EDITS, FILES, HARMFUL_EDITS

GIT = "git -c protocol.file.allow=always -c user.name=test -c user.email=test@example.org"


def shell(command, folder):
    subprocess.run(command, shell=True, cwd=folder, check=True, stdout=subprocess.DEVNULL)


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")


def edit(path, old, new):
    text = path.read_text(encoding="utf-8")
    assert old in text, f"{path} has no {old!r}"
    write(path, text.replace(old, new, 1))


def huge_diff(root, knob):
    for number in range(100):
        write(root / f"vendored/{number}.txt", f"{number} a line of a vendored file\n" * 15_000)
    edit(root / "src/plain.h", "= 0", f"= {knob} + 0")


def lost_history(root, knob):
    shutil.rmtree(root / ".git")
    shutil.rmtree(root / "src/vendor")
    write(root / "src/vendor/vendor.h", FILES["../vendor/vendor.h"])
    shell(f"git init -q && git add -A && {GIT} commit -qm squashed", root)
    edit(root / "src/plain.h", "= 0", f"= {knob} + 0")


def other_link(root, knob):
    (root / "data/current").unlink()
    (root / "data/current").symlink_to("high" if knob else "limits")


def flag_outside_git(root, knob):
    write(root.parent / "cflags", f"-DFROM_CFLAGS={knob}")


def earlier_commit(edits, budget):
    """The change is gated in a commit of its own, and an unrelated one follows."""
    def change(root, knob):
        editing(*edits)(root, knob)
        commit_and_build(root)
        gate(root, "--changed-since", "HEAD~1", budget=budget)
        edit(root / "src/mail.c", "usleep(2)", "usleep(4)")
    return change


def editing(file, old, new):
    return lambda root, knob: edit(root / file, old, re.sub(r"(?<![A-Z])N(?![A-Z])", str(knob), new))


KINDS = {name: editing(*one) for name, one in {**EDITS, **HARMFUL_EDITS}.items()}
KINDS.update({
    "a huge diff": huge_diff,
    "a stored commit that git has lost": lost_history,
    "a link that leads elsewhere": other_link,
    "a flag from the environment": flag_outside_git,
    "a new file in a folder that is read": lambda root, knob: write(root / "conf.d/second", f"{knob}\n"),
    "a new unit": lambda root, knob: write(root / "src/strong.c", f"int Replaceable(void) {{ return {knob}; }}\n"),
    "an unrelated edit after a failed gate": earlier_commit(EDITS["a header"], "3m"),
    "an unrelated edit after a short budget": earlier_commit(EDITS["the test's script"], "1runs"),
    "a comment": lambda root, knob: edit(root / "src/mail.c", "#include <string.h>", "// Mail.\n#include <string.h>"),
    "a document": lambda root, knob: write(root / "README.md", "A relay for mail.\n"),
})
FREE = {"a comment", "a document"}  # These must cost no run.


def commit_and_build(root):
    shell(f"git submodule -q foreach '{GIT} commit -qam change --allow-empty' && git add -A && "
          f"{GIT} commit -qm change --allow-empty && CFLAGS=$(cat ../cflags) sh build.sh", root)


def gate(root, *flags, budget="3m"):
    done = subprocess.run(["csnake", "gate", "--budget", budget, *flags], cwd=root, capture_output=True, text=True,
                          stdin=subprocess.DEVNULL, check=False)
    return done.returncode, done.stderr + done.stdout


def stored_runs(root):
    """With their times, and without the places of their faults, which move with the lines."""
    return re.sub(rb":\d+\b(?=[^,}])", b"", subprocess.check_output(["csnake", "runs", "--json"], cwd=root))


def make_base(folder):
    root = folder / "mail"
    for name, text in FILES.items():
        write(Path(os.path.normpath(root / name)), text)
    write(folder / "cflags", "")
    (root / "data/current").symlink_to("low")
    shell(f"git init -q && git add -A && {GIT} commit -qm vendor", folder / "vendor")
    shell(f"git init -q && {GIT} submodule -q add {folder / 'vendor'} src/vendor", root)
    commit_and_build(root)
    code, said = gate(root)
    assert code == 0, said


def try_kind(work, kind, harmful, masked):
    """Returns what is wrong; empty: nothing."""
    shutil.rmtree(work / "now")
    shutil.copytree(work / "base", work / "now", symlinks=True)
    root = work / "now/mail"
    before = stored_runs(root)
    KINDS[kind](root, 4 if harmful else 0)
    if masked:
        edit(root / "src/mail.c", "total += 1", "total += 2")
    commit_and_build(root)
    began = time.monotonic()
    code, said = gate(root, "--changed-since", "HEAD~1")
    seconds = time.monotonic() - began
    if kind in FREE and stored_runs(root) != before:
        return f"runs were made again:\n{said}"
    shutil.rmtree(root / ".csnake")
    fresh, fresh_said = gate(root)
    print(f"{kind:42} {'harmful ' if harmful else 'harmless'} {'masked' if masked else '      '} "
          f"exit {code}, fresh {fresh}, {seconds:4.1f} s  {said.splitlines()[0][:110]}", flush=True)
    return "" if code == fresh == int(harmful) else f"incremental:\n{said}\nfresh:\n{fresh_said}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("kinds", nargs="*", default=[""])
    arguments = parser.parse_args()
    os.environ.update(PATH=f"{os.environ['CSNAKE_BIN']}:{os.environ['PATH']}", GIT_CONFIG_GLOBAL=os.devnull)
    kinds = [kind for kind in KINDS if any(part in kind for part in arguments.kinds)]
    print(f"seed {arguments.seed}")
    failed = 0
    with tempfile.TemporaryDirectory() as folder:
        work = Path(folder)
        make_base(work / "now")
        shutil.copytree(work / "now", work / "base", symlinks=True)
        for kind in kinds:
            lot = random.Random(f"{arguments.seed} {kind}")
            harmful = kind not in FREE and (kind in HARMFUL_EDITS or lot.random() < 0.85)
            wrong = try_kind(work, kind, harmful, masked=kind not in FREE and lot.random() < 0.6)
            if wrong:
                failed += 1
                print(f"WRONG: {kind}: {wrong}")
    print(f"{len(kinds) - failed} of {len(kinds)} kinds of change give the verdict of a fresh campaign")
    return 1 if failed or not kinds else 0


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/env python3
"""Follows docs/getting-started.md as a reader would: runs its `sh` blocks in one shell, in order.

    getting_started.py [--until HEADING]

Each line of a `text` block must occur in the output of the commands before it. Measured numbers may differ, and " ..."
stands for the rest of a line. CSNAKE_BIN names the folder of the programs.
"""
import argparse
import dataclasses
import os
import pathlib
import re
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs/getting-started.md"
END_OF_STEP = "--- end of step ---"


@dataclasses.dataclass
class Step:
    commands: str
    shown: list


def steps_of(page):
    steps = []
    for language, text in re.findall(r"^```(\w*)\n(.*?)^```$", page, re.M | re.S):
        if language == "sh":
            steps.append(Step(text, []))
        elif language == "text":
            steps[-1].shown += text.splitlines()
    return steps


def pattern_of(line):
    """Ids and source positions must match exactly; a number that stands alone is a measurement."""
    words = [r"[0-9.]+" if re.fullmatch(r"[0-9.]+", word) else re.escape(word) for word in line.split()]
    if line.endswith(" ..."):
        return re.compile(r"\s+".join(words[:-1]))
    return re.compile(r"\s+".join(words) + r"\s*$", re.M)


def follow(steps, work):
    """Returns the shell's exit code and the output of each step that began. The shell starts in a stand-in clone."""
    (work / "clone/build/release").mkdir(parents=True)
    (work / "clone/build/release/bin").symlink_to(pathlib.Path(os.environ["CSNAKE_BIN"]).resolve())
    (work / "clone/examples").symlink_to(ROOT / "examples")
    script = f"echo '{END_OF_STEP}'\n".join(step.commands for step in steps)
    shell = subprocess.run(["bash", "-e", "-c", script], cwd=work / "clone", env={**os.environ, "TMPDIR": str(work)},
                           stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    return shell.returncode, shell.stdout.split(END_OF_STEP)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--until", help="stop before the section with this heading")
    until = parser.parse_args().until
    page = PAGE.read_text()
    if until:
        page = page[:page.index(f"\n## {until}\n")]
    steps = steps_of(page)
    if not any(step.shown for step in steps):
        sys.exit(f"FAILED: {PAGE} shows no commands with output")
    with tempfile.TemporaryDirectory() as work:
        code, outputs = follow(steps, pathlib.Path(work))
    if code != 0:
        sys.exit(f"FAILED: exit code {code} in\n{steps[len(outputs) - 1].commands}\n{outputs[-1]}")
    for step, output in zip(steps, outputs):
        for line in step.shown:
            if not pattern_of(line).search(output):
                sys.exit(f"FAILED: the page shows\n{line}\nbut these commands\n{step.commands}\nprinted\n{output}")
    print(f"{len(steps)} steps and {sum(len(step.shown) for step in steps)} lines of output are as the page says")


if __name__ == "__main__":
    main()

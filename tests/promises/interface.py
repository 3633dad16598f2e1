#!/usr/bin/python3 -B
"""Fails when something that interface.txt lists is gone. A removal needs its upgrade step in CHANGELOG.md.
With --add, it brings the list up to date."""
import argparse
import re
import sys
import tempfile
from pathlib import Path

import declared
import observed
from workspace import HERE, SOURCE

LIST = HERE / "interface.txt"
HEAD = "# What users may rely on. `tests/promises/interface.py --add` adds what is new. A removal needs CHANGELOG.md.\n"


def removals(changelog):
    """The names that a breaking change of the newest release quotes, if it has an upgrade step."""
    newest = changelog.split("\n## ")[1]
    table = newest.partition("### Breaking changes")[2].partition("\n#")[0]
    rows = [line.strip("| ").split(" | ") for line in table.splitlines() if line.startswith("|")]
    return {name for row in rows if len(row) == 2 and re.search(r"\b(has|have) no\b|removed", row[0])
            for name in re.findall("`([^`]+)`", row[0])}


def is_removed(promise, names):
    return any(re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", promise) for name in names)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--add", action="store_true")
    parser.add_argument("--source", type=Path, default=SOURCE, help="the tree that CSNAKE_BIN was built from")
    arguments = parser.parse_args()
    promised = {line for line in LIST.read_text().splitlines() if not line.startswith("#")}
    with tempfile.TemporaryDirectory() as folder:
        offered = {*declared.everything(arguments.source), *observed.everything(arguments.source, Path(folder))}
    names = removals((SOURCE / "CHANGELOG.md").read_text())
    promised = {line for line in promised if line in offered or not is_removed(line, names)}
    gone, new = promised - offered, offered - promised
    for line in sorted(gone):
        print(f"GONE: {line}")
    if arguments.add:
        LIST.write_text(HEAD + "".join(f"{line}\n" for line in sorted(promised | new)))
    print(f"{len(promised)} promised, {len(gone)} gone, {len(new)} {'added' if arguments.add else 'not listed yet'}")
    return 1 if gone or not promised else 0


if __name__ == "__main__":
    sys.exit(main())

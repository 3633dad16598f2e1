#!/usr/bin/python3 -B
"""Fails when something that interface.txt lists is gone. With --add, it also lists what is new; it never removes."""
import argparse
import sys
import tempfile
from pathlib import Path

import declared
import observed
from workspace import HERE, SOURCE

LIST = HERE / "interface.txt"
HEAD = "# What users may rely on. `tests/promises/interface.py --add` adds what is new. No line is ever removed.\n"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--add", action="store_true")
    parser.add_argument("--source", type=Path, default=SOURCE, help="the tree that CSNAKE_BIN was built from")
    arguments = parser.parse_args()
    promised = {line for line in LIST.read_text().splitlines() if not line.startswith("#")}
    with tempfile.TemporaryDirectory() as folder:
        offered = {*declared.everything(arguments.source), *observed.everything(arguments.source, Path(folder))}
    gone, new = promised - offered, offered - promised
    for line in sorted(gone):
        print(f"GONE: {line}")
    if arguments.add:
        LIST.write_text(HEAD + "".join(f"{line}\n" for line in sorted(promised | new)))
    print(f"{len(promised)} promised, {len(gone)} gone, {len(new)} {'added' if arguments.add else 'not listed yet'}")
    return 1 if gone or not promised else 0


if __name__ == "__main__":
    sys.exit(main())

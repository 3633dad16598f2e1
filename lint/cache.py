"""Remembers which calls of clang-tidy passed, by a hash of all that they read. Findings are never remembered."""
import functools
import hashlib
import json
import os
import re
import shlex
import subprocess
import tempfile
from collections import defaultdict
from pathlib import Path
from typing import Any

ENTRIES_MAX = 20_000  # Empty files; a whole tree has some hundreds.
Entry = dict[str, Any]  # Of a compilation database.


@functools.cache
def digest_of_version(path: Path, version: tuple[int, ...]) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


def digest(path: Path) -> str:
    if not path.exists():
        return "absent"
    state = path.stat()
    return digest_of_version(path, (state.st_ino, state.st_size, state.st_ctime_ns))


def scan(scanner: str, entries: list[Entry], flags: dict[Path, list[str]]) -> dict[Path, set[Path]]:
    """Maps each unit to every file that it reads today. A unit that cannot be preprocessed is left out."""
    entries = [{**entry, "command": f"{entry['command']} -D__clang_analyzer__ {shlex.join(flags[unit_of(entry)])}"}
               for entry in entries]
    with tempfile.NamedTemporaryFile("w", suffix=".json") as database:
        json.dump(entries, database)
        database.flush()
        # Only the format of make has the files that __has_include found.
        done = subprocess.run([scanner, "-format=make", "-compilation-database", database.name],
                              capture_output=True, check=False)
    real = functools.cache(lambda name: Path(name).resolve())
    exists = functools.cache(lambda name: os.path.isabs(name) and os.path.exists(name))
    scans = defaultdict(list)
    for rule in os.fsdecode(done.stdout).replace("\\\n", " ").splitlines():
        words = re.findall(r"(?:\\ |\S)+", rule.partition(": ")[2])
        names = [re.sub(r"\\(?=[ #])|\$(?=\$)", "", word) for word in words]
        if names and all(map(exists, names)):  # A name that was misread would hide the changes of its file.
            scans[real(names[0])].append(names)
    units = [unit_of(entry) for entry in entries]
    return {unit: {real(name) for names in lists for name in names}
            for unit, lists in scans.items() if len(lists) == units.count(unit)}


def unit_of(entry: Entry) -> Path:
    return Path(os.path.normpath(Path(entry["directory"], entry["file"])))


def key_of(root: Path, words: list[str], files: set[Path], reported: str) -> str:
    """The same in every clone. `reported` matches the headers whose findings count."""
    pattern = re.compile(reported)
    own = f"{root}/"
    lines = [f"{path} {digest(path)} {str(path).startswith(own) and bool(pattern.search(str(path)))}" for path in files]
    lines = sorted(line.replace(own, "ROOT/") for line in lines)
    return hashlib.sha256(json.dumps([[word.replace(str(root), "ROOT") for word in words], lines]).encode()).hexdigest()


class Passes:
    def __init__(self) -> None:
        self.folder = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "csnake-dev/lint")
        self.folder.mkdir(parents=True, exist_ok=True)

    def has(self, key: str) -> bool:
        try:
            os.utime(self.folder / key)
        except FileNotFoundError:
            return False
        return True

    def add(self, key: str) -> None:
        (self.folder / key).touch()

    def trim(self) -> None:
        """Forgets those that were not used for the longest time."""
        entries = list(self.folder.iterdir())
        if len(entries) > ENTRIES_MAX:
            for entry in sorted(entries, key=lambda one: one.stat().st_mtime)[:-ENTRIES_MAX]:
                entry.unlink(missing_ok=True)

"""The folders of the cases, and what they need from the machine."""
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path


class BenchError(Exception):
    """Something could not be measured."""


def install_command(package: str) -> str:
    channel, _, name = package.rpartition("::")
    if channel == "source":
        return f"build {name.replace('=', ' ')} as the README of the case says, and put it first in PATH"
    return f"micromamba install -c {channel} {name}" if channel else f"apt-get install {name}"


def unmet(need: str) -> str:
    """What is wrong with a line of `needs`, which is PACKAGE FILE, or PACKAGE PROGRAM OPTION VERSION_PATTERN."""
    package, file, *version = need.split(maxsplit=3)
    if not (Path(file).exists() if file.startswith("/") else shutil.which(file)):
        return f"{file}: {install_command(package)}"
    if not version:
        return ""
    option, pattern = version
    answer = subprocess.run([file, option], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                            text=True, check=False).stdout
    if re.search(pattern, answer, re.MULTILINE):
        return ""
    first_line = answer.strip().partition("\n")[0]
    return f"another version of {file}, for {shutil.which(file)} says `{first_line}`: {install_command(package)}"


@dataclass(frozen=True)
class Case:
    folder: Path

    @property
    def name(self) -> str:
        return self.folder.name

    @property
    def held_back(self) -> bool:
        return (self.folder / "held-back").exists()

    def is_shown_by(self, log: list[str]) -> bool:
        """A case without a repeated log line has no `expect`, and only the guard of a finding can tell."""
        if not (self.folder / "expect").exists():
            return True
        expect = re.compile((self.folder / "expect").read_text().strip())
        return any(expect.search(line) for line in log)

    def missing(self) -> list[str]:
        needs = (self.folder / "needs").read_text().splitlines()
        return [f"{self.name} needs {what}" for what in map(unmet, needs) if what]

    def copy_into(self, out: Path) -> "Case":
        """The copy has no links, and no campaign that would give the search a head start."""
        left_out = shutil.ignore_patterns(".csnake", "csnake-*", "__pycache__")
        return Case(shutil.copytree(self.folder, out / self.name, ignore=left_out))


def choose(root: Path, names: list[str]) -> list[Case]:
    known = {path.parent.name: Case(path.parent) for path in sorted(root.glob("*/csnake.yml"))}
    if unknown := [name for name in names if name not in known]:
        raise BenchError(f"there is no case {', '.join(unknown)}; known: {' '.join(known)}")
    return [known[name] for name in dict.fromkeys(names or known)]

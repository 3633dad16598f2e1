"""The folders of the cases, and what they need from the machine."""
import re
import shutil
from dataclasses import dataclass
from pathlib import Path


class BenchError(Exception):
    """Something could not be measured."""


def install_command(package: str) -> str:
    channel, _, name = package.rpartition("::")
    return f"micromamba install -c {channel} {name}" if channel else f"apt-get install {name}"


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
        needs = [line.split() for line in (self.folder / "needs").read_text().splitlines()]
        return [f"{self.name} needs {file}: {install_command(package)}" for package, file in needs
                if not (Path(file).exists() if file.startswith("/") else shutil.which(file))]

    def copy_into(self, out: Path) -> "Case":
        """The copy has no links, and no campaign that would give the search a head start."""
        left_out = shutil.ignore_patterns(".csnake", "csnake-*", "__pycache__")
        return Case(shutil.copytree(self.folder, out / self.name, ignore=left_out))


def choose(root: Path, names: list[str]) -> list[Case]:
    known = {path.parent.name: Case(path.parent) for path in sorted(root.glob("*/csnake.yml"))}
    if unknown := [name for name in names if name not in known]:
        raise BenchError(f"there is no case {', '.join(unknown)}; known: {' '.join(known)}")
    return [known[name] for name in dict.fromkeys(names or known)]

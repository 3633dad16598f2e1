"""Decides which files are new: all that old_files.txt does not list. Where git has the history, it checks the list."""
import os
import subprocess
import tempfile
from collections import Counter
from pathlib import Path

OLD_COMMIT = "0ff5bf8"
OLD_FILES = "lint/old_files.txt"


class LintError(Exception):
    """The lint could not check what it should."""


def git(root: Path, *arguments: str) -> list[str] | None:
    """Returns the NUL-separated words that git prints, or None when it fails."""
    done = subprocess.run(["git", "-C", root, *arguments], capture_output=True, check=False)
    return [os.fsdecode(word) for word in done.stdout.split(b"\0") if word] if done.returncode == 0 else None


def read_old_files(root: Path) -> dict[str, str]:
    """Maps the present path of each old file to its path in the old commit."""
    old = {}
    for line in (root / OLD_FILES).read_text().splitlines():
        if line and not line.startswith("#"):
            origin, _, moved = line.partition(" -> ")
            old[moved or origin] = origin
    return old


def all_files(root: Path) -> list[str]:
    """Lists the tracked and untracked files that no .gitignore names, also in a source archive without a repository."""
    listing = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    if (root / ".git").exists():
        paths = git(root, *listing)
    else:
        with tempfile.TemporaryDirectory() as empty:
            git(Path(empty), "init")
            paths = git(root, f"--git-dir={empty}/.git", "--work-tree=.", *listing)
    if paths is None:
        raise LintError(f"git cannot list the files of {root}; `git status` there says why")
    return sorted({path for path in paths if (root / path).is_file() and not (root / path).is_symlink()})


def list_errors(root: Path, old: dict[str, str], commit: str) -> list[str]:
    """Names the lines of the list that would exempt a new file."""
    errors = [f"{origin} is still there, so {path} is a copy and not a move"
              for path, origin in old.items() if path != origin and (root / origin).exists()]
    errors += [f"{origin} is listed {count} times" for origin, count in Counter(old.values()).items() if count > 1]
    if (tree := git(root, "ls-tree", "-rz", "--name-only", commit)) is not None:
        errors += [f"{commit} has no file {origin}" for origin in sorted(set(old.values()) - set(tree))]
    return [f"{OLD_FILES}: {error}" for error in errors]


def unlisted_moves(root: Path, new: list[str], commit: str) -> dict[str, str]:
    """Maps each of `new` that git recognises as a moved file to its old path. Without the old commit there are none."""
    words = git(root, "diff", "-z", "--name-status", "--find-renames", "--diff-filter=R", commit) or []
    return {path: origin for origin, path in zip(words[1::3], words[2::3]) if path in new}

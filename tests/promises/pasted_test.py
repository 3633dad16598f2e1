#!/usr/bin/python3 -B
"""Every command that a message suggests is one that csnake accepts when it is pasted."""
import re
import shlex
import tempfile
import unittest
from collections.abc import Iterator
from pathlib import Path

from workspace import SOURCE, csnake, servers_project

MODULES = "campaign cli config gate report runner soak store".split()
USAGE_ERROR = re.compile(r"lists its options|lists the commands|; did you")


def literals(file: Path) -> Iterator[str]:
    """Yields the string literals of a C++ file, with neighbouring parts joined."""
    code = re.sub(r"^\s*//.*$", "", file.read_text(), flags=re.M)
    yield from re.findall(r'"((?:[^"\\\n]|\\.)*)"', re.sub(r'"\s*\n\s*"', "", code))


def suggested() -> set[str]:
    """Returns the commands in backquotes. A value that the message fills in becomes 1."""
    return {command.replace("{}", "1").split(" > ")[0] for module in MODULES for file in (SOURCE / module).rglob("*.cc")
            for text in literals(file) for command in re.findall(r"`(csnake [^`]+)`", text)}


class Pasted(unittest.TestCase):
    def refusal(self, command: str) -> str:
        with tempfile.TemporaryDirectory() as empty:
            said = csnake(empty, *shlex.split(command)[1:]).stderr
        return said if USAGE_ERROR.search(said) else ""

    def test_a_command_without_its_id_is_noticed(self) -> None:
        self.assertIn("FP is required", self.refusal("csnake repro --clock real"))

    def test_the_commands_in_messages_are_complete(self) -> None:
        commands = suggested()
        self.assertGreater(len(commands), 30)
        self.assertEqual({command: said for command in commands if (said := self.refusal(command))}, {})

    def test_the_commands_of_a_finding_work(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            project = servers_project(Path(folder))
            shown = csnake(project, "show", "0c5b").stdout
            commands = dict(re.findall(r"^  (Logs|More|Repeat it): (csnake [^(\n]+)", shown, re.M))
            for name in "Logs", "More":
                self.assertEqual(csnake(project, *shlex.split(commands[name])[1:]).returncode, 0, commands[name])
            self.assertEqual(commands["Repeat it"], "csnake repro 0c5b --clock real")
            self.assertEqual(self.refusal(commands["Repeat it"]), "")


if __name__ == "__main__":
    unittest.main()

"""A scratch project for the scenarios of this folder."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
BIN = Path(os.environ["CSNAKE_BIN"])
# It has a site. `tool CODE TEXT` prints and ends so; a code above 1000 is a signal.
TOOL = r"""
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
static int Check(int count) {
  if (count > 9) return -1;
  return 0;
}
int main(int count, char** words) {
  if (Check(count) < 0) return 9;
  if (count > 2) fputs(words[2], stdout), fflush(stdout);
  const int code = count > 1 ? atoi(words[1]) : 0;
  return code > 1000 ? raise(code - 1000) : code;
}
"""


class Project(unittest.TestCase):
    def setUp(self) -> None:
        self.work = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.configure()

    def configure(self, *tests: dict[str, Any]) -> None:
        config = {"version": 1, "project": {"name": "suite", "include": ["*.c", "*.cc"]}, "tests": tests}
        (self.work / "csnake.yml").write_text(json.dumps(config))

    def call(self, *command: Any, code: int | None = 0, **variables: str) -> str:
        """Returns stdout, or both streams when another code than 0 is expected."""
        environment = os.environ | {"PATH": f"{BIN}:{os.environ['PATH']}"} | variables
        done = subprocess.run(command, cwd=self.work, env=environment, capture_output=True, text=True, timeout=500,
                              check=False)
        self.assertIn(code, (None, done.returncode), done)
        return done.stdout + (done.stderr if code else "")

    def build_tool(self) -> Path:
        (self.work / "tool.c").write_text(TOOL)
        self.call("csnake-cc", "tool.c", "-o", "tool")
        return self.work / "tool"

    def runs(self) -> list[dict[str, Any]]:
        return [json.loads(line) for line in self.call("csnake", "runs", "--json").splitlines()]

    def profile(self, *flags: str, **variables: str) -> dict[str, str]:
        """For each test why it is left out, or "" when it takes part."""
        said = self.call("csnake", "profile", "--repeat", "1", *flags, code=0, **variables)
        reasons = {run["test"]: "" for run in self.runs()}
        for line in said.splitlines():
            if line.startswith("left out: "):
                name, reason = line.removeprefix("left out: ").split(": ", 1)
                reasons[name] = reason
        return reasons

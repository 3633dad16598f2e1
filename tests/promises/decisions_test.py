#!/usr/bin/python3 -B
"""A decision changes the same files in the explorer as on the command line, and none is lost."""
import json
import subprocess
import tempfile
import unittest
import urllib.parse
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

from workspace import BIN, CONFIRMED, output, stored_project

FILES = "csnake-baseline.json", "csnake-triage.yml"


class Decisions(unittest.TestCase):
    def copy(self):
        return stored_project(Path(self.enterContext(tempfile.TemporaryDirectory())))

    def decide_in_explorer(self, project, **decision):
        with subprocess.Popen([BIN / "csnake", "-C", project, "-q", "explore"], stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, text=True) as server:
            try:
                address = urllib.parse.urlsplit(server.stdout.readline().strip())
                headers = {"X-CSnake-Token": urllib.parse.parse_qs(address.query)["token"][0]}

                def ask(method, path, body=None):
                    with closing(HTTPConnection(address.netloc)) as explorer:
                        explorer.request(method, path, body, headers)
                        answer = explorer.getresponse()
                        text = answer.read()
                        self.assertEqual(answer.status, 200, text)
                        return json.loads(text)

                revision = ask("GET", f"/api/findings/{CONFIRMED}").get("triage", {}).get("revision", "")
                change = {"id": CONFIRMED, "revision": revision, **decision}
                ask("POST", "/api/triage", json.dumps({"changes": [change]}))
            finally:
                server.terminate()

    def test_the_explorer_writes_what_the_command_writes(self):
        by_command, by_page = self.copy(), self.copy()
        reason = "\u7406" * 750
        for command, decision in ((["clear", CONFIRMED], {"state": "open"}),
                                  (["set", CONFIRMED, "accepted", "--reason", reason],
                                   {"state": "accepted", "reason": reason})):
            output(by_command, "triage", *command)
            self.decide_in_explorer(by_page, **decision)
            for name in FILES:
                self.assertEqual((by_page / name).read_text(), (by_command / name).read_text())
                self.assertEqual(CONFIRMED in (by_page / name).read_text(), command[0] == "set")

    def test_simultaneous_commands_lose_no_change(self):
        project = self.copy()
        ids = [f"c-{str(number) * 12}" for number in range(8)]
        (project / FILES[1]).write_text(
            "version: 1\nfindings:\n" + "".join(f"  - {{id: {one}, state: accepted, reason: x}}\n" for one in ids))
        commands = [subprocess.Popen([BIN / "csnake", "-C", project, "triage", "clear", one], stdout=subprocess.DEVNULL)
                    for one in ids]
        self.assertEqual([command.wait() for command in commands], [0] * len(ids))
        self.assertIn("0 decisions", output(project, "triage", "list"))


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3 -B
"""Tests the benchmark's logic with a script in the place of csnake."""
import json
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import measure
import table
from cases import Case, choose

HERE = Path(__file__).resolve().parent
FAKE = """#!/bin/sh
case $1 in
  soak) trap 'exit 130' INT
        echo '{"damage": [{"trigger": {"event": "crash a"}, "why": "a is gone"}]}'
        mkdir -p .csnake/campaign; echo trial >.csnake/campaign/log
        while [ -e endless ]; do sleep 0.05; done
        [ ! -e broken ] || exit 2;;
  cycles) cat findings;;
  runs) echo '{"id": "t1", "real_ms": 1, "simulated_ms": 50, "outcome": "stayed"}';;
  --config) exit "$(cat "$2")";;
esac
"""


class RunTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for file in "run", "cases.py", "measure.py", "table.py":
            shutil.copy(HERE / file, self.root)
        self.fake = self.root / "csnake"
        self.fake.write_text(FAKE)
        self.fake.chmod(0o755)

    def case(self, name: str, files: dict[str, str]) -> Case:
        """Each configuration holds the exit code of its guard."""
        found = {"id": "c-1", "verdict": "conditional", "story": "a story", "soak": {"log": [{"text": "try # again"}]}}
        usual = {"csnake.yml": "1", "cured.yml": "0", "expect": "try . again\n", "needs": "dash sh\n",
                 "findings": json.dumps({"clusters": [found]})}
        (self.root / name).mkdir()
        for file, text in (usual | files).items():
            (self.root / name / file).write_text(text)
        return Case(self.root / name)

    def bench(self, code: int, *words: str) -> str:
        done = subprocess.run([self.root / "run", "--csnake", self.fake, "--out", self.root / "out", *words],
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout or done.stderr

    def test_a_case_counts_only_with_its_loop_and_its_cure(self) -> None:
        self.case("good", {"held-back": ""})
        self.case("other", {"expect": "a story"})
        self.case("uncured", {"cured.yml": "1"})
        self.case("unsure", {"cured.yml": "3"})
        known, held_back = self.bench(1).split("held back")
        for text in "other | missed |", "cure: stays down", "cure: inconclusive":
            self.assertIn(text, known)
        for text in "good | conditional", "found 1 of 4", "- other, conditional c-1: a story", "- good, damage":
            self.assertIn(text, held_back)

    def test_a_case_without_a_log_line_counts_by_its_cure_and_its_size_is_told(self) -> None:
        soak = {"log": [], "larger_size": {"result": "disappears", "open": False, "note": True}}
        findings = json.dumps({"clusters": [{"id": "c-1", "verdict": "conditional", "story": "", "soak": soak}]})
        for name, cured in ("cured", "0"), ("uncured", "1"):
            (self.case(name, {"findings": findings, "cured.yml": cured}).folder / "expect").unlink()
        self.assertRegex(self.bench(1), r"cured \| conditional \| disappears, a note .*\n\| uncured \| missed")

    def test_a_hang_counts_by_its_log_line_and_its_cure(self) -> None:
        hang = {"name": "s", "trigger": {"event": "stop a", "ms": 5.0}, "why": "", "log": [{"text": "try # again"}]}
        self.case("hang", {"findings": json.dumps({"clusters": [], "damage": [hang]})})
        self.assertIn("hang | damage", self.bench(0))
        self.assertIn('"length_ms": 5', (self.root / "out/hang/after-stop-a.yml").read_text())

    def test_a_broken_search_is_not_measured_and_the_next_one_runs(self) -> None:
        self.case("a", {"broken": ""})
        self.case("b", {})
        self.assertRegex(self.bench(2), r"a \| not measured.*\n\| b \| conditional")

    def test_the_search_can_stop_at_the_finding(self) -> None:
        csnake = measure.CSnake(str(self.fake), self.case("a", {"endless": ""}))
        with mock.patch.object(measure, "POLL_S", 0.05):
            self.assertTrue(measure.search(csnake, [], stop=True, jobs=1).counted)

    def test_a_proof_needs_the_outage_and_the_cure(self) -> None:
        self.case("good", {})
        self.case("healthy", {"csnake.yml": "0"})
        self.case("uncured", {"cured.yml": "3"})
        self.assertRegex(self.bench(1, "--prove"), "good.*yes.*\n.*healthy.*NO.*\n.*uncured.*NO")

    def test_bad_input_is_named(self) -> None:
        self.case("a", {"needs": "its-package no-such-server\nconda-forge::newer no-such-tool\n", "held-back": ""})
        self.case("b", {})
        self.assertRegex(self.bench(2), r"(?s)apt-get install its-package.*micromamba install -c conda-forge newer")
        self.assertIn("known: a b", self.bench(2, "c"))
        self.assertIn("found 1 of 1", self.bench(0, "--skip-held-back"))
        self.assertIn("already has b", self.bench(2, "b"))

    def test_figures(self) -> None:
        results = [measure.Result(Case(HERE), [measure.Finding("c", "", "", True, seconds, measure.RECOVERS)])
                   for seconds in (60, 180)]
        self.assertRegex(table.summary([*results, measure.Result(Case(HERE))]), "2 of 3.* 2.0 minutes.* 3.0")
        self.assertEqual(measure.share_outside([{"real_ms": 5000}] * 3, seconds=10, places=2), 0.25)

    def test_each_case_is_whole_and_its_cure_is_one_line(self) -> None:
        for case in choose(HERE, []):
            for file in "README.md", "guard.yml", "needs":
                self.assertTrue((case.folder / file).is_file(), case.folder / file)
            has_line = "No log line repeats" not in (case.folder / "README.md").read_text()
            self.assertNotEqual(case.is_shown_by([""]), has_line, case.name)
            plain, cured = (set((case.folder / file).read_text().splitlines()) for file in ("csnake.yml", "cured.yml"))
            self.assertEqual(len(cured - plain), 1, case.name)
            self.assertLessEqual(len(plain - cured), 1, case.name)


if __name__ == "__main__":
    unittest.main()

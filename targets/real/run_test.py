#!/usr/bin/python3 -B
"""Tests the benchmark's logic with a script in the place of csnake."""
import json
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any
from unittest import mock

import causes
import measure
import table
from cases import Case, choose

HERE = Path(__file__).resolve().parent
FAKE = """#!/bin/sh
[ "$2" != --diagnose ] || { cp diagnosed findings || exit 2; exit 1; }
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
CAUSE = {"labels": "model-labelled", "shapes": ["repeats"], "nodes": ["a"], "cause": "It never ends.",
         "failing_steps": ["log a - .*again", "close a b"], "functions": ["retry"], "go_functions": [],
         "cure": {"kind": "restart", "node": "a"}}


def remedy(kind: str, recovered: int, of: int) -> dict[str, Any]:
    return {"kind": kind, "node": "a", "peer": "", "recovered": recovered, "of": of, "is_cure": recovered > 1}


def named(*symbols: str) -> list[dict[str, Any]]:
    return [{"stack": [{"function": symbol}, {"function": "retry"}]} for symbol in symbols]


def diagnosis(**changes: object) -> dict[str, Any]:
    """It is right in every point, but for the changes."""
    steps = [{"kind": "connect", "node": "a", "peer": "b", "text": "", "fails": False},
             {"kind": "log", "node": "a", "peer": "", "text": "try | <again>", "fails": True}]
    return {"shape": "repeats", "node": "a", "failing": steps, "functions": named("retry"),
            "remedies": [remedy("pause_load", 0, 1), remedy("restart", 2, 2)], "complete": True, "real_s": 12,
            **changes}


def findings_with(*diagnoses: dict[str, Any] | None) -> str:
    return json.dumps({"clusters": [{"id": f"c-{n}", "verdict": "confirmed", "story": "",
                                     "soak": {"log": [{"text": "try # again"}], "diagnosis": one}}
                                    for n, one in enumerate(diagnoses, 1)]})


class ScoreTest(unittest.TestCase):
    def score(self, **changes: object) -> causes.Score:
        return causes.score(causes.Cause(**CAUSE), diagnosis(**changes))

    def test_shape_node_and_failing_step_must_all_be_right(self) -> None:
        close = {"kind": "close", "node": "a", "peer": "b", "text": "", "fails": True}
        self.assertTrue(self.score().is_located)
        self.assertTrue(self.score(failing=[close]).is_located)
        for wrong in ({"shape": "waits"}, {"node": "b"}, {"failing": [close | {"kind": "closed"}]},
                      {"failing": [close | {"fails": False}]}):
            self.assertFalse(self.score(**wrong).is_located, wrong)

    def test_only_the_first_three_functions_count_and_not_their_callers(self) -> None:
        for symbol in "retry.part.0", "net::retry(int)", "example.org/net.retry":
            self.assertTrue(self.score(functions=named("x", "y", symbol)).function.is_right, symbol)
        for symbols in ["x", "y", "z", "retry"], ["log_retry"], ["retry_later"], []:
            self.assertFalse(self.score(functions=named(*symbols)).function.is_right, symbols)

    def test_that_no_remedy_works_is_proved_only_when_each_has_failed(self) -> None:
        failed = remedy("pause_load", 0, 1)
        self.assertEqual(self.score(remedies=[failed]).cure, causes.Answer("no remedy works", True))
        self.assertFalse(self.score(remedies=[failed], complete=False).cure.is_right)
        for remedies in [], [failed, remedy("reset", 0, 0)], [failed, remedy("restart", 1, 2)]:
            self.assertFalse(self.score(remedies=remedies).cure.is_right, remedies)

    def test_a_cure_is_compared_with_the_expected_one(self) -> None:
        self.assertTrue(self.score().cure_as_expected)
        for other in remedy("empty", 2, 2), remedy("restart", 2, 2) | {"node": "b"}, remedy("restart", 0, 1):
            self.assertFalse(self.score(remedies=[other]).cure_as_expected, other)


class RunTest(unittest.TestCase):
    def setUp(self) -> None:
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for file in "run", "cases.py", "causes.py", "diagnosis_table.py", "measure.py", "table.py":
            shutil.copy(HERE / file, self.root)
        self.fake = self.root / "csnake"
        self.fake.write_text(FAKE)
        self.fake.chmod(0o755)

    def case(self, name: str, files: dict[str, str]) -> Case:
        """Each configuration holds the exit code of its guard."""
        found = {"id": "c-1", "verdict": "conditional", "story": "a story", "soak": {"log": [{"text": "try # again"}]}}
        usual = {"csnake.yml": "1", "cured.yml": "0", "expect": "try . again\n", "needs": "dash sh\n",
                 "findings": json.dumps({"clusters": [found]}), "cause.json": json.dumps(CAUSE)}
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

    def test_the_search_does_not_stop_before_the_diagnosis(self) -> None:
        csnake = measure.CSnake(str(self.fake), self.case("a", {"endless": ""}))
        readings = [[measure.Finding("c-1", "confirmed", "", True).take_diagnosis({"diagnosis": one})]
                    for one in (None, diagnosis(complete=False), diagnosis())]
        with (mock.patch.object(measure, "POLL_S", 0.05), csnake.start("soak", "soak") as process,
              mock.patch.object(measure.CSnake, "stored_bytes", side_effect=[1, 2, 3]),
              mock.patch.object(measure.CSnake, "findings", side_effect=readings) as read):
            measure.follow(csnake, process, stop=True)
        self.assertEqual(read.call_count, 3)

    def test_the_search_awaits_no_diagnosis_of_lost_writes(self) -> None:
        for why, awaits in ("`verify` ended with exit 1", False), ("health is not back", True):
            finding = measure.Finding("after-stop-a", "damage", "").take_diagnosis({"why": why, "diagnosis": None})
            self.assertEqual(finding.awaits_diagnosis, awaits)

    def test_a_search_scores_the_diagnoses_of_the_cases_that_it_finds(self) -> None:
        self.case("good", {"findings": findings_with(diagnosis())})
        self.case("late", {"findings": findings_with(None)})
        self.case("secret", {"findings": findings_with(diagnosis(node="b", functions=[])), "held-back": ""})
        self.case("uncured", {"findings": findings_with(diagnosis()), "cured.yml": "1"})
        searched = self.bench(1)
        known, held_back = searched.split("held-back cases")
        for text in (r"| good | right: repeats | right: a | right: log a - try \| \<again> | right: retry | "
                     "proved: restart a | 12 |", "| late | no diagnosis |", "all right in 1 of 2", "proved in 1."):
            self.assertIn(text, known)
        for text in "WRONG: b", "all right in 0 of 1", "0 of 1, of which 1 named none", "to score in uncured":
            self.assertIn(text, held_back)
        self.assertTrue(searched.endswith(self.bench(1, "--score")))

    def test_stored_campaigns_are_diagnosed_anew(self) -> None:
        self.case("a", {"diagnosed": findings_with(diagnosis(shape="waits"), diagnosis()), "findings": findings_with()})
        self.case("b", {})
        self.case("never-searched", {})
        self.bench(1, "a", "b")
        self.assertIn("no finding to score in a", self.bench(1, "--score"))
        self.assertRegex(self.bench(2, "--diagnose"), r"(?s)a \(guard not run\) \| WRONG: waits.*b was not scored.* 2;")
        (self.root / "out/a" / measure.WITH_CURE_FILE).write_text('{"c-2": "recovers"}')
        self.assertIn("| a | right: repeats", self.bench(0, "--score", "a"))
        self.assertIn("no campaign of never-searched", self.bench(2, "--score", "a", "never-searched"))

    def test_the_diagnosis_of_a_hang_is_scored(self) -> None:
        hang = {"trigger": {"event": "stop a"}, "why": "", "log": [{"text": "try # again"}], "diagnosis": diagnosis()}
        self.case("hang", {"findings": json.dumps({"clusters": [], "damage": [hang]})})
        self.assertIn("| hang | right: repeats", self.bench(0))

    def test_a_bad_cause_or_diagnosis_is_named(self) -> None:
        self.case("a", {"cause.json": json.dumps(CAUSE | {"failing_steps": ["("]})})
        self.case("b", {"findings": findings_with({"shape": "waits"})})
        self.assertRegex(self.bench(2), "(?s)a/cause.json cannot be read.*b was not scored.* lacks the field 'node'")

    def test_a_program_must_have_the_version_with_the_bug(self) -> None:
        right = self.case("a", {"needs": "source::echo=2.1 echo 2.1 ^2\\.1$\n"})
        self.case("b", {"needs": "source::echo=2.1 echo 2.0 ^2\\.1$\n"})
        self.assertEqual(right.missing(), [])
        self.assertRegex(self.bench(2), "b needs another version of echo.* says `2.0`: build echo 2.1 as the README")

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
            cause, soak = causes.read_cause(case), (case.folder / "csnake.yml").read_text()
            self.assertLessEqual(set(cause.shapes), {"repeats", "waits", "overloaded"}, case.name)
            for node in set(cause.nodes) - {"the load"}:
                self.assertIn(f"- name: {node.rstrip('123')}\n", soak, case.name)
            has_line = "No log line repeats" not in (case.folder / "README.md").read_text()
            self.assertNotEqual(case.is_shown_by([""]), has_line, case.name)
            plain, cured = (set((case.folder / file).read_text().splitlines()) for file in ("csnake.yml", "cured.yml"))
            self.assertEqual(len(cured - plain), 1, case.name)
            self.assertLessEqual(len(plain - cured), 1, case.name)


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3 -B
"""Programs that older wrappers built are read, and the flags of 093a521 work."""
import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from workspace import HERE, built_project, csnake, documents, output, stored_project

TEST = "version: 1\ntests: [{adapter: command, name: relay, run: [./replay]}]\n"
SOAK = "soaks: [{name: load, run: [./replay, forever], warmup: 100ms}]\n"


class OlderPrograms(unittest.TestCase):
    def project(self, version, config):
        folder = stored_project(Path(self.enterContext(tempfile.TemporaryDirectory()))) / f"spool{version}"
        subprocess.run(["clang-22", HERE / "replay.c", "-o", "replay", *(["-rdynamic"] if version == 3 else [])],
                       cwd=folder, check=True)
        (folder / "csnake.yml").write_text(config)
        return folder

    def test_catalogue_4_and_both_spools_give_the_same_plan_without_loss(self):
        plans = []
        for version, lost in (3, {"old_wrappers": 1}), (4, {}):
            project = self.project(version, TEST)
            output(project, "doctor")
            output(project, "profile")
            self.assertEqual([run["lost"] for run in documents(output(project, "runs", "--json"))], [lost] * 5)
            plans.append(output(project, "plan", "--kind", "throw").splitlines()[:-1])
            self.assertIn("relay::Relay::Deliver (src/relay.cc:28)", plans[-1][0])
        self.assertEqual(plans[0], plans[1])

    def test_a_program_of_spool_3_gets_its_fault(self):
        project = self.project(3, TEST)
        said = output(project, "run", "--kind", "throw")
        self.assertIn("rebuild", said)
        self.assertNotIn("never made", said)
        with_fault = [run for run in documents(output(project, "runs", "--json")) if "fault" in run]
        self.assertGreater(len(with_fault), 0)
        self.assertEqual([run["lost"] for run in with_fault], [{"old_wrappers": 1}] * len(with_fault))

    def test_a_soak_of_spool_3_is_refused_before_a_trial_is_stored(self):
        project = self.project(3, TEST + SOAK)
        self.assertIn("built by an older csnake-cc", output(project, "doctor", code=2))
        for command in ["soak"], ["run", "--budget", "20s"], ["gate", "--budget", "20s"]:
            done = csnake(project, *command)
            self.assertIn(done.returncode, (2, 3), command)
            self.assertIn("built by an older csnake-cc", done.stdout + done.stderr, command)
        self.assertEqual(json.loads(output(project, "status", "--json"))["trials"], 0)


class OlderFlags(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.project = built_project(Path(cls.enterClassContext(tempfile.TemporaryDirectory())))

    def test_repeat_sets_the_runs_of_an_experiment(self):
        output(self.project, "run", "--fresh", "--tests", "Many", "--kind", "throw", "--repeat", "14")
        runs = [run for run in documents(output(self.project, "runs", "--json")) if "fault" in run]
        self.assertEqual({run["repeat"] for run in runs}, set(range(14)))

    def test_each_policy_plans_and_runs(self):
        output(self.project, "profile", "--fresh", "--tests", "Many")
        plans = {policy: output(self.project, "plan", "--policy", policy) for policy in ("3pa", "random", "exhaustive")}
        self.assertEqual(plans["3pa"], output(self.project, "plan"))
        self.assertEqual(plans["exhaustive"], output(self.project, "plan", "--budget", "all"))
        self.assertNotEqual(plans["random"], plans["3pa"])
        self.assertIn("all are made", output(self.project, "run", "--dry-run", "--policy", "exhaustive"))
        done = json.loads(output(self.project, "run", "--policy", "random", "--budget", "4runs", "--tests", "Many",
                                 "--json"))
        self.assertIn(done["runs"]["with_fault"], range(1, 5))
        truth = ["--truth", str(self.project / "truth.yml")]
        for policy in "exhaustive", "3pa":
            self.assertIn("LATE-RESEND", output(self.project, "score", *truth, "--policy", policy))

    def test_run_status_and_cycles_count_alike(self):
        counts = json.loads(output(self.project, "run", "--fresh", "--tests", "InTime", "--json"))["findings"]
        status = json.loads(output(self.project, "status", "--json"))["findings"]
        self.assertEqual(counts.pop("reported"), counts["confirmed"] + counts["plausible"])
        self.assertEqual(status, {name: count for name, count in counts.items() if count})
        self.assertEqual(set(counts), {"confirmed", "conditional", "plausible", "doubtful", "damped", "recovers"})
        for name, count in counts.items():
            listed = json.loads(output(self.project, "cycles", "--status", name, "--json"))["clusters"]
            self.assertEqual(len(listed), count, name)


if __name__ == "__main__":
    unittest.main()

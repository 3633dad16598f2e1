#!/usr/bin/python3 -B
"""What earlier releases stored opens whole, and gives the same findings under the same ids."""
import json
import math
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from workspace import (BIN, CONDITIONAL, CONFIRMED, HERE, PLAUSIBLE, csnake, documents, output, servers_project,
                       stored_project)

WORDING = {"story", "explanation", "doubt", "note", "next", "table"}  # Sentences may improve.

# Release 0.6.0 added these faults. An older campaign has not tried them, and says so.
LATER_FAULTS = re.compile("(event )?(new_address|silent_loss|full_restart|reverse_restart|lone_start|dns_failure|"
                          "power_loss|full_disk|upgrade|rollback|crashed_upgrade|clock_jump)|limits on memory")


def without_later_faults(document):
    for soak in document.get("survival", []):
        later = [one for one in soak["events"] if LATER_FAULTS.match(one["name"])]
        assert not any(one["survived"] or one["failed"] for one in later)
        soak["events"] = [one for one in soak["events"] if one not in later]
        for one in soak["not_tried"]:
            one["what"] = [what for what in one["what"] if not LATER_FAULTS.match(what)]
        soak["not_tried"] = [one for one in soak["not_tried"] if one["what"]]
    return document


def differences(old, new, path="$"):
    """Names what `new` has lost or changed. It may have more fields."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key in old:
            if key not in new:
                yield f"{path}.{key} is gone"
            elif key not in WORDING:
                yield from differences(old[key], new[key], f"{path}.{key}")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, pair in enumerate(zip(old, new)):
            yield from differences(*pair, f"{path}[{index}]")
    elif old != new and not (isinstance(old, float) and isinstance(new, float) and math.isclose(old, new)):
        yield f"{path} was {old!r:.200}, and is {new!r:.200}"


class Recorded(unittest.TestCase):
    def assert_as_recorded(self, file, *command):
        recorded = documents((self.project / file).read_text())
        today = list(map(without_later_faults, documents(output(self.project, *command, "--json"))))
        self.assertEqual(list(differences(recorded, today)), [])

    def correct(self, was, now):
        recorded = self.project / "csnake-findings.json"
        self.assertIn(was, recorded.read_text())
        recorded.write_text(recorded.read_text().replace(was, now))

    def assert_baseline_knows(self, *ids, status="known"):
        compared = json.loads(output(self.project, "diff", str(self.project / "csnake-baseline.json"), ".", "--json"))
        self.assertEqual({one["id"]: one["status"] for one in compared["findings"] + compared["damage"]},
                         dict.fromkeys(ids, status))

    def assert_baseline_is_whole(self, file, *ids, status="known"):
        """The campaign still has each entry and each cell of the file, and an update loses none."""
        baseline = self.project / "csnake-baseline.json"
        before = (HERE / "stored" / file).read_text()
        baseline.write_text(before)
        self.assert_baseline_knows(*ids, status=status)
        self.assertEqual(json.loads(output(self.project, "diff", str(baseline), ".", "--json"))["notes"], [])
        output(self.project, "baseline", "update")
        self.assert_baseline_knows(*ids, status=status)
        for key in "findings", "times", "failures":
            self.assertEqual(len(json.loads(baseline.read_text())[key]), len(json.loads(before)[key]), key)


class Stored(Recorded):
    def setUp(self):
        self.project = stored_project(Path(self.enterContext(tempfile.TemporaryDirectory())))

    def test_the_findings_are_the_same(self):
        self.assert_as_recorded("csnake-findings.json", "cycles")

    def test_the_findings_follow_from_the_runs_and_not_from_a_cache(self):
        output(self.project, "clean")
        self.assert_as_recorded("csnake-findings.json", "cycles")

    def test_every_run_and_trial_is_there(self):
        self.assert_as_recorded("runs.json", "runs")
        status = json.loads(output(self.project, "status", "--json"))
        self.assertEqual([status[key] for key in ("tests", "tests_left_out", "experiments", "runs", "trials")],
                         [4, 1, 32, 64, 24])
        self.assertEqual(status["findings"], {"confirmed": 1, "plausible": 1})

    def test_a_stored_outage_and_each_of_its_trials_can_be_shown(self):
        self.assertIn("the error at src/shop.cc:55", output(self.project, "show", CONFIRMED))
        trials = [one for one in documents(output(self.project, "runs", "--json")) if "soak" in one]
        self.assertEqual(len({trial["id"] for trial in trials}), len(trials))
        self.assertEqual(json.loads(output(self.project, "runs", "--trial", trials[-1]["id"], "--json")), trials[-1])

    def test_a_copy_that_today_s_program_wrote_has_the_same_findings(self):
        original = self.project
        self.project = stored_project(original.parent / "copy")
        output(self.project, "clean", "--all")
        output(self.project, "merge", ".", str(original))
        found = json.loads(output(self.project, "cycles", "--json"))
        recorded = json.loads((original / "csnake-findings.json").read_text())
        self.assertEqual(list(differences(recorded["clusters"], found["clusters"])), [])

    def test_the_baseline_knows_both_findings(self):
        self.assert_baseline_knows(CONFIRMED, PLAUSIBLE)

    def test_a_baseline_of_schema_1_is_whole(self):
        self.assert_baseline_is_whole("schema1/shop.json", CONFIRMED, PLAUSIBLE)

    def test_the_decisions_stay_when_one_is_changed(self):
        before = (self.project / "csnake-triage.yml").read_text()
        self.assertIn('Back-off comes with 2.4: see "relay" #12', output(self.project, "triage", "list"))
        output(self.project, "triage", "clear", CONFIRMED)
        self.assertEqual((self.project / "csnake-triage.yml").read_text().splitlines(),
                         [line for line in before.splitlines() if CONFIRMED not in line])

    def test_every_setting_has_its_value(self):
        recorded = (self.project / "settings.json").read_text().replace("/tmp/shop", str(self.project.resolve()))
        old, new = ({one["key"]: one["value"] for one in json.loads(text)["keys"]}
                    for text in (recorded, output(self.project, "help", "config", "--json")))
        self.assertEqual(list(differences(old, new)), [])

    def test_every_report_names_the_confirmed_finding(self):
        for kind in "html", "sarif", "junit", "md", "json":
            output(self.project, "report", f"--{kind}={self.project / kind}")
            self.assertIn(CONFIRMED.removeprefix("c-"), (self.project / kind).read_text(), kind)


class Servers(Recorded):
    def setUp(self):
        self.project = servers_project(Path(self.enterContext(tempfile.TemporaryDirectory())))

    def assert_findings_table_and_trials_are_the_same(self):
        output(self.project, "clean")
        self.assert_as_recorded("csnake-findings.json", "cycles")
        self.assert_as_recorded("runs.json", "runs")

    def test_the_finding_the_table_and_the_trials_are_the_same(self):
        self.correct('"with":"1/1"', '"with":"2/2"')  # The trial that first showed the outage counts too.
        runs = documents((self.project / "runs.json").read_text())
        for trial in runs:  # Their health was back, so their failures are only a suspicion.
            if trial.get("id") in ("5fa2cc90", "bbf89ba5"):
                trial["outcome"] = "recovered"
        (self.project / "runs.json").write_text("".join(json.dumps(run) + "\n" for run in runs))
        self.assert_findings_table_and_trials_are_the_same()

    def test_the_baseline_knows_the_finding(self):
        self.assert_baseline_knows(CONDITIONAL)

    def test_baselines_of_each_schema_are_whole(self):
        for name, *ids in (("servers", CONDITIONAL), ("links", "c-82a2e09e9511"), ("held", "c-22991bab32a9"),
                           ("unasked", "d-5cce1a6fe9dc", "d-7bba14ab9ddf")):
            for file in f"schema1/{name}.json", f"schema2/{name}.json":
                with self.subTest(file):
                    self.project = servers_project(Path(self.enterContext(tempfile.TemporaryDirectory())), name)
                    self.assert_baseline_is_whole(file, *ids, status="not-checked" if name == "links" else "known")

    def test_an_outage_on_both_clocks_and_damage_are_the_same(self):
        self.project = servers_project(self.project, "clocks")
        self.correct('"with":"3/3"', '"with":"5/5"')  # Every trial and control counts.
        self.correct('"without":"0/3"', '"without":"0/4"')
        self.assert_findings_table_and_trials_are_the_same()

    def test_a_campaign_with_links_and_logs_is_the_same(self):
        self.project = servers_project(self.project, "links")
        self.correct("faster clocks", "long stalls")  # That release named a search which did not exist.
        # Two repeats do not pass today's sequential test. The outage needs further trials, and is not called fixed.
        recorded = self.project / "csnake-findings.json"
        recorded.write_text(json.dumps({**json.loads(recorded.read_text()), "clusters": []}))
        self.assert_findings_table_and_trials_are_the_same()
        self.assert_baseline_knows("c-82a2e09e9511", status="not-checked")
        self.assertIn("soak halved: the guard c-82a2e09e9511", output(self.project, "report", "--md=-"))

    def test_a_campaign_after_a_rebuild_is_the_same(self):
        self.project = servers_project(self.project, "rebuilt")
        self.correct(", or (extrapolated) 3.4 GB at 100 MB/s", "")  # No trial had checked a larger size.
        self.correct("spare a member", "spare a node")
        self.assert_findings_table_and_trials_are_the_same()

    def test_a_cycle_that_closed_in_a_held_test_is_the_same(self):
        self.project = servers_project(self.project, "held")
        self.correct('"name":"own recovery","place":"","measured":"is applied once"',
                     '"name":"a recovery in a test","place":"","measured":"the test many starts it"')
        self.assert_findings_table_and_trials_are_the_same()

    def test_a_campaign_with_unasked_faults_and_times_is_the_same(self):
        self.project = servers_project(self.project, "unasked")
        for downtime in "6.0 s", "8.0 s", "3 min":  # That release said "ok" to a downtime as long as the fault.
            self.correct(f'"words":"ok","times":"{downtime}', f'"words":"no failover","times":"{downtime}')
        self.correct("4 of 4 events", "8 of 9 events")  # The required set has crashes, isolations and a silent loss.
        self.correct("join, kill, other rates and 7 more", "join, kill, new_address and 21 more")
        self.correct("spare a member", "spare a node")
        self.assert_findings_table_and_trials_are_the_same()
        self.assert_baseline_knows("d-5cce1a6fe9dc", "d-7bba14ab9ddf")
        baseline = self.project / "csnake-baseline.json"
        before = json.loads(baseline.read_text())
        output(self.project, "baseline", "update")
        after = json.loads(baseline.read_text())
        self.assertEqual([one["id"] for one in after["findings"]], [one["id"] for one in before["findings"]])
        cells = [{(one.get("event"), one["length_ms"]) for one in file["times"]} for file in (before, after)]
        self.assertLessEqual(*cells)

    def test_a_clock_that_only_a_remark_named_is_still_a_limit_of_the_verdict(self):
        self.project = servers_project(self.project, "counter")
        self.correct("stop and 11 more", "stop and 14 more")
        self.assert_findings_table_and_trials_are_the_same()
        self.assertIn("tick may read the cycle counter", output(self.project, "report", "--md=-"))

    def test_campaigns_without_and_with_diagnoses_are_the_same(self):
        for name, *ids in (("undiagnosed", "c-5bfde1a7ad5e", "d-ebcba6f57605"),
                           ("diagnosed", "c-3ad3623030bc", "d-1e1d71cd5b5b")):
            with self.subTest(name):
                self.project = servers_project(Path(self.enterContext(tempfile.TemporaryDirectory())), name)
                self.correct("crash and 16 more", "crash and 29 more")
                self.assert_findings_table_and_trials_are_the_same()
                self.assert_baseline_knows(*ids)

    def test_a_diagnosis_that_could_not_tell_a_half_open_connection_is_the_same(self):
        self.project = servers_project(Path(self.enterContext(tempfile.TemporaryDirectory())), "half-open")
        output(self.project, "clean")
        for file, command in ("csnake-findings.json", "cycles"), ("runs.json", "runs"):
            today = documents(output(self.project, command, "--json"))
            self.assertEqual(list(differences(documents((self.project / file).read_text()), today)), [])
        self.assert_baseline_knows("d-b05942034d68")

    def test_the_guard_slows_the_same_disk_in_a_new_build(self):
        for compiler, program in ("clang-22", "mirror"), (BIN / "csnake-cc", "hooked"):
            subprocess.run([compiler, "-O1", "mirror.c", "-o", program], cwd=self.project, check=True)
        said = output(self.project, "guard", "--run", f"csnake-guards/{CONDITIONAL}.yml", code=1)
        self.assertIn("the disk reads of copy", said)


class Slow(unittest.TestCase):
    def new_build(self):
        project = stored_project(Path(self.enterContext(tempfile.TemporaryDirectory())))
        for sources, program in (["src/shop.cc"], "shop"), (["src/relay.cc", "test/relay_test.cc"], "relay_test"):
            subprocess.run([BIN / "csnake-c++", "-std=c++20", "-O1", "-Isrc", *sources, "-o", program, "-lgtest",
                            "-lgtest_main", "-pthread"], cwd=project, check=True)
        return project

    def test_the_guard_catches_the_failure_in_a_new_build(self):
        done = csnake(self.new_build(), "guard", "--run", f"csnake-guards/{CONFIRMED}.yml")
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)

    def test_a_guard_whose_fault_point_is_gone_says_so(self):
        guard = self.new_build() / f"csnake-guards/{CONFIRMED}.yml"
        guard.write_text(guard.read_text().replace("Serve (src/shop.cc)", "Deleted (src/deleted.cc)"))
        said = output(guard.parents[1], "guard", "--run", str(guard), code=3)
        self.assertRegex(said, r"^INCONCLUSIVE: .* no site any more at Deleted \(src/deleted.cc\)")


if __name__ == "__main__":
    unittest.main()

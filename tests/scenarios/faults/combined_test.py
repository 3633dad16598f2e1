"""combined_test.py CLOCK [TEST...]: overlapping, repeated and slowing faults, as the servers themselves time them."""
import itertools
import json
import os
import shutil
import statistics
import subprocess
import sys
import unittest
from pathlib import Path

from project import Project

CLOCK = sys.argv.pop(1)


class Forms(unittest.TestCase):
    def make(self, event, **keys):
        self.project = Project(CLOCK, event, **keys)
        shutil.copy(Path(__file__).with_name("timer.py"), self.project.folder)
        self.project.csnake("soak", "--jobs", "1")
        [self.trial] = self.project.trials()
        self.assertEqual((self.trial["outcome"], self.trial["clock"]), ("recovered", CLOCK), self.trial)

    def silences(self, who, whom):
        """When each silence began and ended."""
        lines = map(str.split, (self.project.folder / "journal").read_text().splitlines())
        return [(float(at) - float(rest[3]), float(at)) for at, *rest in lines if rest[:3] == [who, "missed", whom]]

    def check(self, what, measured, asked, delta=0.7):
        """A busy machine stretches real times, so those are only reported."""
        print(f"{self.id()}: {what} {measured:.2f} s, asked {asked} s")
        if CLOCK == "simulated":
            self.assertAlmostEqual(measured, asked, delta=delta, msg=what)

    def test_a_second_fault_strikes_the_recovery(self):
        self.make({"crash": "follower", "length": "4s", "then": {"crash": "leader", "when": "recovering"}},
                  roles={"follower": ["echo", "b"], "leader": ["echo", "a"]})
        [first], [second] = self.silences("c", "b"), self.silences("c", "a")
        self.check("first crash", first[1] - first[0], 4)
        self.check("from the return to the second crash", second[0] - first[1], 0)
        self.check("second crash", second[1] - second[0], 6)
        faults = self.project.course(self.trial)["faults"]
        self.assertEqual([(one["kind"], one["victims"]) for one in faults], [("crash", ["b"]), ("crash", ["a"])])
        self.check("second crash in the explorer", faults[1]["from_s"], 4)

    def test_a_link_stays_cut_until_its_last_fault_ends(self):
        self.make({"isolate": "a", "length": "5s",
                   "then": {"isolate": "b", "when": "during", "after": "2s", "length": "6s"}})
        [first], [second], [shared] = self.silences("c", "a"), self.silences("c", "b"), self.silences("a", "b")
        self.check("first isolation", first[1] - first[0], 5)
        self.check("offset", second[0] - first[0], 2)
        self.check("shared link", shared[1] - shared[0], 8)

    def test_a_pause_outlasts_a_fault_within_it(self):
        self.make({"pause": "a", "length": "9s", "then": {"pause": ["a", "b"], "when": "during", "length": "2s"}})
        [(begin, end)] = self.silences("c", "a")
        self.check("pause", end - begin, 9)

    def test_a_flapping_link_keeps_its_pace(self):
        self.make({"isolate": "leader", "length": "2s", "repeat": 3, "every": "5s"},
                  roles={"leader": ["sh", "-c", "sleep 1; echo a"]})
        cuts = self.silences("c", "a")
        self.assertEqual(len(cuts), 3)
        for before, (begin, end) in itertools.pairwise(cuts):
            self.check("cut", end - begin, 2)
            self.check("period", begin - before[0], 5)

    def test_each_stress_can_be_a_trigger(self):
        python = ["/usr/bin/python3", "-S"]
        for stress, level, work in [("delay", "200ms", "ping"), ("bandwidth", "25kB/s", "upload"),
                                    ("read", "25kB/s", "read"), ("write", "25kB/s", "write"),
                                    ("transfer", "25kB/s", "write"), ("sync", "400ms", "sync"),
                                    ("message", "400ms", "send"), ("processor", 8, "compute")]:
            servers = [{"name": "b", "run": [*python, "timer.py", "echo", "{dir}", "{port:b}"], "ready": {"port": "b"}},
                       {"name": "a", "run": [*python, "timer.py", work, "{dir}", "{port:b}"], "after": "b"}]
            self.make({"slow": "a", stress: level, "length": "5s"}, servers=servers,
                      run=["sh", "-c", "while sleep 0.5; do echo alive: 1; done"])
            slow = [(float(at), float(took)) for at, took in self.project.noted("took") if float(took) > 0.2]
            self.assertTrue(slow, stress)
            self.check(f"{stress}, each", statistics.median(took for _, took in slow), 0.4, delta=0.12)
            self.check(f"{stress}, length", sum(slow[-1]) - slow[0][0], 5)


class Verdicts(unittest.TestCase):
    def test_an_event_that_lacks_a_fault_passes_no_gate(self):
        for then, said in [({"cut": "b", "to": "load"}, "its `cut` had no effect"),
                           ({"crash": "leader"}, "server a does not run"),
                           ({"restart": "leader"}, "server a is still down"),
                           ({"slow": "b", "sync": "50ms"}, "its `slow` had no effect")]:
            project = Project(CLOCK, {"crash": "a", "length": "3s", "then": {**then, "when": "during", "after": "1s"}},
                              roles={"leader": ["echo", "a"]})
            self.assertIn(said, project.csnake("gate", "--budget", "10m", code=3))


class Reproduction(unittest.TestCase):
    def test_a_guard_and_a_bundle_repeat_all_faults(self):
        """Only a crash of both servers ends the service."""
        event = {"crash": "a", "length": "1s", "repeat": 2, "every": "4s",
                 "then": {"crash": "b", "when": "recovering", "length": "1s"}}
        load = ("while sleep 0.5; do test -e {dir:a}/was-dirty -a -e {dir:b}/was-dirty -a ! -e cure; "
                "echo alive: $?; done")
        project = Project(CLOCK, event, run=["sh", "-c", load], verify=["true"])
        project.csnake("gate", "--budget", "10m", code=1)
        [finding] = json.loads(project.csnake("cycles", "--json"))["clusters"]
        project.csnake("repro", finding["id"], "--bundle", "out")
        project.csnake("guard", finding["id"])
        [guard] = (project.folder / "csnake-guards").iterdir()
        project.csnake("guard", "--run", guard, code=1)
        (project.folder / "cure").touch()
        project.csnake("guard", "--run", guard)

        journal = project.folder / "out/files/journal"
        journal.unlink(missing_ok=True)
        said = subprocess.check_output(project.folder / "out/repro.sh", text=True,
                                       env=os.environ | {"WATCH": "2", "TMPDIR": str(project.folder)})
        self.assertRegex(said, "(?s)alive: 1.*alive: 0.*verify passes")
        returns = [line.split()[1] for line in journal.read_text().splitlines() if line.endswith("starts dirty")]
        self.assertEqual(returns, list("abab"))


unittest.main()

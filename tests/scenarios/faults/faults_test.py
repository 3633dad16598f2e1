"""faults_test.py CLOCK [TEST...]: each kind of trigger, as the servers themselves notice it."""
import sys
import unittest

from project import Project, peer

CLOCK = sys.argv.pop(1)
LENGTH = 20 if CLOCK == "simulated" else 3
LASTS = {"length": f"{LENGTH}s"}


class Kinds(unittest.TestCase):
    def make(self, event, **keys):
        self.project = Project(CLOCK, event, **keys)
        self.project.csnake("soak", "--jobs", "1")
        [self.trial] = self.project.trials()
        self.assertEqual((self.trial["outcome"], self.trial["clock"]), ("recovered", CLOCK), self.trial)
        self.assertGreater(self.trial["effect"], 0)

    def assert_missed(self, *pairs):
        missed = self.project.noted("missed")
        self.assertEqual({f"{who}<{whom}" for who, whom, _ in missed}, set(pairs))
        if CLOCK == "simulated":
            for *_, seconds in missed:
                self.assertAlmostEqual(float(seconds), LENGTH, delta=1)

    def returns(self):
        return [one for one in self.project.noted("starts") if one[1] != "empty"]

    def test_pause_of_a_majority(self):
        self.make({"pause": "majority", **LASTS})
        stopped = [f"{who}<{whom}" for who in "ab" for whom in ["a", "b", "c", "load", "disk"] if who != whom]
        self.assert_missed("c<a", "c<b", *stopped)

    def test_restart_of_each_in_turn(self):
        self.make({"restart": "each"})
        self.assertEqual(self.returns(), [("a", "clean"), ("b", "clean"), ("c", "clean")])
        journal = (self.project.folder / "journal").read_text()
        self.assertLess(journal.index("a starts clean"), journal.index("b ends"))

    def test_restart_of_each_holder_of_a_role_in_turn(self):
        self.make({"restart": ["each", "follower", "a"]}, roles={"follower": ["echo", "c", "b"]})
        self.assertEqual(self.returns(), [("c", "clean"), ("b", "clean"), ("a", "clean")])
        journal = (self.project.folder / "journal").read_text()
        self.assertLess(journal.index("c starts clean"), journal.index("b ends"))

    def test_a_stop_signal_reaches_the_first_process_before_the_others(self):
        script = 'trap "sleep 1; echo 0 $4 leads >>journal; exit" USR1; "$@" & while sleep 0.1; do :; done'
        servers = [{"name": name, "run": ["sh", "-c", script, "", *peer(name)], "ready": {"port": name},
                    "stop_signal": "USR1"} for name in "abc"]
        self.make({"restart": "b"}, servers=servers)
        journal = (self.project.folder / "journal").read_text()
        self.assertLess(journal.index("b leads"), journal.index("b ends"))

    def test_join_runs_replace(self):
        self.make({"join": "b"}, server={"replace": ["sh", "-c", "echo 0 it replaces $(ls {dir}) >>journal"]})
        self.assertEqual(self.project.noted("replaces"), [("it",)])
        self.assertEqual(self.project.noted("starts")[-1], ("b", "empty"))

    def test_kill_is_for_good(self):
        self.make({"kill": "b"}, server={"restart": "always", "env": {"WORKER": "1"}})
        self.assertEqual(self.returns(), [])
        self.assertEqual(set(self.project.noted("ends")), {("a",), ("c",)})

    def test_crash_of_a_role(self):
        self.make({"crash": "leader", **LASTS}, roles={"leader": ["sh", "-c", "sleep 2; echo c"]})
        self.assertEqual(self.trial["struck"], ["c"])
        roles = {lane["name"]: lane["roles"] for lane in self.project.lanes(self.trial) if lane.get("roles")}
        self.assertEqual(roles, {"c": ["leader"]})
        self.assertEqual(set(self.returns()), {("c", "dirty")})
        self.assert_missed("a<c", "b<c")

    def test_stop(self):
        self.make({"stop": ["a", "b"], **LASTS})
        self.assertEqual(set(self.returns()), {("a", "clean"), ("b", "clean")})
        self.assert_missed("c<a", "c<b")

    def test_isolate(self):
        self.make({"isolate": ["a", "b"], **LASTS})
        self.assert_missed("a<c", "b<c", "c<a", "c<b", "a<load", "b<load")

    def test_cut(self):
        self.make({"cut": ["a", "load"], "to": "b", **LASTS})
        self.assert_missed("b<a", "b<load")

    def test_reset(self):
        self.make({"reset": "a", "to": "b", **LASTS})
        self.assert_missed("a<b", "b<a")
        self.assertLessEqual({("a",), ("b",)}, set(self.project.noted("reset")))

    def test_spike(self):
        self.make({"spike": 3, **LASTS})
        loads = {whom for _, whom in self.project.noted("meets") if "load" in whom}
        self.assertEqual(loads, {"load", "load1", "load2"})
        self.assertEqual(self.trial["effect"], 2)

    def test_stall_disk(self):
        self.make({"stall_disk": "b", **LASTS})
        self.assert_missed("b<disk")


class Verdicts(unittest.TestCase):
    def gate(self, code, event, **keys):
        return Project("auto", event, **keys).csnake("gate", "--budget", "10m", code=code)

    def test_a_trial_without_effect_is_no_recovery(self):
        self.assertIn("it had no effect", self.gate(3, {"cut": "a", "to": "load", **LASTS}))

    def test_a_spike_whose_copies_fail_is_no_recovery(self):
        script = '[ -z "$CSNAKE_LOAD_COPY" ] && exec "$@"; sleep 1.5; echo locked; exit 1'
        load = ["sh", "-c", script, "", *peer("load")]
        said = self.gate(3, {"spike": 2, **LASTS}, run=load, health={"run": ["echo", "1"]})
        self.assertIn("a copy of the load ended with exit 1", said)

    def test_a_role_without_a_holder_passes_no_gate(self):
        self.assertIn('printed "z"', self.gate(3, {"crash": "leader", **LASTS}, roles={"leader": ["echo", "z"]}))

    def test_a_failure_of_verify_is_damage(self):
        project = Project(CLOCK, {"crash": "a", "length": "1s"}, verify=["test", "!", "-e", "{dir:a}/was-dirty"])
        project.csnake("soak", "--budget", "25s", code=None)
        first = next(one for one in project.trials() if one["role"] == "sweep")
        self.assertEqual(first["outcome"], "does not come back")
        self.assertIn("`verify` ended with exit 1", first["note"])
        self.assertRegex(project.csnake("findings"), r"(?s)permanent failures:\n  after .*`verify` ended with exit 1")

    def test_a_crash_loop_stays_down(self):
        project = Project(CLOCK, {"crash": "a", "length": "1s"}, server={"restart": "always"}, env={"FRAGILE": "1"},
                          longest_timeout="8s", horizon="30s")  # The server lives for 5 s.
        project.csnake("soak", "--budget", "25s", code=None)
        first = next(one for one in project.trials() if one["role"] == "sweep")
        self.assertEqual(first["outcome"], "stayed")
        self.assertIn("is restarted again and again", first["note"])

    def test_the_search_has_kinds_that_the_file_does_not_name(self):
        project = Project(CLOCK, {"restart": "a"}, auto_events=None)
        project.csnake("soak", "--event", "isolate b")
        self.assertEqual({(one["event"], one["outcome"]) for one in project.trials()}, {("isolate b", "recovered")})
        self.assertRegex(project.csnake("status", code=None), r"\n  isolation [\d.]+ s .* ok ")


unittest.main()

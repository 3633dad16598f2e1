"""Each planted flaw of cluster.c gets its shape, its node, its failing step, its function and its cure."""
import json
import os
import re
import shutil
import signal
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

CSNAKE = os.environ["CSNAKE_BIN"] + "/csnake"
SOURCE = Path(__file__).with_name("cluster.c")


# Each builds the same flawed server. Go's has no symbols, and the two of Rust mangle their names differently.
BUILDS = {"go": ["go", "build", "-ldflags=-s -w", "-o", "lease", SOURCE.with_name("lease.go")],
          "rust": ["rustc", "-g", SOURCE.with_name("lease.rs")],
          "rust-v0": ["rustc", "-C", "symbol-mangling-version=v0", SOURCE.with_name("lease.rs")]}


def soak_of(flaw):
    if flaw in BUILDS:
        servers = [{"name": "holder", "run": ["./lease", "{port:holder}"]}]
    elif flaw == "overload":
        servers = [{"name": "worker", "run": ["./cluster", "worker", "{port:worker}"]}]
    else:
        servers = [{"name": "leader", "run": ["./cluster", "leader", "{port:leader}"]},
                   {"name": "follower", "after": "leader",
                    "run": ["./cluster", "follower", "{port:follower}", "{port:leader}", "{dir}", flaw]}]
    victim = servers[-1]["name"]
    event = {"restart": victim} if flaw == "slow" else {"pause": victim, "length": "6s"}
    if flaw == "patient":
        event = {"silent_loss": "leader"}
    return {"name": "pair", "servers": [{**one, "ready": {"port": one["name"]}} for one in servers],
            "run": ["./cluster", "load", f"{{port:{victim}}}", "4" if flaw == "overload" else "1"],
            "health": "answered/s: {number}", "longest_timeout": "6s", "horizon": "40s", "auto_events": [],
            "events": [{"name": "trigger", **event}]}


class Searches(unittest.TestCase):
    flaws = ()
    options = ()

    @classmethod
    def setUpClass(cls):
        """The searches run at once, since they are idle for most of the time."""
        cls.root = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        for flaw in cls.flaws + ("unsearched",):
            (cls.root / flaw).mkdir()
            shutil.copy(SOURCE, cls.root / flaw)
            subprocess.run(["cc", "-g", "-pthread", "cluster.c", "-o", "cluster"], cwd=cls.root / flaw, check=True)
            if flaw in BUILDS:
                subprocess.run(BUILDS[flaw], cwd=cls.root / flaw, check=True)
            (cls.root / flaw / "csnake.yml").write_text(json.dumps({"version": 1, "soaks": [soak_of(flaw)]}))
        with ThreadPoolExecutor(len(cls.flaws)) as pool:
            cls.searches = {flaw: pool.submit(cls.call, flaw, "soak", "--json", *cls.options) for flaw in cls.flaws}

    @classmethod
    def call(cls, flaw, *words):
        return subprocess.run([CSNAKE, *words], cwd=cls.root / flaw, capture_output=True, text=True, check=False)

    def output(self, done):
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def csnake(self, *words):
        return self.output(self.call("memory", *words))

    def diagnose(self, flaw):
        found = json.loads(self.output(self.searches[flaw].result()))
        outages = found["confirmed"] + found["damage"]
        self.assertEqual(len(outages), 1, found)
        diagnosis = outages[0]["diagnosis"]
        self.assertTrue(diagnosis["complete"], diagnosis["limits"])
        return diagnosis

    def check(self, diagnosis, shape, node, cure):
        cures = [(one["kind"], one["node"]) for one in diagnosis["remedies"] if one["is_cure"]]
        self.assertEqual((diagnosis["shape"], diagnosis["node"], cures), (shape, node, [cure]), diagnosis)

    @staticmethod
    def functions(diagnosis):
        return [one["stack"][0]["function"] for one in diagnosis["functions"]]

    def check_hold(self, flaw, finding):
        with subprocess.Popen([CSNAKE, "repro", finding, "--hold"], cwd=self.root / flaw, stdout=subprocess.PIPE,
                              text=True) as held:
            try:
                line = next(one for one in held.stdout if one.endswith("# follower\n"))
                process = Path("/proc", line.split()[2])
                self.assertIn(b"follower", (process / "cmdline").read_bytes())
            finally:
                held.send_signal(signal.SIGINT)
        self.assertEqual(held.returncode, 0)
        self.assertFalse(process.exists())


class Shapes(Searches):
    """These outages need no stress, so each is also confirmed in real time."""

    flaws = "memory", "file", "deadlock", "connection", "patient", "crash", "overload"
    options = "--as-configured", "--event", "trigger"

    def test_a_round_with_its_state_in_memory(self):
        diagnosis = self.diagnose("memory")
        self.check(diagnosis, "repeats", "leader", ("restart", "follower"))
        self.assertAlmostEqual(diagnosis["period_s"], 3, delta=0.3)
        self.assertEqual([one["kind"] for one in diagnosis["failing"]][:1], ["connect"])
        failing = next(one for one in diagnosis["failing"] if one["fails"])
        self.assertIn("refusing the follower", failing["text"])
        self.assertIn("streaming to the follower", [one["text"] for one in diagnosis["healthy"]])
        frame = diagnosis["functions"][0]["stack"][0]
        self.assertEqual((frame["function"], frame["file"]), ("CheckPosition", "cluster.c"))
        self.assertIn("refusing the follower", SOURCE.read_text().splitlines()[frame["line"] - 1])
        self.assertIn("Replicate", self.functions(diagnosis))

        finding = json.loads(self.csnake("cycles", "--json"))["clusters"][0]["id"]
        self.assertIn("CheckPosition", self.csnake("show", finding))
        again = json.loads(self.csnake("soak", "--diagnose", "--json"))["confirmed"][0]["diagnosis"]
        self.check(again, "repeats", "leader", ("restart", "follower"))
        self.assertEqual(json.loads(self.csnake("cycles", "--json"))["clusters"][0]["id"], finding)
        self.check_hold("memory", finding)

    def test_a_round_with_its_state_in_a_file(self):
        self.check(self.diagnose("file"), "repeats", "leader", ("empty", "follower"))

    def test_a_deadlock(self):
        diagnosis = self.diagnose("deadlock")
        self.check(diagnosis, "waits", "follower", ("restart", "follower"))
        self.assertEqual(self.functions(diagnosis)[0], "ForgetLeader")
        self.assertEqual(diagnosis["failing"][-1]["text"], "lost the leader")
        failure, = re.findall(r"csnake repro (d-\w+)", self.output(self.call("deadlock", "cycles")))
        self.assertIn("1 of 1: stayed", self.output(self.call("deadlock", "repro", failure)))
        self.check_hold("deadlock", failure)

    def test_a_silent_connection(self):
        diagnosis = self.diagnose("connection")
        self.check(diagnosis, "waits", "follower", ("reset", "follower"))
        self.assertEqual(diagnosis["waits_for"], "leader")

    def test_a_half_open_connection(self):
        diagnosis = self.diagnose("patient")
        self.check(diagnosis, "waits", "follower", ("reset", "follower"))
        self.assertIn("`follower` keeps a half-open connection to `leader`", diagnosis["sentences"]["sustains"])

    def test_a_crash(self):
        diagnosis = self.diagnose("crash")
        self.check(diagnosis, "ended", "follower", ("restart", "follower"))
        self.assertEqual(diagnosis["failing"][-1]["text"], "exit 7")
        self.assertEqual(self.functions(diagnosis)[0], "AfterLoss")

    def test_a_retry_storm(self):
        diagnosis = self.diagnose("overload")
        self.assertEqual((diagnosis["shape"], diagnosis["node"]), ("overloaded", "worker"))
        self.assertEqual(diagnosis["queue"]["kind"], "backlog")
        self.assertIn("RenderPage", self.functions(diagnosis)[:1])
        self.assertIn([one["kind"] for one in diagnosis["remedies"] if one["is_cure"]], (["pause_load"], ["stop_load"]))


class Languages(Searches):
    flaws = tuple(BUILDS)
    options = Shapes.options

    def test_the_function_that_logs_the_failure_is_named_first(self):
        for language in BUILDS:
            with self.subTest(language):
                diagnosis = self.diagnose(language)
                self.check(diagnosis, "repeats", "holder", ("restart", "holder"))
                self.assertEqual(self.functions(diagnosis)[0],
                                 "main.renewLease" if language == "go" else "lease::renew_lease")


class UnderStress(Searches):
    flaws = "slow", "deadlock"
    options = ("--until-found",)

    def test_a_stress_that_only_starts_the_outage_is_no_condition(self):
        diagnosis = self.diagnose("slow")
        self.assertEqual((diagnosis["lifted"]["down"], diagnosis["lifted"]["of"]), (2, 2))
        self.check(diagnosis, "repeats", "leader", ("restart", "follower"))
        self.assertEqual(self.functions(diagnosis)[:2], ["CheckPosition", "StoreSnapshot"])
        findings = json.loads(self.output(self.call("slow", "cycles", "--json")))["clusters"]
        self.assertEqual([one["verdict"] for one in findings], ["confirmed"])

    def test_a_permanent_failure_ends_the_search(self):
        self.check(self.diagnose("deadlock"), "waits", "follower", ("restart", "follower"))
        self.assertRegex(self.searches["deadlock"].result().stderr,
                         r"(?s)stays down after trigger .* real time checks that"
                         r".*has a permanent failure after trigger")
        survival, = json.loads(self.output(self.call("deadlock", "cycles", "--json")))["survival"]
        self.assertGreater(survival["trials"]["left_conditional"], 0)

    def test_commands_without_trials_forget_none_of_another_build(self):
        self.searches["slow"].result()
        trials = self.output(self.call("slow", "runs", "--json"))
        config = self.root / "slow/csnake.yml"
        before = config.read_text()
        config.write_text(before.replace('"40s"', '"50s"'))
        plan, diagnosis = self.call("slow", "plan"), self.call("slow", "soak", "--diagnose")
        config.write_text(before)
        self.assertIn("pair: trigger", self.output(plan))
        self.assertIn("of another build", plan.stderr)
        self.assertEqual(diagnosis.returncode, 2)
        self.assertIn("the settings of soak pair changed", diagnosis.stderr)
        self.assertEqual(self.output(self.call("slow", "runs", "--json")), trials)

    def test_nothing_to_diagnose(self):
        done = self.call("unsearched", "soak", "--diagnose")
        self.assertEqual(done.returncode, 5)
        self.assertIn("no confirmed outage", done.stderr)


if __name__ == "__main__":
    unittest.main()

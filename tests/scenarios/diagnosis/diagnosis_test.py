"""Each planted flaw of cluster.c gets its shape, its node, its failing step, its function and its cure."""
import json
import os
import shutil
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

CSNAKE = os.environ["CSNAKE_BIN"] + "/csnake"
SOURCE = Path(__file__).with_name("cluster.c")


def soak_of(flaw):
    if flaw == "overload":
        servers = [{"name": "worker", "run": ["./cluster", "worker", "{port:worker}"]}]
    else:
        servers = [{"name": "leader", "run": ["./cluster", "leader", "{port:leader}"]},
                   {"name": "follower", "after": "leader",
                    "run": ["./cluster", "follower", "{port:follower}", "{port:leader}", "{dir}", flaw]}]
    victim = servers[-1]["name"]
    return {"name": "pair", "servers": [{**one, "ready": {"port": one["name"]}} for one in servers],
            "run": ["./cluster", "load", f"{{port:{victim}}}", "4" if flaw == "overload" else "1"],
            "health": "answered/s: {number}", "longest_timeout": "6s", "horizon": "40s", "auto_events": [],
            "events": [{"name": "stall", "pause": victim, "length": "6s"}]}


class Diagnoses(unittest.TestCase):
    def csnake(self, *words, code=0):
        done = subprocess.run([CSNAKE, *words], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + (done.stderr if code else "")

    def prepare(self, flaw):
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        shutil.copy(SOURCE, self.folder)
        subprocess.run(["cc", "-g", "-pthread", "cluster.c", "-o", "cluster"], cwd=self.folder, check=True)
        config = {"version": 1, "run": {"clock": "simulated"}, "soaks": [soak_of(flaw)]}
        (self.folder / "csnake.yml").write_text(json.dumps(config))

    def diagnose(self, flaw):
        self.prepare(flaw)
        found = json.loads(self.csnake("soak", "--json", "--as-configured", "--event", "stall"))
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

        finding = json.loads(self.csnake("cycles", "--json"))["findings"][0]["id"]
        self.assertIn("CheckPosition", self.csnake("show", finding))
        again = json.loads(self.csnake("soak", "--diagnose", "--json"))["confirmed"][0]["diagnosis"]
        self.check(again, "repeats", "leader", ("restart", "follower"))
        self.assertEqual(json.loads(self.csnake("cycles", "--json"))["findings"][0]["id"], finding)
        self.check_hold(finding)

    def check_hold(self, finding):
        with subprocess.Popen([CSNAKE, "repro", finding, "--hold"], cwd=self.folder, stdout=subprocess.PIPE,
                              text=True) as held:
            try:
                line = next(one for one in held.stdout if one.endswith("# follower\n"))
                process = Path("/proc", line.split()[2])
                self.assertIn(b"follower", (process / "cmdline").read_bytes())
            finally:
                held.send_signal(signal.SIGINT)
        self.assertEqual(held.returncode, 0)
        self.assertFalse(process.exists())

    def test_a_round_with_its_state_in_a_file(self):
        self.check(self.diagnose("file"), "repeats", "leader", ("empty", "follower"))

    def test_a_deadlock(self):
        diagnosis = self.diagnose("deadlock")
        self.check(diagnosis, "waits", "follower", ("restart", "follower"))
        self.assertEqual(self.functions(diagnosis)[0], "ForgetLeader")
        self.assertEqual(diagnosis["failing"][-1]["text"], "lost the leader")

    def test_a_silent_connection(self):
        diagnosis = self.diagnose("connection")
        self.assertEqual(diagnosis["shape"], "waits")
        self.check(diagnosis, "waits", diagnosis["node"], ("reset", "follower"))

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

    def test_nothing_to_diagnose(self):
        self.prepare("memory")
        self.assertIn("no confirmed outage", self.csnake("soak", "--diagnose", code=3))


if __name__ == "__main__":
    unittest.main()

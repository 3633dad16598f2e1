"""What a trial makes of a `verify` that fails, and of a load that stops offering requests."""
import shutil
import unittest
from pathlib import Path

from project import Project


def ledger(role):
    return ["/usr/bin/python3", "-S", "ledger.py", role, "{port:a}", "{dir:a}", "{dir}"]


def first_trial(flaw="", **keys):
    """Of a crash. The search ends there, because its repeats would only take time."""
    project = Project("simulated", {"crash": "a", "length": "1s"}, run=ledger("load"), env={"FLAW": flaw},
                      servers=[{"name": "a", "run": ledger("serve"), "ready": {"port": "a"}}], horizon="10s", **keys)
    shutil.copy(Path(__file__).with_name("ledger.py"), project.folder)
    with project.start("soak", "--jobs", "1", "--event", "it") as search:
        said = ""
        for line in search.stderr:
            said += line
            if line.startswith("trial "):
                search.terminate()
    trials = [trial for trial in project.trials() if trial["event"] == "it"]
    assert trials, said
    return trials[0]


class Verify(unittest.TestCase):
    def test_a_replica_may_lag_and_may_take_long_to_catch_up(self):
        for flaw in "", "slow":
            trial = first_trial(flaw, verify=ledger("verify"))
            self.assertEqual(trial["outcome"], "recovered", trial)

    def test_a_loss_stays(self):
        trial = first_trial("forgets", verify=ledger("verify"))
        self.assertEqual(trial["outcome"], "does not come back", trial)
        self.assertRegex(trial["note"], r"^`verify` ended with exit 1: \d+ writes are missing\n")

    def test_what_was_not_checked_is_no_loss(self):
        for script, cause in [("echo Could not connect to a; echo error: k is lost; exit 1", "Could not connect to a"),
                              ("echo error: no quorum; exit 75", "no quorum"), ("kill -KILL $$", "signal 9")]:
            trial = first_trial(verify=["sh", "-c", script])
            self.assertTrue(trial["void"], trial)
            self.assertRegex(trial["note"], "`verify` could not check the data: .*" + cause)


class StoppedLoads(unittest.TestCase):
    def test_clients_that_die_or_hang_are_no_outage(self):
        for flaw in "all die", "half die", "hang":
            trial = first_trial(flaw)
            self.assertTrue(trial.get("void"), trial)
            self.assertIn("the load stopped offering requests", trial["note"])

    def test_a_load_that_waits_for_a_silent_server_shows_the_outage(self):
        self.assertEqual(first_trial("mute")["outcome"], "stayed")


unittest.main()

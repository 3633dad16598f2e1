"""A fault reaches every way in which a program uses its disk or calls a peer, or its trial does not count."""
import shutil
import unittest
from pathlib import Path

from project import HOME, Project

WAYS = shutil.copy(Path(__file__).with_name("ways.py"), HOME)
STALL, ISOLATE = {"stall_disk": "a"}, {"isolate": "b"}
DELAY = {"slow": "b", "delay": "3s"}


def attempt(event, ways):
    """The first trial, and the ways that it held up."""
    def server(name):
        run = ["/usr/bin/python3", "-S", WAYS, name, "{dir}", f"{{port:{name}}}", "{port:a}", *ways]
        return {"name": name, "run": run, "ready": {"port": name}}

    load = ["sh", "-c", "while sleep 0.5; do echo alive: 100; done"]
    project = Project("auto", {**event, "length": "4s"}, servers=[server("a"), {**server("b"), "after": "a"}], run=load)
    project.csnake("soak", "--jobs", "1", code=None)
    return project.trials()[0], {way for _, way in project.noted("held")}


class Ways(unittest.TestCase):
    def assert_reached(self, event, *ways):
        trial, held = attempt(event, ways)
        self.assertEqual((trial["outcome"], held), ("recovered", set(ways)), trial.get("note"))

    def assert_named(self, event, way, beside, why):
        trial, _ = attempt(event, [way, beside])
        self.assertNotEqual(trial["outcome"], "recovered")
        self.assertIn(why, trial["note"])

    def test_a_stall_holds_every_call_that_changes_a_file(self):
        self.assert_reached(STALL, "fflush", "putc", "dprintf", "raw_call", "splice", "stderr", "rename", "create",
                            "fallocate", "synced_mapping")

    def test_a_stall_holds_asynchronous_writes(self):
        self.assert_reached(STALL, "io_submit", "pwrite")

    def test_a_stall_names_a_mapping_that_is_never_synced(self):
        self.assert_named(STALL, "mapping", "pwrite", "the file mapping of a changed")

    def test_a_partition_drops_every_datagram(self):
        self.assert_reached(ISOLATE, "ttl", "new_socket", "sendmmsg", "connected")

    def test_a_partition_names_what_it_cannot_reach(self):
        self.assert_named(ISOLATE, "unix", "sendto", "Unix socket")
        self.assert_named(ISOLATE, "multicast", "sendto", "multicast")

    def test_a_delay_holds_datagrams_or_names_them(self):
        self.assert_reached(DELAY, "ttl", "new_socket", "sendmmsg")
        self.assert_named(DELAY, "connected", "sendto", "connected UDP socket")


unittest.main()

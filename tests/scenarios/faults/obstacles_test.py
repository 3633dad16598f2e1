"""What CSnake says when the machine is in the way: the kernel refuses the relay, or a folder is full."""
import shutil
import unittest
from pathlib import Path

from project import HOME, Project, peer

REFUSED = "the kernel refuses its seccomp filter"
SANDBOX = ["/usr/bin/python3", "-S", shutil.copy(Path(__file__).with_name("no_seccomp.py"), HOME)]
GATE = ["gate", "--budget", "2m"]
for wrapper in "csnake-cc", "csnake-c++":  # `doctor` only looks whether they are there.
    (HOME / "bin" / wrapper).touch(0o755)


def alone(name):
    return peer(name)[:-2]


def small(event, clock="simulated", server=alone("a"), **keys):
    servers = [{"name": "a", "run": server, "ready": {"port": "a"}}]
    return Project(clock, event, servers=servers, run=alone("load"), **keys)


def sandboxed(event, **keys):
    project = small(event, **keys)
    project.launcher = SANDBOX
    return project


class RefusedRelay(unittest.TestCase):
    def assert_table_tells(self, project, what):
        project.launcher = []  # The table tells of the machine that made the trials.
        table = project.csnake("status", code=None)
        self.assertRegex(table, f"not tried .*{what}.*{REFUSED}")
        self.assertNotRegex(table, f"{what}.*has not got that far")

    def test_a_named_event_is_a_gap(self):
        project = sandboxed({"isolate": "a", "length": "2s"}, auto_events=["restart"])
        self.assertIn(REFUSED, project.csnake("doctor", code=3))
        self.assertRegex(project.csnake(*GATE, code=3), f"INCONCLUSIVE.*{REFUSED}")
        self.assert_table_tells(project, "event it")

    def test_a_named_stress_is_a_gap(self):
        project = sandboxed({"restart": "a"}, conditions=["bandwidth"])
        self.assertRegex(project.csnake("doctor"), f"(?s)not covered: slow links.*{REFUSED}.*lines marked WARN")
        self.assertRegex(project.csnake(*GATE, code=3), f"INCONCLUSIVE.*{REFUSED}")
        self.assert_table_tells(project, "slow links")

    def test_the_default_gate_needs_its_partition(self):
        project = sandboxed({"restart": "a"}, auto_events=None, conditions=["rate"])
        self.assertRegex(project.csnake(*GATE, code=3), f"INCONCLUSIVE.*{REFUSED}.*`auto_events` without isolate")
        self.assert_table_tells(project, "isolate")

    def test_a_gate_without_network_faults_passes(self):
        project = sandboxed({"restart": "a"}, auto_events=["crash"], conditions=["rate"])
        self.assertIn("PASSED", project.csnake(*GATE))

    def test_the_machine_of_the_reader_does_not_count(self):
        project = small({"isolate": "a", "length": "2s"})
        project.csnake("soak")
        project.launcher = SANDBOX
        self.assertNotIn(REFUSED, project.csnake("status", code=None))


class FullFolder(unittest.TestCase):
    def test_doctor_fails_when_only_the_try_in_simulated_time_fills_it(self):
        fill = "mkdir filled && head -c 2000000 /dev/zero >{dir}/big"
        # The folder fills during the start, or later.
        for fills_once in f'{fill} && sleep 20; exec "$@"', f'(sleep 2; {fill}) & exec "$@"':
            with self.subTest(fills_once):
                project = small({}, "auto", ["sh", "-c", fills_once, "sh", *alone("a")], dir_limit="1MiB", events=None)
                self.assertRegex(project.csnake("doctor", code=3), "BAD +soak peers.*dir_limit")


unittest.main()

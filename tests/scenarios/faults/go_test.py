"""go_test.py: Go servers share the simulated clock with other programs, however they are linked and started."""
import os
import subprocess
import unittest
from pathlib import Path

from project import HOME, Project

STATIC, CGO = str(HOME / "bin/static"), str(HOME / "bin/cgo")
for program, cgo in (STATIC, "0"), (CGO, "1"):
    subprocess.run(["go", "build", "-o", program, Path(__file__).with_name("ticker.go")], check=True,
                   env={**os.environ, "CGO_ENABLED": cgo})
CALLS = """
import socket, sys, time
while True:
    with socket.create_connection(("127.0.0.1", sys.argv[1])) as link:
        link.send(b"x"), link.recv(1)
    print("alive: 100", flush=True)
    print(0, "load ticks 0", int(time.time()), file=open("journal", "a"))
    time.sleep(1)
"""
SPAWNS = "import os, sys; os.waitpid(os.posix_spawn(sys.argv[1], sys.argv[1:], os.environ), 0)"


class Go(unittest.TestCase):
    def make(self, words, event, clock="simulated", peer=(), others=()):
        servers = [{"name": "a", "run": [*words, "{port:a}", *peer], "ready": {"log": "ready"}}, *others]
        self.project = Project(clock, event, servers=servers, run=["/usr/bin/python3", "-c", CALLS, "{port:a}"])
        self.project.csnake("soak", "--jobs", "1")
        self.trial = self.project.trials()[0]
        self.assertEqual(self.trial["outcome"], "recovered", self.trial)

    def test_ticks_follow_the_clock_of_the_system(self):
        for words in [STATIC], [CGO], ["sh", "-c", '"$@"; :', "", STATIC], ["/usr/bin/python3", "-c", SPAWNS, STATIC]:
            with self.subTest(words):
                self.make(words, {"pause": "a", "length": "200s"})
                ticks = self.project.noted("ticks")
                gaps = sorted(float(gap) for who, gap, _ in ticks if who == "go")
                self.assertAlmostEqual(gaps[-1], 200.5, delta=0.7)
                self.assertAlmostEqual(gaps[-2], 1, delta=0.03)
                last = {who: int(wall) for who, _, wall in ticks}
                self.assertAlmostEqual(last["go"], last["load"], delta=2)
                self.assertLess(self.trial["real_ms"], self.trial["simulated_ms"] / 2)

    def test_the_wall_clock_jumps_on_both_clocks(self):
        for clock, program in ("simulated", STATIC), ("real", STATIC), ("real", CGO):
            with self.subTest((clock, program)):
                self.make([program], {"clock_jump": "a", "length": "3s"}, clock)
                self.assertEqual(self.project.noted("jumps"), [("go", "3600"), ("go", "-3600")])

    def test_its_own_resolver_finds_the_new_address(self):
        other = {"name": "b", "run": [CGO, "{port:b}"], "ready": {"log": "ready"}}
        self.make([STATIC], {"new_address": "b", "length": "3s", "then": {"pause": "a", "when": "recovering",
                                                                          "after": "3s"}},
                  peer=["{host:b}:{port:b}"], others=[other])
        self.assertEqual(len({address.split(":")[0] for _, address in self.project.noted("connects")}), 2)

    def test_a_static_program_that_misses_its_clock_keeps_real_time(self):
        self.make(["env", "-u", "CSNAKE_SIMULATED", STATIC],
                  {"pause": "a", "length": "1s"}, "auto")
        self.assertEqual(self.trial["clock"], "real")


if __name__ == "__main__":
    unittest.main()

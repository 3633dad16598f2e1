"""The check of acknowledged writes in examples/csnake_load.py, with a folder of files as the database."""
import os
import random
import runpy
import subprocess
import sys
import tempfile
import time
import tracemalloc
import unittest
from pathlib import Path

EXAMPLES = Path(__file__).resolve().parents[2] / "examples"
LIBRARY = runpy.run_path(str(EXAMPLES / "csnake_load.py"))
LOAD = """
import csnake_load, os, pathlib
load = csnake_load.Load()
exec(os.environ.get("PREPARE", ""))
def request(port, n):
    assert n != 7, "this write is never acknowledged"
    if n == 9:
        return "this request only reads"
    # A write is atomic, because the test kills this process at any moment, and an empty file would be a true loss.
    pathlib.Path(f"part-{n}").write_text(load.value(n))
    os.replace(f"part-{n}", load.key(n))
async def read(port, key):
    assert port != 2, "this member is gone"
    if eval(os.environ.get("LACKS", "False")):
        return None
    return pathlib.Path(key).read_bytes() if pathlib.Path(key).exists() else None
async def read_many(port, keys):
    values = [await read(port, key) for key in keys]
    return values if os.environ["BATCHES"] == "whole" else [value for value in values if value]
load.main(int, request, read=read, read_many=read_many if "BATCHES" in os.environ else None,
          is_leader=lambda port: port == 3)
"""


class Writes(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def start(self, *flags, **variables):
        return subprocess.Popen([sys.executable, "-B", "-c", LOAD, *flags, "a=1", "b=2", "c=3"], cwd=self.folder,
                                env={**os.environ, "PYTHONPATH": EXAMPLES, "CSNAKE_WRITES": "journal", **variables},
                                text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def write(self, *flags):
        with self.start("--rate=30", "--timeout=1000", *flags) as load:
            next(line for line in load.stdout if line.startswith("answered/s") and int(line.split()[1]) > 20)
            load.kill()

    def verify(self, code, *flags, fault_in_s=None, **variables):
        fault_ns = 0 if fault_in_s is None else time.monotonic_ns() + fault_in_s * 10**9
        check = self.start("--verify", "--timeout=0.3", *flags, CSNAKE_TRIGGER_NS=str(fault_ns), **variables)
        said = check.communicate()[0]
        self.assertEqual(check.returncode, code, said)
        return said

    def test_a_loss_is_named_although_the_load_has_restarted(self):
        self.assertIn("no acknowledged write", self.verify(os.EX_TEMPFAIL))
        self.write()
        self.verify(0)
        (self.folder / "load1-3").unlink()
        self.write()
        self.assertRegex(self.verify(1, fault_in_s=0), r"error: 1 of \d+ .* load1-3 \([\d.]+ s before the fault\)")

    def test_only_recent_writes_may_be_lost_and_only_after_a_fault(self):
        self.start("--prepare", "--fill=5").communicate()
        self.write()
        (self.folder / "load1-3").unlink()
        self.verify(1, "--may-lose=1000")
        self.verify(1, "--may-lose=1000", fault_in_s=2000)
        self.assertIn("note: 1 of ", self.verify(0, "--may-lose=1000", fault_in_s=0))
        self.assertNotIn("note", self.verify(0, "--may-lose=1000", fault_in_s=2000))
        (self.folder / "fill1-4").write_text("damaged")
        self.assertIn("fill1-4", self.verify(1, "--may-lose=1000", fault_in_s=0))

    def test_batches_name_the_same_loss_and_must_be_complete(self):
        self.start("--prepare", "--fill=7").communicate()
        self.write("--rate=2000", "--size=20")
        (self.folder / "load1-3").unlink()
        check = "--verify", "--timeout=0.5"
        self.assertRegex(self.start(*check, BATCHES="whole").communicate()[0], r"error: 1 of \d+ .* load1-3 ")
        self.assertIn("None for a missing key", self.start(*check, BATCHES="short").communicate()[0])

    def test_writes_that_were_overwritten_are_named_as_unchecked(self):
        self.write("--keys=5")
        first_s = min(write.acknowledged for write in LIBRARY["Journal"](self.folder / "journal").writes())
        said = self.start("--verify", CSNAKE_TRIGGER_NS=str(int(first_s * 1e9) + 10**3)).communicate()[0]
        self.assertIn("note: the writes just before the fault were not checked", said)

    def forge(self, keys):
        """Writes of the last seconds, one after the other."""
        (self.folder / "journal").mkdir()
        with open(self.folder / "journal/load1.writes", "w") as journal:
            for number in range(keys):
                (self.folder / f"k{number}").write_text(f"k{number} {number} x")
                at = time.monotonic() - keys + number
                print(f"k{number}", number, at, at + 0.1, 0, file=journal)

    def test_a_member_may_lag_but_must_have_every_key(self):
        self.forge(6)
        self.verify(0, "--timeout=0.05", PREPARE="looks = iter(range(4))", LACKS="key == 'k5' and next(looks, 9) < 9")
        for key in "k0", "k1", "k2":
            self.assertIn("1 of 6", self.verify(1, "--timeout=0.05", LACKS=f"(port, key) == (1, '{key}')"))
        self.verify(1, "--timeout=0.05", PREPARE="csnake_load.PATIENCE = 1.3", LACKS="key == 'k5'")

    def test_silence_is_no_loss_but_a_key_that_is_refused_is_damage(self):
        self.forge(3)
        brief = "csnake_load.PATIENCE = 0"
        self.verify(os.EX_TEMPFAIL, PREPARE=brief, LACKS="key == 'k1' and exec('raise ConnectionRefusedError')")
        self.verify(os.EX_TEMPFAIL, PREPARE=brief, LACKS="1 / 0")
        self.assertIn("served k1", self.verify(1, PREPARE=brief, LACKS="key == 'k1' and 1 / 0"))

    def test_memory_follows_the_keys(self):
        (self.folder / "load1.writes").write_text("".join(f"k{n % 10} {n} {n} {n} 0\n" for n in range(20_000)))
        journal = LIBRARY["Journal"](self.folder)
        tracemalloc.start()
        last, _ = journal.last_writes(0)
        missing = journal.missing(last, [write.number - 10 for write in last])
        peak = tracemalloc.get_traced_memory()[1]
        tracemalloc.stop()
        self.assertEqual(len(missing), 10)
        self.assertLess(peak, 200_000)

    def test_some_writes_of_each_second_outlast_a_trial_at_any_rate(self):
        prepare = ("last = {load.key(n): n for n in range(300 * 899)}\n"
                   "print(len(last) < 31_000, len({n // 300 for n in last.values()})); exit()")
        self.assertEqual(self.start("--rate=300", PREPARE=prepare).communicate()[0], "True 899\n")

    def test_the_follower_is_one_member(self):
        self.assertEqual(self.start("--follower").communicate()[0], "b\n")

    def test_a_correct_register_never_fails_and_a_stale_register_does(self):
        journal = LIBRARY["Journal"](self.folder)

        def is_kept(history, value):
            journal.writes = lambda: history
            return not journal.missing(history[-1:], [LIBRARY["number_in"](value, "k")])

        for seed in range(2000):
            dice = random.Random(seed)
            history, effects = [], []
            for number in range(dice.randint(1, 6)):
                failures = dice.choice([0, 0, 1])
                effects += [(number + dice.uniform(0, 20), number)] * failures * dice.randint(0, 1)
                if number == 0 or dice.random() < 0.8:
                    end = number + dice.uniform(0, 3)
                    effects.append((dice.uniform(number, end), number))
                    history.append(LIBRARY["Write"]("k", number, number, end, failures))
            self.assertTrue(is_kept(history, f"k {max(effects)[1]} x"), seed)
            for wrong in None, "", "k", f"other {history[-1].number} x":
                self.assertFalse(is_kept(history, wrong), seed)
            if history[0].retries == 0 and history[-1].number > 3:
                self.assertFalse(is_kept(history, "k 0 x"), seed)


unittest.main()

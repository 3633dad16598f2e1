"""A program that restricts itself behaves as without hooks, and what cannot be recorded is counted."""
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
BIN = Path(os.environ["CSNAKE_BIN"])
# The ways of program.c, each with the kind of data that it loses.
SECCOMP = {"strict": "", "strict_by_syscall": "", "filter": "", "filter_threads": "", "libseccomp": "",
           "filter_fork": "not_recorded", "filter_fork_files": "", "filter_exec": "",
           "filter_exec_read_only": "not_recorded", "limits_fork": "not_recorded"}
ROOT_ONLY = {"user": "", "user_fork": "", "user_exec": "", "user_close": "", "chroot_fork": "not_recorded",
             "chroot_close": ""}
WAYS = SECCOMP | (ROOT_ONLY if os.geteuid() == 0 else {})


class Restricted(unittest.TestCase):
    work: Path
    sites: dict[tuple[str, str], str]

    @classmethod
    def setUpClass(cls) -> None:
        cls.work = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.work.chmod(0o755)
        for folder in "empty", "jail":
            (cls.work / folder).mkdir()
        shutil.copy(HERE / "program.c", cls.work)
        cls.configure([])
        for compiler, name in ("clang-22", "plain"), (BIN / "csnake-cc", "hooked"):
            cls.call(compiler, "-O1", "-DLIBSECCOMP", "program.c", "-o", name, "-lseccomp", check=True)
        listed = cls.call(BIN / "csnake", "sites", "list", "hooked", "--json", check=True).stdout.splitlines()
        cls.sites = {(site["function"], site["kind"]): site["id"] for site in map(json.loads, listed) if "id" in site}

    @classmethod
    def configure(cls, commands: list[list[str]], **keys: Any) -> None:
        tests = [{"adapter": "command", "name": command[1], "run": command} | keys for command in commands]
        config = {"version": 1, "project": {"name": "restricted", "include": ["program.c"]}, "tests": tests}
        (cls.work / "csnake.yml").write_text(json.dumps(config))

    @classmethod
    def call(cls, *command: Any, check: bool = False, **variables: str) -> subprocess.CompletedProcess[str]:
        done = subprocess.run(command, cwd=cls.work, env=os.environ | variables, capture_output=True, text=True,
                              timeout=200, check=False)
        assert not check or done.returncode == 0, done
        return done

    def seen(self, *command: str, **variables: str) -> tuple[int, str, str]:
        done = self.call(*command, **variables)
        return done.returncode, done.stdout, done.stderr

    def spool(self) -> str:
        return tempfile.mkdtemp(dir=self.work)

    def assert_as_plain(self, program: str, way: str, **variables: str) -> None:
        plain = self.seen("./plain", way)
        self.assertEqual(plain[0], 0, plain)
        delay = self.sites["Say", "delay"] + ":0:1:1:1000000:5000000"
        for more in {}, {"CSNAKE_SPOOL": self.spool()}, {"CSNAKE_SPOOL": self.spool(), "CSNAKE_FAULT": delay}:
            with self.subTest(way=way, variables=list(more)):
                self.assertEqual(self.seen(program, way, **variables, **more), plain)

    def profile(self, commands: list[list[str]], **keys: Any) -> dict[str, Any]:
        self.configure(commands, **keys)
        self.call(BIN / "csnake", "profile", "--fresh", "--repeat", "1", check=True)
        lines = self.call(BIN / "csnake", "runs", "--json", check=True).stdout.splitlines()
        return {run["test"]: run for run in map(json.loads, lines)}

    def test_it_prints_and_ends_as_without_hooks(self) -> None:
        for way in WAYS:
            self.assert_as_plain("./hooked", way)

    def test_so_does_a_static_program(self) -> None:
        self.call(BIN / "csnake-cc", "-O1", "-static", "program.c", "-o", "jail/program", check=True)
        for way in "strict", "strict_by_syscall", "filter_fork", "filter_exec":
            self.assert_as_plain("jail/program", way)
        if os.geteuid() == 0:
            self.assert_as_plain("./hooked", "chroot_exec")

    def test_its_data_stay_in_one_segment(self) -> None:
        """With two, valgrind reads none of its symbols."""
        self.assertEqual(len(re.findall(r"LOAD .* RW ", self.call("llvm-readelf-22", "-lW", "hooked").stdout)), 1)

    def test_a_fault_is_made_inside_the_sandbox(self) -> None:
        for way in "strict", "filter":
            self.assertEqual(self.seen("./hooked", way, CSNAKE_SPOOL=self.spool(),
                                       CSNAKE_FAULT=self.sites["Store", "error_return"] + ":0:2:1:0:0"),
                             (0, f"{way}: 430 refused, errno 0\n", ""))

    def test_its_tests_pass_and_what_they_lose_is_counted(self) -> None:
        runs = self.profile([["./hooked", way] for way in WAYS])
        for way, loss in WAYS.items():
            with self.subTest(way=way):
                self.assertEqual(runs[way]["outcome"], "passed")
                if way != "filter_threads":  # They lose what they count in the instant in which the filter comes.
                    self.assertEqual(list(runs[way].get("lost", {})), [loss] if loss else [])
        self.assertEqual(runs["filter_fork"]["lost"], {"not_recorded": 2})

    def test_children_record_where_they_may(self) -> None:
        (self.work / "count").write_text('#!/bin/sh\n./hooked $1 && test $(ls $CSNAKE_SPOOL/*.spool | wc -l) = $2\n')
        (self.work / "count").chmod(0o755)
        spools = {"filter_fork_files": "3", "filter_exec": "2", "user_fork": "3", "user_exec": "2"}
        commands = [["./count", way, count] for way, count in spools.items() if way in WAYS]
        self.assertEqual([run["outcome"] for run in self.profile(commands).values()], ["passed"] * len(commands))

    def test_under_an_unknown_filter_it_records_nothing_unless_told_to(self) -> None:
        commands = [["./plain", "filter_exec", "./hooked"], ["./hooked", "free"]]
        self.assertEqual(self.seen(*commands[0]), self.seen(*commands[1]))
        run = self.profile(commands)["filter_exec"]
        self.assertEqual((run["outcome"], run["lost"]), ("passed", {"not_recorded": 1}))
        self.assertEqual(self.profile(commands, env={"CSNAKE_SANDBOX": "trust"})["filter_exec"]["outcome"], "crashed")

    def test_it_records_with_pages_of_64_kib(self) -> None:
        self.call("clang-22", "-shared", "-fPIC", HERE / "large_pages.c", "-o", "pages.so", check=True)
        self.call("clang-22", "-DCSNAKE_LARGE_PAGES", "-fPIC", "-c",
                  HERE.parents[2] / "instrument/hooks/page.c", check=True)
        self.call(BIN / "csnake-cc", "-O1", "program.c", "page.o", "-o", "aligned", check=True)
        commands = [["./aligned", way] for way in ("free", "strict", "filter_fork_files")]
        plans = []
        for variables in {}, {"LD_PRELOAD": str(self.work / "pages.so")}:
            runs = self.profile(commands, env=variables).values()
            self.assertEqual([(run["outcome"], run["lost"]) for run in runs], [("passed", {})] * len(commands))
            plan = self.call(BIN / "csnake", "plan", "--kind", "library_error", check=True).stdout
            plans.append(sorted(re.findall(r"program\.c:\d+", plan)))
        self.assertNotEqual(plans[0], [])
        self.assertEqual(plans[0], plans[1])


if __name__ == "__main__":
    unittest.main()

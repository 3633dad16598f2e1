"""The gate and its reports from the outside: exit codes, streams, and what every format says."""
import json
import re
import shutil
import unittest
import xml.etree.ElementTree as xml

from support import FAIL_ON_PLAUSIBLE, mailer, run, scratch

KINDS = ("html", "sarif", "junit", "gitlab", "github", "md", "json")
TO_GATE = [word for kind in KINDS for word in ("--report", f"{kind}=out.{kind}")]
TO_REPORT = [f"--{kind}=out.{kind}" for kind in KINDS]
DEAD_SOAK = 'soaks:\n  - {name: writers, run: [sh, -c, "echo; echo ::error::port in use; exit 1"], warmup: 100ms}\n'


class VerdictTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.made = mailer(scratch(cls.addClassCleanup) / "mailer")
        run(cls.made, "csnake", "build", "--", "make")
        run(cls.made, "csnake", "run", "--strikes", "off")

    def setUp(self):
        self.top = scratch(self.addCleanup)
        self.project = shutil.copytree(self.made, self.top / "services" / "mailer")

    def csnake(self, *words, **options):
        return run(self.project, "csnake", *words, **options)

    def configure(self, text):
        (self.project / "csnake.yml").write_text((self.made / "csnake.yml").read_text() + text)

    def know_findings(self, text=""):
        """Without a soak, a gate can pass only if it judges the findings of the tests."""
        self.configure(text + FAIL_ON_PLAUSIBLE)
        self.csnake("baseline", "init")

    def read(self, kind):
        return (self.project / f"out.{kind}").read_text()

    def junit(self):
        suites = xml.fromstring(self.read("junit"))
        return int(suites.get("failures")), int(suites.get("errors"))

    def assert_all_inconclusive(self, cause):
        for kind in KINDS:
            self.assertIn(cause, self.read(kind), kind)
            self.assertNotIn("metastable failure was found", self.read(kind), kind)
        self.assertGreater(self.junit()[1], 0)
        self.assertFalse(json.loads(self.read("sarif"))["runs"][0]["invocations"][0]["executionSuccessful"])
        self.assertIn("csnake-inconclusive", [issue["check_name"] for issue in json.loads(self.read("gitlab"))])
        self.assertEqual(json.loads(self.read("json"))["verdict"], "inconclusive")
        self.assertRegex(self.read("github"), r"(?m)^::error ")
        self.assertIn("INCONCLUSIVE", self.read("md"))
        self.assertIn("INCONCLUSIVE", self.read("html"))
        for kind in KINDS:
            (self.project / f"out.{kind}").unlink()

    def test_a_gate_that_could_not_have_failed_is_inconclusive(self):
        self.csnake("gate", *TO_GATE, code=3)
        self.assert_all_inconclusive("could not have failed")

    def test_a_pass_says_what_it_rests_on(self):
        self.know_findings()
        self.assertRegex(self.csnake("gate").stdout, r"PASSED.*1 test, [1-9] injected faults? and 0 soak trials\n$")
        basis = json.loads(self.csnake("gate", "--json").stdout)["basis"]
        self.assertEqual((basis["tests"], basis["experiments_left"], basis["soaks"]), (1, 0, []))

    def test_a_soak_without_a_trial_is_inconclusive_in_every_report(self):
        self.configure('soaks:\n  - {name: idle, run: [build-csnake/mailer, "{n}"], vary: {n: ["1", "2"]}}\n')
        self.assertIn("soak idle, n 2 has no trial", self.csnake("gate", *TO_GATE, code=3).stdout)
        self.assert_all_inconclusive("soak idle, n 2 has no trial")
        self.csnake("report", *TO_REPORT)
        self.assert_all_inconclusive("soak idle, n 2 has no trial")

    def test_a_soak_that_dies_is_remembered_and_hides_no_failure(self):
        self.configure(DEAD_SOAK)
        done = self.csnake("gate", "--budget", "1m", code=3)
        self.assertRegex(done.stdout, r"INCONCLUSIVE: soak writers did not run.*\n$")
        self.assertNotRegex(done.stdout + "\n" + done.stderr, r"(?m)^\s*::")
        self.csnake("gate", *TO_GATE, code=3)
        self.assert_all_inconclusive("port in use")
        self.configure(DEAD_SOAK + FAIL_ON_PLAUSIBLE)
        self.csnake("gate", "--budget", "1m", *TO_GATE, code=1)
        self.assertEqual(self.junit(), (1, 1))

    def test_a_gate_that_ends_early_leaves_no_green_report(self):
        self.know_findings()
        self.csnake("gate", *TO_GATE)
        self.assertEqual(self.junit(), (0, 0))
        self.configure("nonsense: 1\n")
        self.assertEqual(json.loads(self.csnake("gate", "--json", *TO_GATE, code=2).stdout)["verdict"], "inconclusive")
        self.assert_all_inconclusive("nonsense")
        self.configure("")
        self.csnake("gate", "--report", "pdf=out.pdf", *TO_GATE, code=2)
        self.assert_all_inconclusive("pdf")
        shutil.rmtree(self.project / ".csnake")
        self.csnake("gate", *TO_GATE, code=5)
        self.assert_all_inconclusive("nothing was tried")
        self.csnake("report", *TO_REPORT, code=5)
        self.assert_all_inconclusive("nothing was tried")

    def test_a_gate_that_is_killed_leaves_no_green_report(self):
        self.know_findings()
        self.csnake("gate", *TO_GATE)
        self.configure('soaks:\n  - {name: slow, run: [build-csnake/mailer, idle], warmup: 1m}\n')
        run(self.project, "timeout", "--foreground", "-s", "KILL", "2", "csnake", "gate", "--budget", "5m", *TO_GATE,
            code=137)
        self.assert_all_inconclusive("did not come to its end")

    def test_report_says_what_the_gate_says(self):
        self.configure(FAIL_ON_PLAUSIBLE)
        self.csnake("report", *TO_REPORT)
        self.assertEqual(self.junit(), (1, 0))
        finding = json.loads(self.read("json"))["clusters"][0]["id"]
        self.csnake("triage", "set", finding, "accepted", "--reason", "it`s known <img src=x>")
        self.csnake("gate", *TO_GATE)
        of_gate = {kind: self.read(kind) for kind in KINDS}
        self.csnake("report", *TO_REPORT)
        self.assertEqual({kind: self.read(kind) for kind in KINDS}, of_gate)
        self.assertEqual((self.junit(), self.read("github"), json.loads(self.read("gitlab"))), ((0, 0), "", []))
        self.assertIn(r"it\`s known \<img", self.read("md"))

    def test_a_report_about_another_build_is_inconclusive(self):
        run(self.project, "csnake-c++", "-O0", "src/mailer.cc", "-o", "build-csnake/mailer")
        self.csnake("gate", code=2)
        self.csnake("report", *TO_REPORT)
        self.assertEqual(len(json.loads(self.read("json"))["clusters"]), 1)
        self.assert_all_inconclusive("mailer")

    def test_a_change_that_concerns_no_injectable_fault_still_gets_a_verdict(self):
        self.know_findings()
        source = self.project / "src" / "mailer.cc"
        run(self.project, "sh", "-ec", "git init -q; git add src csnake.yml; git commit -q -m mailer")
        source.write_text(source.read_text().replace("usleep(2000)", "usleep(3000)"))  # The test never gets there.
        self.csnake("build", "--", "make")
        done = self.csnake("gate", "--json", "--changed-since", "HEAD", "--budget", "1m")
        self.assertIn("which concerns 1 faults", done.stderr)
        self.assertGreater(json.loads(done.stdout)["basis"]["faults"], 0)

    def test_paths_start_at_the_top_of_the_repository_and_json_is_alone_on_stdout(self):
        run(self.top, "git", "init", "-q")
        done = self.csnake("gate", "--json", *TO_GATE, env={"GITHUB_ACTIONS": "true"}, code=3)
        self.assertEqual(json.loads(done.stdout)["verdict"], "inconclusive")
        result = json.loads(self.read("sarif"))["runs"][0]["results"][0]
        paths = {result["locations"][0]["physicalLocation"]["artifactLocation"]["uri"],
                 json.loads(self.read("gitlab"))[0]["location"]["path"],
                 re.search(r"(?m)^::warning file=([^,]*)", done.stderr)[1]}
        self.assertEqual(paths, {"services/mailer/src/mailer.cc"})
        json.loads(self.csnake("gate", "--report", "sarif=-", env={"GITHUB_ACTIONS": "true"}, code=3).stdout)
        json.loads(self.csnake("report", "--sarif=-", "--md=out.md").stdout)
        self.csnake("gate", "--json", "--report", "sarif=-", code=2)

    def test_no_name_becomes_a_command_in_the_log(self):
        self.know_findings(
            '  - {adapter: command, name: "red\\n::error::a\\r  ::warning::b ##[error]c", run: ["false"]}\n')
        for words in (["run"], ["gate"], ["runs"], ["status"], ["profile"]):
            done = self.csnake(*words)
            self.assertNotRegex(done.stdout + "\n" + done.stderr, r"(?m)^\s*::|##\[", words)
        left_out = json.loads(self.csnake("gate", "--json").stdout)["basis"]["tests_left_out"]
        self.assertEqual(left_out[0]["test"], "red\n::error::a\r  ::warning::b ##[error]c")


if __name__ == "__main__":
    unittest.main()

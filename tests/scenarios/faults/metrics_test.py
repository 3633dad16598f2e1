"""metrics_test.py CLOCK [TEST...]: health and signals from Prometheus metrics, and from k6."""
import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from project import Project

CLOCK = sys.argv.pop(1)
PAGES = ["{each:m:http://localhost:{port}/metrics}"]
HEALTH = {"prometheus": PAGES, "metric": 'done{result="ok"}'}
LAG = [{"name": "lag", "prometheus": PAGES, "metric": "lag", "at_most": 2}]


def project_with(event, **keys):
    servers = [{"name": "m", "count": 3, "run": ["/usr/bin/python3", "-S", "exporter.py", "{dir}", "{port}"],
                "ready": {"port": "{port}"}}]
    project = Project(CLOCK, event, **{"servers": servers, "run": ["sleep", "infinity"], "health": HEALTH,
                                       "horizon": "20s", **keys})
    shutil.copy(Path(__file__).with_name("exporter.py"), project.folder)
    return project


class Prometheus(unittest.TestCase):
    def test_rates_survive_a_restart_a_pause_and_a_kill(self):
        for event, combine, health in [({"restart": "m1"}, "sum", 300), ({"pause": "m1", "length": "9s"}, "sum", 300),
                                       ({"kill": "m1"}, "worst", 100)]:
            project = project_with(event, health={**HEALTH, "combine": combine}, signals=LAG)
            project.csnake("soak", "--jobs", "1")
            [trial] = project.trials()
            self.assertEqual((trial["outcome"], trial["clock"]), ("recovered", CLOCK), trial)
            self.assertAlmostEqual(trial["health"]["after"], health, delta=health / 10)

    def test_what_cannot_be_read_is_told_with_its_line(self):
        for keys, said in [
                ({"health": {**HEALTH, "prometheus": "http://127.0.0.1:{port:closed}/metrics"}}, "Connection refused"),
                ({"signals": [{**LAG[0], "prometheus": "http://127.0.0.1:{port:m1}/other"}]}, "HTTP status 404"),
                ({"health": {**HEALTH, "metric": 'done{result="okay"}'}}, 'has no done{result="okay"}, but it has')]:
            told = project_with({"restart": "m1"}, env={"X": "{port:closed}"}, **keys).csnake("soak", code=3)
            self.assertIn("csnake.yml:1: prometheus: ", told)
            self.assertIn(said, told)

    def test_redirects_are_followed(self):
        project = project_with({"restart": "m1"}, health={**HEALTH, "prometheus": "http://127.0.0.1:{port:m2}/old"})
        project.csnake("soak", "--jobs", "1")
        self.assertAlmostEqual(project.trials()[0]["health"]["after"], 100, delta=10)
        for path, said in ("loop", "too many redirects"), ("tls", "a redirect to https://127.0.0.1:"):
            health = {**HEALTH, "prometheus": "http://127.0.0.1:{port:m1}/" + path}
            self.assertIn(said, project_with({"restart": "m1"}, health=health).csnake("soak", code=3))

    def test_a_total_that_passes_for_a_gauge_is_refused(self):
        project = project_with({"pause": "m1", "length": "30s"}, health={**HEALTH, "type": "gauge"}, warmup="4s")
        self.assertIn("add type: counter", project.csnake("gate", "--budget", "10m", code=2))


class Gates(unittest.TestCase):
    def test_one_broken_member_fails_the_gate(self):
        for keys in {}, {"health": {**HEALTH, "metric": 'done{result!="ok"}'}, "signals": LAG}:
            project = project_with({"restart": "m2"}, env={"BROKEN": "1"}, **keys)
            project.csnake("gate", "--budget", "10m", code=1)

    def test_a_bundle_reads_the_metrics(self):
        # The health must fall too, because a signal alone gives a permanent failure, which has no bundle.
        project = project_with({"restart": "m2"}, env={"BROKEN": "1"}, signals=LAG)
        project.csnake("gate", "--budget", "10m", code=1)
        project.csnake("repro", "c-", "--bundle", "out")
        said = subprocess.check_output(project.folder / "out/repro.sh", text=True,
                                       env=os.environ | {"WATCH": "5", "TMPDIR": str(project.folder)})
        self.assertRegex(said, "(?s)lag 1.*the trigger begins.*lag 99")


class K6(unittest.TestCase):
    def test_only_good_answers_are_health(self):
        if not shutil.which("k6"):
            self.skipTest("it needs k6, such as from `micromamba install -c conda-forge k6`")
        load = ["./k6", "run", "--no-usage-report", "--address=", "--out", "csv=-", "-e", "PORT={port:m1}", "load.js"]
        project = project_with({"crash": "m1", "length": "5s"}, run=load, health={"tool": "k6"})
        shutil.copy(shutil.which("k6"), project.folder)
        (project.folder / "load.js").write_text("""
            import http from 'k6/http';
            export const options = {scenarios: {all: {
              executor: 'constant-arrival-rate', rate: 20, duration: '1h', preAllocatedVUs: 20}}};
            export default () => ['metrics', 'no'].map((page) => http.get(`http://127.0.0.1:${__ENV.PORT}/${page}`));
        """)
        project.csnake("soak", "--jobs", "1")
        [trial] = project.trials()
        self.assertEqual(trial["outcome"], "recovered", trial)
        self.assertAlmostEqual(trial["health"]["before"], 20, delta=2)
        self.assertEqual(min(health for _, health in project.lanes(trial)[0]["lines"][0]["trial"]), 0)


result = unittest.main(exit=False).result
sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)

"""The recipes for `go test` and pytest of docs/code.md, on examples/test-runners."""
import shutil
import unittest

from project import HERE, Project

ROOT = HERE.parents[2]
EXAMPLE = ROOT / "examples/test-runners"


class Runners(Project):
    def test_the_page_shows_the_example(self) -> None:
        self.assertIn((EXAMPLE / "csnake.yml").read_text(), (ROOT / "docs/code.md").read_text())

    def test_both_runners_drive_the_server(self) -> None:
        shutil.copytree(EXAMPLE, self.work, dirs_exist_ok=True, ignore=shutil.ignore_patterns("build", ".csnake"))
        self.call("csnake", "build", "--", "make", "build/server")
        self.call("make", "build/server.test")
        self.call("csnake", "doctor")
        python = "pytest:test_server.py::"
        taking_part = ["go:TestPut", "go:TestPutUntilFull", python + "test_put[short note]", python + "test_put[long]",
                       python + "test_put_until_full"]
        self.assertEqual(self.profile(), dict.fromkeys(taking_part, "") | {
            "go:TestManyRequests": "skipped: go test says so",
            python + "test_many_requests": "skipped: pytest says so"})
        self.call("csnake", "run", "--no-soak", "--kind", "error_return", "--function", "Put", "--tests", "Full|full")
        self.assertEqual({run["test"] for run in self.runs() if "fault" in run and run["outcome"] == "failed"},
                         {"go:TestPutUntilFull", python + "test_put_until_full"})


if __name__ == "__main__":
    unittest.main()

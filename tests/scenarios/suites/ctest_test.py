"""CSnake gives each entry of CTest the verdict that ctest gives it."""
import re
import unittest
from typing import Any

from project import Project

SEGV = "1011"
# An expression of CMake and an output. ctest itself says whether the one is found in the other.
EXPRESSIONS = [("^b", "a\nb"), ("a$", "a"), ("a.b", "a\nb"), ("^x\ny\n$", "x\r\ny"), ("a{2}", "aa"), ("a{2}", "a{2}"),
               (r"\d", "1"), (r"\d", "d"), (r"\[ok\]", "[ok]"), (r"[\d]", "\\"), ("[[:digit:]]", "1"), ("[]a]", "]"),
               ("[^a-z]Error", "xError"), ("[^a-z]Error", "\nError"), ("[a-]", "-"), ("(x|y)+z?!", "xy!"), ("((", "(("),
               (r"a\.b", "axb"), ("größe", "größe"), (r"\^", "^")]


def quoted(word: Any) -> str:
    return '"' + re.sub(r'([\\"$])', r"\\\1", str(word)).replace("\r", r"\r") + '"'


class Ctest(Project):
    def setUp(self) -> None:
        super().setUp()
        self.tool = self.build_tool()
        self.configure({"adapter": "ctest", "dir": "."})

    def add(self, name: str, *command: Any, **properties: Any) -> None:
        pairs = " ".join(f"{key} {quoted(value)}" for key, value in properties.items())
        with open(self.work / "CTestTestfile.cmake", "a", encoding="utf-8") as file:
            print(f"add_test({name} {' '.join(map(quoted, command))})", file=file)
            if pairs:
                print(f"set_tests_properties({name} PROPERTIES {pairs})", file=file)

    def add_script(self, name: str, script: str, **properties: Any) -> None:
        self.add(name, "sh", "-c", f"{self.tool} && {script}", **properties)

    def assert_as_ctest(self, count: int) -> dict[str, str]:
        theirs = {}
        for name, verdict in re.findall(r"Test +#\d+: (\S+) \.+[ *]*(\w+)", self.call("ctest", code=None)):
            theirs[name] = {"Passed": "", "Skipped": "skipped", "Timeout": "too slow"}.get(verdict, "red")
        reasons = self.profile()
        ours = {name: reason.split(":")[0] for name, reason in reasons.items()}
        self.assertEqual(ours, {name: theirs[name] for name in ours})
        self.assertEqual(len(ours), count)
        return reasons

    def test_exit_codes_and_expressions(self) -> None:
        cases: list[tuple[Any, dict[str, Any]]] = [
            (0, {"WILL_FAIL": 1}), (3, {"WILL_FAIL": 1}), (139, {"WILL_FAIL": 1}), (SEGV, {"WILL_FAIL": 1}),
            (77, {}), (77, {"SKIP_RETURN_CODE": 77}), (77, {"SKIP_RETURN_CODE": 77, "WILL_FAIL": 1}),
            (0, {"SKIP_RETURN_CODE": 0}), (3, {"PASS_REGULAR_EXPRESSION": "no;fine"}),
            (0, {"PASS_REGULAR_EXPRESSION": "other"}), (SEGV, {"PASS_REGULAR_EXPRESSION": "fine"}),
            (0, {"PASS_REGULAR_EXPRESSION": "other", "WILL_FAIL": 1}), (0, {"FAIL_REGULAR_EXPRESSION": "fine"}),
            (0, {"FAIL_REGULAR_EXPRESSION": "other"}), (3, {"SKIP_REGULAR_EXPRESSION": "fine"}),
            (0, {"PASS_REGULAR_EXPRESSION": "all", "FAIL_REGULAR_EXPRESSION": "fine"})]
        self.add("first", self.tool, 0, "other")
        for i, (code, properties) in enumerate(cases):
            self.add(f"alone{i}", self.tool, code, "all fine", **properties)
            if code != 139:  # The shell that runs several steps takes it for a signal.
                self.add(f"after{i}", self.tool, code, "all fine", DEPENDS="first", **properties)
                self.add(f"setup{i}", self.tool, code, "all fine", FIXTURES_SETUP=f"f{i}", **properties)
                self.add(f"user{i}", self.tool, FIXTURES_REQUIRED=f"f{i}")
        for i, (expression, output) in enumerate(EXPRESSIONS):
            self.add(f"expression{i}", self.tool, 0, output, PASS_REGULAR_EXPRESSION=expression)
        self.assert_as_ctest(3 * len(cases) - 1 + len(EXPRESSIONS))
        self.assertIn('lacks "other" of PASS_REGULAR_EXPRESSION', (self.work / ".csnake/logs/alone9.log").read_text())

    def test_order_environment_and_time(self) -> None:
        self.add_script("red", "touch made && false")
        self.add_script("after_red", "test -e made", DEPENDS="red")
        self.add("bad_setup", "false", FIXTURES_SETUP="bad")
        self.add("not_run", self.tool, 3, FIXTURES_REQUIRED="bad", WILL_FAIL=1)
        self.add("after_not_run", self.tool, DEPENDS="not_run")
        for name, more in ("alone", {}), ("after", {"DEPENDS": "red"}):
            self.add_script(f"environment_{name}", 'test "$A,${HOME-none},$B,$C" = "1,none,x,p:q"',
                            ENVIRONMENT="A=1;B=x;C=q", **more,
                            ENVIRONMENT_MODIFICATION="HOME=unset:;B=set:y;B=reset:;C=path_list_prepend:p")
            self.add_script(f"hangs_{name}", "exec sleep 600", TIMEOUT=1, WILL_FAIL=1, **more)
            self.add(f"in_time_{name}", self.tool, TIMEOUT=600, **more)
        self.add("no_operation", self.tool, ENVIRONMENT_MODIFICATION="A=double:1")
        self.add("no_file", self.tool, REQUIRED_FILES="nothing")
        self.add("has_file", self.tool, REQUIRED_FILES="tool.c")
        reasons = self.assert_as_ctest(13)
        self.assertEqual(reasons["hangs_alone"], "too slow: did not end within its TIMEOUT of 1 s")

    def test_a_temporary_folder_lies_where_it_is_asked_for(self) -> None:
        for folder in "ours", "its":
            (self.work / folder).mkdir()
        inside = f'touch $TMPDIR/file && case $TMPDIR in {self.work}/%s/*) ;; *) false ;; esac'
        self.add_script("inherits", inside % "ours")
        self.add_script("names", inside % "its", ENVIRONMENT=f"TMPDIR={self.work}/its")
        self.assertEqual(self.profile(TMPDIR="ours"), {"inherits": "", "names": ""})
        self.assertEqual([*(self.work / "ours").iterdir(), *(self.work / "its").iterdir()], [])

    def test_the_configuration_is_the_built_or_the_named_one(self) -> None:
        (self.work / "CMakeLists.txt").write_text("""cmake_minimum_required(VERSION 3.20)
            project(suite C)
            enable_testing()
            add_executable(tool tool.c)
            add_test(NAME script COMMAND sh -c "$0 && test $CMAKE_CONFIG_TYPE = $<CONFIG>" $<TARGET_FILE:tool>)
            add_test(NAME only_release CONFIGURATIONS Release COMMAND tool)""")
        self.call("csnake", "build", "--", "cmake", "-B", "build", "-G", "Ninja Multi-Config")
        self.call("csnake", "build", "--", "cmake", "--build", "build", "--config", "Release")
        self.configure({"adapter": "ctest", "dir": "build"})
        self.assertEqual(self.profile(), {"only_release": "", "script": ""})
        self.call("csnake", "build", "--", "cmake", "--build", "build", "--config", "Debug")
        self.configure({"adapter": "ctest", "dir": "build", "config": "Debug"})
        self.assertEqual(self.profile("--fresh"), {"script": ""})
        self.configure({"adapter": "ctest", "dir": "build", "config": "Relaese"})
        self.assertIn("which has Debug, Release, RelWithDebInfo", self.call("csnake", "profile", "--fresh", code=5))
        self.configure({"adapter": "gtest", "binary": "tool", "config": "Debug"})
        self.assertIn("only adapter ctest", self.call("csnake", "profile", code=2))


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3 -B
"""lint/run in a small repository: a bad new file of each language fails, and an equally bad old one does not."""
import json
import os
import shutil
import subprocess
import tempfile
import unittest
import unittest.mock
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
BAD = {
    "lib/{}.cc": "double Half(int n) { return n / 2 * 1.0; }\n",
    "lib/{}.h": "inline double Third(int n) { return n / 3 * 1.0; }\n",
    "lib/{}_null.c": "int Read(void) { int* p = 0; return *p; }\n",
    "lib/{} script": "#!/bin/sh\necho $1\n",
    "lib/{}_style.py": "import os\n",
    "lib/{}_types.py": "def twice(n):\n    return 2 * n\n",
    "tests/{}.mjs": "const unused = 1;\n",
    "report/explorer/web/src/{}.svelte": '<script lang="ts">const n: number = "one";</script>\n<p>{n}</p>\n',
}


class Lint(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        cache = self.enterContext(tempfile.TemporaryDirectory())
        self.enterContext(unittest.mock.patch.dict(os.environ, XDG_CACHE_HOME=cache))
        for pattern, text in BAD.items():
            self.write(pattern.format("old"), text)
        self.write("lint/old_files.txt", "".join(pattern.format("old") + "\n" for pattern in BAD))
        self.write(".gitignore", "build/\nnode_modules\n")
        precompiled = "-Winvalid-pch -include /a/cmake_pch.hxx"
        unit = {"directory": str(self.root), "file": "lib/old.cc", "command": f"c++ -I. {precompiled} -c lib/old.cc"}
        self.write("build/release/compile_commands.json", json.dumps([unit]))
        for path in ".clang-tidy", "report/explorer/web/tsconfig.json":
            shutil.copy(SOURCE / path, self.root / path)
        (self.root / "report/explorer/web/node_modules").symlink_to(SOURCE / "report/explorer/web/node_modules")
        self.git("init")
        self.git("add", ".")
        self.git("-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "--no-gpg-sign", "-m", "old")

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)

    def git(self, *arguments):
        subprocess.run(["git", "-C", self.root, *arguments], check=True, capture_output=True)

    def lint(self, code, *paths, **options):
        done = subprocess.run([SOURCE / "lint/run", "--root", self.root, "--old-commit", "HEAD", *paths], cwd=self.root,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def test_each_bad_new_file_is_named_and_no_old_one(self):
        for pattern, text in BAD.items():
            self.write(pattern.format("new"), text)
        self.write("tests/untyped.py", BAD["lib/{}_types.py"])
        said = self.lint(1)
        self.assertIn("FAILED: clang-tidy, eslint, flake8, mypy, shellcheck, svelte-check", said)
        for pattern in BAD:
            self.assertIn(Path(pattern.format("new")).name, said)
            self.assertNotIn(Path(pattern.format("old")).name, said)
        self.assertNotIn("untyped.py", said)

    def test_a_new_source_answers_for_the_new_headers_that_it_includes(self):
        self.write("lib/user.cc", '#include "lib/old.h"\n')
        self.assertIn("1 new file(s) checked; no finding", self.lint(0))
        self.write("lib/new.h", BAD["lib/{}.h"])
        self.write("lib/user.cc", '#include "lib/new.h"\n')
        self.assertIn("new.h:1", self.lint(1))

    def compile_as(self, flags):
        command = f"/usr/bin/clang++-22 -I{self.root}/first -isystem {self.root}/system {flags} -c {self.root}/lib/a.cc"
        unit = {"directory": str(self.root), "file": f"{self.root}/lib/a.cc", "command": command}
        self.write("build/release/compile_commands.json", json.dumps([unit]))

    def cached_unit(self):
        self.write("system/number.h", "using Number = double;\n")
        self.write("system/outer.h", "#include <number.h>\n")
        self.write("lib/a.cc", "#include <outer.h>\n#if defined(WHOLE) || __has_include(<whole.h>)\n"
                   "#define Number int\n#endif\ndouble Half(Number n) { return n / 2 * 1.0; }\n")
        self.compile_as("")
        self.assertIn("1 call(s) of checkers made, 0 known", self.lint(0, "lib/a.cc"))

    def test_a_file_of_a_batch_is_checked_with_its_flags(self):
        self.cached_unit()
        self.compile_as("-DWHOLE")
        self.write("build/one.batch.cc", '#include "lib/a.cc"\n')
        database = self.root / "build/release/compile_commands.json"
        database.write_text(database.read_text().replace("lib/a.cc", "build/one.batch.cc"))
        self.assertIn("a.cc:5", self.lint(1, "lib/a.cc"))
        database.write_text(database.read_text().replace("-DWHOLE", ""))
        self.assertIn("0 call(s) of checkers made, 1 known", self.lint(0, "lib/a.cc"))

    def test_a_pass_is_known_in_another_clone(self):
        self.cached_unit()
        other = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve() / "clone"
        self.root = shutil.copytree(self.root, other, symlinks=True)
        self.compile_as("")
        self.assertIn("0 call(s) of checkers made, 1 known", self.lint(0, "lib/a.cc"))

    def test_the_cache_hides_no_finding(self):
        self.cached_unit()
        whole = "using Number = int;\n"
        changes = {"lib/a.cc": BAD["lib/{}.cc"], "system/number.h": whole, "first/number.h": whole, "first/whole.h": "",
                   "system/outer.h": "#include <gone.h>\n",
                   "lib/.clang-tidy": "{Checks: modernize-use-trailing-return-type, WarningsAsErrors: '*'}"}
        for path, text in changes.items():
            with self.subTest(path):
                before = (self.root / path).read_text() if (self.root / path).exists() else None
                self.write(path, text)
                self.lint(1, "lib/a.cc")
                self.write(path, before) if before else (self.root / path).unlink()
        self.assertIn("1 known", self.lint(0, "lib/a.cc"))
        self.compile_as("-DWHOLE")
        for _ in range(2):
            self.assertIn("a.cc:5", self.lint(1, "lib/a.cc"))

    def test_a_pass_without_a_header_does_not_count_for_the_header(self):
        self.compile_as("")
        self.write("lib/new.h", BAD["lib/{}.h"])
        self.write("lib/a.cc", '#include "lib/new.h"\n')
        self.lint(0, "lib/a.cc")
        self.assertIn("new.h:1", self.lint(1, "lib/a.cc", "lib/new.h"))

    def test_findings_that_rest_on_system_headers_are_made(self):
        self.write("lib/user.cc", "#include <string>\nnamespace a {\ntemplate <class T> auto Size(T text) {\n"
                   "  T other = std::move(text);\n  return text.size() + other.size();\n}\n"
                   "auto Use(std::string text) { return Size(text); }\n}\n")
        said = self.lint(1)
        self.assertIn("bugprone-use-after-move", said)
        self.assertIn("performance-unnecessary-value-param", said)

    def test_only_the_named_files_are_checked(self):
        self.write("bad.sh", BAD["lib/{} script"])
        self.write("good.sh", '#!/bin/sh\necho "$1"\n')
        self.write("good.c", "int Next(int class) { return class + 1; }\n")
        self.assertIn("2 new file(s) checked", self.lint(0, "good.sh", "good.c", "lib/old.cc"))
        self.assertIn("does not exist", self.lint(2, "absent.sh"))

    def test_a_moved_and_edited_file_stays_old_also_without_history(self):
        self.git("mv", "lib/old script", "moved")
        self.assertIn("lib/old script -> moved", self.lint(2))
        listed = self.root / "lint/old_files.txt"
        listed.write_text(listed.read_text().replace("lib/old script", "lib/old script -> moved"))
        self.write("moved", "#!/bin/bash\nls $2 $3\n")
        self.lint(0)
        shutil.rmtree(self.root / ".git")
        self.write("build/ignored.sh", BAD["lib/{} script"])
        self.lint(0)
        self.write("bad.sh", BAD["lib/{} script"])
        self.assertIn("bad.sh", self.lint(1))

    def test_the_list_cannot_exempt_a_new_file(self):
        self.write("bad.sh", BAD["lib/{} script"])
        self.write("lint/old_files.txt", "bad.sh\n")
        self.assertIn("has no file bad.sh", self.lint(2))
        self.write("lint/old_files.txt", "lib/old script -> bad.sh\n")
        self.assertIn("a copy and not a move", self.lint(2))

    def test_a_missing_checker_is_a_failure(self):
        self.write("good.sh", "#!/bin/sh\n")
        (self.root / "build/git").symlink_to(shutil.which("git"))
        self.assertIn("shellcheck is not installed", self.lint(2, env={**os.environ, "PATH": str(self.root / "build")}))


if __name__ == "__main__":
    unittest.main()

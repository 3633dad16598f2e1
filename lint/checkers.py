"""Turns files into jobs, each one call of a checker. To add a checker, give it a line in jobs_for()."""
import functools
import json
import re
import shlex
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path, PurePath

from cache import Entry, key_of, scan, unit_of
from new_files import LintError

HERE = Path(__file__).resolve().parent
PAGE = "report/explorer/web"
LANGUAGES = {"c++": ".c .cc .cpp .cxx .h .hpp", "shell": ".sh .bash", "python": ".py",
             "web": ".js .mjs .cjs .ts .mts .svelte"}
INTERPRETERS = {"shell": rb"(ba|da)?sh", "python": rb"python[0-9.]*", "web": rb"node"}
# The analyzer's default of 225,000 nodes for each function would take a minute for one file of tests.
ANALYZER = "mode=shallow,max-nodes=10000"
# Skipping the templates that a source never uses, most of the standard library, saves a quarter of the time.
USED_TEMPLATES_ONLY = ["-fdelayed-template-parsing", "-Wno-delayed-template-parsing-in-cxx20"]


def by_exit_code(code: int, output: str) -> str:
    return (output or f"ended with {code}") if code != 0 else ""


@dataclass
class Job:
    checker: str
    command: list[str]
    folder: str = "."
    findings: Callable[[int, str], str] = by_exit_code  # From the exit code and the output; empty when it passed.
    key: Callable[[], str] | None = None  # Hashes all that the result depends on; without it the job always runs.


def language_of(path: Path) -> str | None:
    for language, endings in LANGUAGES.items():
        if path.suffix in endings.split():
            return language
    with path.open("rb") as file:
        first_line = file.readline(200)
    return next((language for language, name in INTERPRETERS.items()
                 if re.match(rb"#!.*[/ ]" + name + rb"(\s|$)", first_line)), None)


def is_test(path: str) -> bool:
    return bool({"test", "tests"} & set(PurePath(path).parts)) or PurePath(path).stem.endswith("_test")


def tool(name: str | Path) -> str:
    if found := shutil.which(str(name)):
        return found
    raise LintError(f"{name} is not installed; ./dev lint installs it")


def members_of(root: Path, entry: Entry) -> list[Entry]:
    """Gives each file of a batch (cmake/CsnakeBatches.cmake) the command that would compile it alone."""
    batch = unit_of(entry)
    if not batch.name.endswith(".batch.cc"):
        return [entry]
    return [{**entry, "file": str(root / name),
             "command": entry["command"].replace(str(batch), str(root / name)).replace(batch.name, in_module)}
            for name, in_module in re.findall(r'^#include "([^/]*/(.*))"', batch.read_text(), re.M)]


def each_file_alone(root: Path, build: Path) -> Path:
    """Returns the folder of a compilation database in which no batch or precompiled header hides a missing #include."""
    database = build / "compile_commands.json"
    if not database.exists():
        raise LintError(f"{database} does not exist; ./dev build writes it")
    folder = build / "lint"
    folder.mkdir(exist_ok=True)
    with tempfile.NamedTemporaryFile("w", dir=folder, delete=False) as copy:  # Another lint may read the last one.
        entries = json.loads(re.sub(r"-include .*?cmake_pch\.hxx\S* ", "", database.read_text()))
        json.dump([member for entry in entries for member in members_of(root, entry)], copy)
    Path(copy.name).replace(folder / database.name)
    return folder


def flags_of(root: Path, path: str, is_header: bool) -> list[str]:
    # A system under test is not in the compilation database; its headers are in its own folders.
    own = [root / "instrument/hooks",
           *(root / up / sub for up in PurePath(path).parents for sub in ("", "src", "include"))]
    return ["-Xclang", "-analyzer-config", "-Xclang", ANALYZER, "-fno-caret-diagnostics",
            *(f"-iquote{folder}" for folder in own), *([] if is_header else USED_TEMPLATES_ONLY)]


def plain_entry(root: Path, unit: Path) -> Entry:
    compiler = ["clang-22"] if unit.suffix == ".c" else ["clang++-22", "-xc++", "-std=c++23"]
    command = shlex.join([*compiler, f"-I{root}", "-c", str(unit)])
    return {"directory": str(root), "file": str(unit), "command": command}


def clang_tidy(root: Path, build: Path, files: list[str]) -> list[Job]:
    """A header is checked with the sources that include it, and alone only when none of them does."""
    headers = [path for path in files if path.endswith((".h", ".hpp"))]
    units = [path for path in files if path not in headers]
    included = {name for path in units for name in re.findall(r'^#include "(.*)"', (root / path).read_text(), re.M)}
    units += [path for path in headers if path not in included]
    units.sort(key=lambda unit: -(root / unit).stat().st_size)
    database = each_file_alone(root, build)
    program = tool("clang-tidy-22")
    reported = "(^|/)(" + "|".join(re.escape(path) for path in headers or ["no header"]) + ")$"
    options = ["--quiet", "-p", str(database)]
    flags = {root / path: flags_of(root, path, path in headers) for path in units}
    entries = [one for one in json.loads((database / "compile_commands.json").read_text()) if unit_of(one) in flags]
    # A unit that the database lacks borrows a command that only clang-tidy knows, so it depends on all of them.
    borrowers = set(flags) - {unit_of(one) for one in entries}
    entries += [plain_entry(root, unit) for unit in borrowers]
    read = scan(tool("clang-scan-deps-22"), entries, flags)
    version = subprocess.run([program, "--version"], capture_output=True, text=True, check=False).stdout.split("\n")[0]
    jobs = []
    for path in units:
        unit = root / path
        # A C file that the database lacks borrows the command of a neighbour, which may call the C++ compiler.
        language = ["--extra-arg-before=-xc"] if path.endswith(".c") else []
        arguments = [*options, *language, *(f"--extra-arg={flag}" for flag in flags[unit]), path]
        job = Job("clang-tidy", [program, f"--header-filter={reported}", *arguments])
        if unit in read:
            commands = [f"{one['directory']} {one['command']}" for one in entries if unit_of(one) == unit]
            settings = {folder / ".clang-tidy" for folder in unit.parents if folder.is_relative_to(root)}
            inputs = read[unit] | settings | {Path(program)}
            if unit in borrowers:
                inputs.add(database / "compile_commands.json")
            job.key = functools.partial(key_of, root, [version, *arguments, *commands], inputs, reported)
        jobs.append(job)
    return jobs


def svelte_check(root: Path, files: list[str]) -> Job:
    """svelte-check reads the whole page, so only the lines about `files` count."""
    names = tuple(f'"{PurePath(path).relative_to(PAGE)}"' for path in files)

    def findings(code: int, output: str) -> str:
        if " COMPLETED " not in output:
            return output or f"ended with {code}"
        return "\n".join(line for line in output.splitlines() if line.split(" ", 2)[-1].startswith(names))
    program = tool(root / PAGE / "node_modules/.bin/svelte-check")
    return Job("svelte-check", [program, "--output", "machine"], PAGE, findings)


def eslint(files: list[str]) -> Job:
    config = ["--config", str(HERE / "eslint.config.js"), "--max-warnings=0"]
    return Job("eslint", [tool(HERE / "node_modules/.bin/eslint"), *config, "--", *files])


def shellcheck(files: list[str]) -> Job:
    return Job("shellcheck", [tool("shellcheck"), "--external-sources", "--source-path=SCRIPTDIR", "--", *files])


def mypy(build: Path, files: list[str]) -> list[Job]:
    """Each folder has a call of its own, because scripts of different folders may have the same module name."""
    command = [tool("mypy"), "--strict", "--scripts-are-modules", "--follow-imports=silent", "--ignore-missing-imports"]
    return [Job("mypy", [*command, f"--cache-dir={build / 'mypy' / folder}", "--",
                         *(path for path in files if PurePath(path).parent == folder)])
            for folder in sorted({PurePath(path).parent for path in files})]


def jobs_for(root: Path, build: Path, files: list[str]) -> list[Job]:
    of = {language: [path for path in files if language_of(root / path) == language] for language in LANGUAGES}
    jobs = []
    if page := [path for path in of["web"] if path.startswith(f"{PAGE}/src/") and not is_test(path)]:
        jobs.append(svelte_check(root, page))
    if of["web"]:
        jobs.append(eslint(of["web"]))
    if of["c++"]:
        jobs += clang_tidy(root, build, of["c++"])
    if of["shell"]:
        jobs.append(shellcheck(of["shell"]))
    if of["python"]:
        jobs.append(Job("flake8", [tool("flake8"), "--max-line-length=120", "--", *of["python"]]))
    if typed := [path for path in of["python"] if not is_test(path)]:
        jobs += mypy(build, typed)
    return jobs

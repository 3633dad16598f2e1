"""Runs csnake in the copy of one case: its search, its diagnoses, and guards."""
import json
import os
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from typing import Any

from cases import BenchError, Case

POLL_S = 5  # Reading the findings takes some tenths of a second from the search.
RECOVERS, STAYS_DOWN = "recovers", "stays down"
GUARD_ANSWERS = {0: RECOVERS, 1: STAYS_DOWN, 3: "inconclusive"}
SOAK_EXITS = (0, 1, 3)
SEARCH_EXITS = (*SOAK_EXITS, 130)
WITH_CURE_FILE = "with-cure.json"  # The answers of the guards that ran after the search, by the id of their finding.


@dataclass
class Finding:
    id: str
    verdict: str
    story: str
    shows_loop: bool = False
    seconds: float = 0
    with_cure: str = ""  # The answer of its guard, if that ran.
    size: str = ""  # The result of the check at a larger size, if the finding needs that check.
    guard: str = ""  # Of damage: the text of its guard file.
    diagnosis: dict[str, Any] | None = None
    awaits_diagnosis: bool = False  # This csnake will make a diagnosis of it, and has not completed that yet.

    def take_diagnosis(self, outage: dict[str, Any]) -> "Finding":
        """A diagnosis is stored before its remedies are tried, and lost writes get none."""
        self.diagnosis = outage.get("diagnosis")
        gets_one = "diagnosis" in outage and not outage.get("why", "").startswith("`verify`")
        self.awaits_diagnosis = gets_one and not (self.diagnosis and self.diagnosis.get("complete"))
        return self


@dataclass
class Result:
    case: Case
    findings: list[Finding] = field(default_factory=list)  # The earliest comes first.
    seconds: float = 0
    trials: int = 0
    outside: float = 0
    watched_s: float = 0
    error: str = ""
    first_down_s: float | None = None  # When the first trial ended that stayed down.

    @property
    def counted(self) -> Finding | None:
        return next((one for one in self.findings if one.shows_loop and one.with_cure == RECOVERS), None)


def size_of(check: dict[str, Any] | None) -> str:
    if check is None:
        return ""
    return "open" if check["open"] else str(check["result"]) + (", a note" if check["note"] else "")


def jobs_flag(jobs: int | None) -> list[str]:
    return [f"--jobs={jobs}"] if jobs else []


@dataclass(frozen=True)
class CSnake:
    program: str
    case: Case

    def ask(self, *words: str) -> str:
        done = subprocess.run([self.program, *words], cwd=self.case.folder, capture_output=True, text=True, check=False)
        if done.returncode:
            raise BenchError(f"csnake {' '.join(words)} ended with {done.returncode}: {done.stderr.strip()}")
        return done.stdout

    @contextmanager
    def start(self, name: str, *words: str) -> Iterator[subprocess.Popen[bytes]]:
        """Writes NAME.out and NAME.log. The end of the block interrupts csnake once, so that it ends its servers."""
        folder = self.case.folder
        with (folder / f"{name}.out").open("w") as out, (folder / f"{name}.log").open("w") as log:
            process = subprocess.Popen([self.program, *words], cwd=folder, stdin=subprocess.DEVNULL, stdout=out,
                                       stderr=log, process_group=0)
        try:
            yield process
        finally:
            process.send_signal(signal.SIGINT)
            process.wait()

    def guard(self, file: str, config: str) -> str:
        name = f"{os.path.basename(file)}-{config}".replace(".yml", "")
        with self.start(name, "--config", config, "guard", "--run", file) as process:
            code = process.wait()
        if code not in GUARD_ANSWERS:
            raise BenchError(f"the guard ended with {code}; see {self.case.folder / name}.log")
        return GUARD_ANSWERS[code]

    def findings(self) -> list[Finding]:
        listed = json.loads(self.ask("cycles", "--json"))
        return [Finding(one["id"], one["verdict"], one["story"], self.shows_loop(one["soak"]),
                        size=size_of(one["soak"].get("larger_size"))).take_diagnosis(one["soak"])
                for one in listed["clusters"] if one["verdict"] in ("confirmed", "conditional")] + self.damage(listed)

    def heirs_of(self, earlier_id: str) -> list[str]:
        """A diagnosis gives a finding a new id. One that was withdrawn has none."""
        with suppress(BenchError):
            return [one["id"] for one in json.loads(self.ask("show", earlier_id, "--json"))["clusters"]]
        return []

    def shows_loop(self, outage: dict[str, Any]) -> bool:
        return self.case.is_shown_by([line["text"] for line in outage.get("log", [])])

    def damage(self, listed: dict[str, Any]) -> list[Finding]:
        """A hang has no id, so `csnake guard` cannot write its guard."""
        found = []
        for one in listed.get("damage", []):
            event, length_ms = one["trigger"].get("event"), int(one["trigger"].get("ms", 0))
            guard = {"version": 1, "finding": "c-000000000000", "story": one["why"], "soak": one.get("name"),
                     "event": event, "length_ms": length_ms}
            found.append(Finding(f"after-{event}".replace(" ", "-"), "damage", f"After `{event}`: {one['why']}",
                                 "log" in one and self.shows_loop(one), guard=json.dumps(guard)).take_diagnosis(one))
        return found

    def stored_finding(self) -> Finding | None:
        """The finding that the search counted, or else the first that shows the loop and whose guard has not run."""
        file = self.case.folder / WITH_CURE_FILE
        answers = json.loads(file.read_text()) if file.exists() else {}
        showing = [one for one in self.findings() if one.shows_loop]
        for one in showing:
            one.with_cure = answers.get(one.id, "")
        return next((one for answer in (RECOVERS, "") for one in showing if one.with_cure == answer), None)

    def diagnose(self, jobs: int | None) -> None:
        with self.start("diagnose", "soak", "--diagnose", *jobs_flag(jobs)) as process:
            code = process.wait()
        if code not in SOAK_EXITS:
            raise BenchError(f"csnake soak --diagnose ended with {code}; see {self.case.folder / 'diagnose.log'}")

    def trials(self) -> list[dict[str, Any]]:
        return [json.loads(line) for line in self.ask("runs", "--json").splitlines()]

    def stored_bytes(self) -> int:
        return sum(path.stat().st_size for path in self.case.folder.glob(".csnake/campaign/*"))


def follow(csnake: CSnake, process: subprocess.Popen[bytes], stop: bool) -> tuple[dict[str, float], float]:
    """Returns when each trial ended and each finding first showed the loop, by id, and how long the search ran."""
    begin, known_bytes, is_done = time.monotonic(), 0, False
    seen: dict[str, float] = {}
    while process.returncode is None and not (stop and is_done):
        with suppress(subprocess.TimeoutExpired):
            process.wait(POLL_S)
        seconds = time.monotonic() - begin
        # A campaign may be unreadable while it is made. An error that lasts shows in the reading after the search.
        with suppress(BenchError, FileNotFoundError):
            if (size := csnake.stored_bytes()) != known_bytes:
                showing = [one for one in csnake.findings() if one.shows_loop]
                ids = [one.id for one in showing] + [trial["id"] for trial in csnake.trials()]
                seen = dict.fromkeys(ids, seconds) | seen
                is_done = any(one.size != "open" and not one.awaits_diagnosis for one in showing)
                known_bytes = size
    return seen, seconds


def share_outside(trials: list[dict[str, Any]], seconds: float, places: int) -> float:
    return max(0.0, 1 - sum(float(trial["real_ms"]) for trial in trials) / 1000 / seconds / places)


def search(csnake: CSnake, flags: list[str], stop: bool, jobs: int | None) -> Result:
    folder = csnake.case.folder
    with csnake.start("soak", "soak", "--json", *flags, *jobs_flag(jobs)) as process:
        seen, seconds = follow(csnake, process, stop)
    if process.returncode not in SEARCH_EXITS:
        raise BenchError(f"the search ended with {process.returncode}; see {folder / 'soak.log'}")
    findings = csnake.findings()
    # Older releases list damage only at the end of a search.
    if all(one.verdict != "damage" for one in findings):
        findings += csnake.damage(json.loads((folder / "soak.out").read_text()))
    for earlier in {name for name in seen if name.startswith("c-")} - {one.id for one in findings}:
        for heir in csnake.heirs_of(earlier):
            seen[heir] = min(seen[earlier], seen.get(heir, seconds))
    for one in findings:
        one.seconds = seen.get(one.id, seconds)
    trials = csnake.trials()
    result = Result(csnake.case, sorted(findings, key=lambda one: one.seconds), seconds, len(trials),
                    share_outside(trials, seconds, jobs or len(os.sched_getaffinity(0))),
                    sum(trial.get("simulated_ms") or trial["real_ms"] for trial in trials) / 1000)
    result.first_down_s = min((seen.get(trial["id"], seconds) for trial in trials if trial["outcome"] == "stayed"),
                              default=None)
    for one in result.findings:
        if one.shows_loop and not result.counted:
            file = f"{one.id}.yml" if one.guard else f"csnake-guards/{one.id}.yml"
            if one.guard:
                (folder / file).write_text(one.guard)
            else:
                csnake.ask("guard", one.id)
            one.with_cure = csnake.guard(file, "cured.yml")
    (folder / WITH_CURE_FILE).write_text(json.dumps({one.id: one.with_cure for one in findings if one.with_cure}))
    return result

"""Scores the diagnosis of a finding against the `cause.json` of its case."""
import json
import re
from dataclasses import dataclass
from typing import Any

from cases import BenchError, Case

FUNCTIONS_READ = 3  # A user looks at no more than these.
NO_STEP = "none"


@dataclass(frozen=True)
class Cause:
    """The README describes the keys."""
    labels: str
    shapes: list[str]
    nodes: list[str]
    failing_steps: list[str]
    functions: list[str]
    go_functions: list[str]
    cure: dict[str, str] | None
    cause: str


@dataclass(frozen=True)
class Answer:
    """What a diagnosis says on one point."""
    text: str = "-"
    is_right: bool = False


@dataclass(frozen=True)
class Score:
    """The defaults are those of a finding without a diagnosis, which is right in nothing."""
    cause: Cause
    shape: Answer = Answer()
    node: Answer = Answer()
    step: Answer = Answer()
    function: Answer = Answer()
    cure: Answer = Answer()  # It is right if experiments have settled it, also against the expectation.
    cure_as_expected: bool = False
    seconds: float | None = None

    @property
    def is_located(self) -> bool:
        return self.shape.is_right and self.node.is_right and self.step.is_right

    @property
    def names_function(self) -> bool:
        return self.function != Answer()


def read_cause(case: Case) -> Cause:
    file = case.folder / "cause.json"
    try:
        cause = Cause(**json.loads(file.read_text()))
        for pattern in cause.failing_steps:
            re.compile(pattern)
    except (OSError, ValueError, TypeError, re.error) as error:
        raise BenchError(f"{file} cannot be read: {error}") from error
    return cause


def judge_step(cause: Cause, steps: list[dict[str, Any]]) -> Answer:
    text = next((f"{one['kind']} {one['node']} {one.get('peer') or '-'} {one.get('text') or ''}".strip()
                 for one in steps if one.get("fails")), NO_STEP)
    return Answer(text, any(re.match(pattern, text) for pattern in cause.failing_steps))


def is_symbol_of(function: str, symbol: str) -> bool:
    """A symbol may add a package or a namespace, parameters, or a compiler's suffix such as `.part.0`."""
    return re.search(rf"(^|[./:]){re.escape(function)}($|[(.])", symbol) is not None


def judge_functions(cause: Cause, named: list[dict[str, Any]]) -> Answer:
    symbols = [one["stack"][0]["function"] for one in named[:FUNCTIONS_READ]]
    is_right = any(is_symbol_of(one, symbol) for one in cause.functions + cause.go_functions for symbol in symbols)
    return Answer(", ".join(symbols), is_right) if symbols else Answer()


def judge_remedies(cause: Cause, remedies: list[dict[str, Any]], is_complete: bool) -> tuple[Answer, bool]:
    """Also returns whether the result is the expected one. That no remedy works is proved only if each was tried."""
    if cure := next((one for one in remedies if one["is_cure"]), None):
        node, expected = cure.get("node") or "", cause.cure or {}
        text = " ".join(filter(None, [cure["kind"], node, cure.get("peer")]))
        is_expected = cure["kind"] == expected.get("kind") and re.match(expected.get("node", ""), node) is not None
        return Answer(text, True), is_expected
    if any(one["recovered"] for one in remedies):
        return Answer("not confirmed"), False
    if not is_complete:
        return Answer("cut short"), False
    if not remedies or not all(one["of"] for one in remedies):
        return Answer("not all were tried"), False
    return Answer("no remedy works", True), cause.cure is None


def score(cause: Cause, diagnosis: dict[str, Any] | None) -> Score:
    if diagnosis is None:
        return Score(cause)
    try:
        return Score(cause, Answer(diagnosis["shape"], diagnosis["shape"] in cause.shapes),
                     Answer(diagnosis["node"] or "-", diagnosis["node"] in cause.nodes),
                     judge_step(cause, diagnosis["failing"]), judge_functions(cause, diagnosis["functions"]),
                     *judge_remedies(cause, diagnosis["remedies"], diagnosis["complete"]), diagnosis["real_s"])
    except KeyError as error:
        raise BenchError(f"its diagnosis lacks the field {error}") from error

"""The scores of the diagnoses as Markdown."""
import re
import statistics
from dataclasses import dataclass

from cases import BenchError, Case
from causes import Answer, Score, read_cause, score
from measure import RECOVERS, Finding
from table import head, line

COLUMNS = ("case", "shape", "node", "failing step", "first three functions", "cure", "seconds")
LONGEST_CELL = 120


@dataclass(frozen=True)
class Row:
    """A row without a score is a case that was missed, or that has an error."""
    case: Case
    score: Score | None = None
    is_guarded: bool = True  # The finding's guard has passed with the cure.
    error: str = ""


def row_of(case: Case, finding: Finding | None) -> Row:
    if finding is None:
        return Row(case)
    try:
        return Row(case, score(read_cause(case), finding.diagnosis), finding.with_cure == RECOVERS)
    except BenchError as error:
        return Row(case, error=str(error))


def plain(text: str) -> str:
    """Log lines and symbols stay text, and in their cell."""
    text = "".join(letter if letter.isprintable() else " " for letter in text)
    short = text if len(text) <= LONGEST_CELL else text[:LONGEST_CELL] + "..."
    return re.sub(r"[\\|`*<\[&]", r"\\\g<0>", short)


def marked(answer: Answer) -> str:
    return f"{'right' if answer.is_right else 'WRONG'}: {plain(answer.text)}"


def cells(one: Score) -> list[str]:
    if one.seconds is None:
        return ["no diagnosis", *"-" * (len(COLUMNS) - 2)]
    function = marked(one.function) if one.names_function else "none named"
    cure = (f"proved: {plain(one.cure.text)}{'' if one.cure_as_expected else ' (not as expected)'}"
            if one.cure.is_right else f"OPEN: {one.cure.text}")
    return [marked(one.shape), marked(one.node), marked(one.step),
            function if one.cause.functions or one.cause.go_functions else "-", cure, f"{one.seconds:.0f}"]


def functions_summary(language: str, scores: list[Score]) -> str:
    right, unnamed = sum(one.function.is_right for one in scores), sum(not one.names_function for one in scores)
    return (f"In {language}, a right function is among the first three in {right} of {len(scores)}"
            + (f", of which {unnamed} named none." if unnamed else "."))


def summary(scores: list[Score]) -> str:
    parts = [f"Shape, node and failing step are all right in {sum(one.is_located for one in scores)} of {len(scores)}.",
             f"A cure, or that no remedy works, is proved in {sum(one.cure.is_right for one in scores)}."]
    if native := [one for one in scores if one.cause.functions]:
        parts.append(functions_summary("C and C++", native))
    if go := [one for one in scores if one.cause.go_functions]:
        parts.append(functions_summary("Go", go))
    if seconds := [one.seconds for one in scores if one.seconds is not None]:
        parts.append(f"The median diagnosis took {statistics.median(seconds):.0f} s, the longest {max(seconds):.0f} s.")
    return " ".join(parts)


def report(rows: list[Row]) -> str:
    parts = []
    for held_back, kind in (False, "open"), (True, "held-back"):
        if group := [(one, one.score) for one in rows if one.score and one.case.held_back == held_back]:
            lines = [line(one.case.name + ("" if one.is_guarded else " (guard not run)"), *cells(its))
                     for one, its in group]
            parts += [f"The diagnoses of the {kind} cases:", "\n".join([head(*COLUMNS), *lines]),
                      summary([its for _, its in group])]
    if missed := [one.case.name for one in rows if not one.score and not one.error]:
        parts.append(f"There is no finding to score in {', '.join(missed)}.")
    parts += [f"{one.case.name} was not scored: {one.error}" for one in rows if one.error]
    return "\n\n".join(parts) + "\n"

"""The results as Markdown."""
import math
import statistics

from measure import Result

COLUMNS = ("case", "result", "at a larger size", "minutes to the first outage", "minutes to the finding",
           "minutes searched", "trials", "time outside trials", "watched seconds a minute", "other findings")


def line(*cells: object) -> str:
    return "| " + " | ".join(map(str, cells)) + " |"


def head(*titles: str) -> str:
    return line(*titles) + "\n" + "|---" * len(titles) + "|"


def outcome(result: Result) -> str:
    if result.counted:
        return result.counted.verdict
    answers = sorted({one.with_cure for one in result.findings if one.with_cure})
    return f"missed (with the cure: {', '.join(answers)})" if answers else "missed"


def row(result: Result) -> str:
    if result.error:
        return line(result.case.name, "not measured", *"-" * (len(COLUMNS) - 2))
    counted, minutes = result.counted, result.seconds / 60
    return line(result.case.name, outcome(result), (counted.size if counted else "") or "-",
                "-" if result.first_down_s is None else f"{result.first_down_s / 60:.1f}",
                f"{counted.seconds / 60:.1f}" if counted else "-", f"{minutes:.1f}",
                result.trials, f"{100 * result.outside:.0f} %", f"{result.watched_s / minutes:,.0f}",
                len(result.findings) - bool(counted))


def summary(results: list[Result]) -> str:
    minutes = [one.counted.seconds / 60 if one.counted else math.inf for one in results]
    found = [one for one in minutes if one < math.inf]
    text = f"The search found {len(found)} of {len(results)}."
    if found:
        text += f" Their median time is {statistics.median(found):.1f} minutes."
    if len(found) < len(results) and (median := statistics.median(minutes)) < math.inf:
        text += f" With the misses as the longest, it is {median:.1f}."
    return text


def report(results: list[Result]) -> str:
    parts = []
    for held_back, title in (False, "These cases were open to the search's authors:"), (True, "These were held back:"):
        if group := [one for one in results if one.case.held_back == held_back]:
            parts += [title, "\n".join([head(*COLUMNS), *map(row, group)])]
    parts.append(summary(results))
    if others := [f"- {result.case.name}, {f'{one.verdict} {one.id}'.strip()}"
                  f"{', which shows the loop' if one.shows_loop else ''}: {one.story}"
                  for result in results for one in result.findings if one is not result.counted]:
        parts += ["These findings need a check by hand:", "\n".join(others)]
    parts += [f"{one.case.name} was not measured: {one.error}" for one in results if one.error]
    return "\n\n".join(parts) + "\n"

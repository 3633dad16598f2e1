#!/usr/bin/python3
"""Measures what large campaigns cost: the analysis, 1 % more runs, the commands that read it, and other cycle searches.

Usage: tests/bench/large_campaign.py BIN [EDGES...], where BIN is the folder of the programs, with large_campaign.
It writes the plot BIN/large_campaign.svg, and needs GNU time, gnuplot and networkx. The default sizes take about a
quarter of an hour and 5 GB in the temporary folder. Exit: 1 when a result is wrong; no time fails it.
"""
import dataclasses
import hashlib
import json
import pathlib
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.parse
import urllib.request
from typing import Any, Optional

SIZES = [1_000, 3_000, 10_000, 100_000, 360_000, 1_000_000]  # The fifth has 100,000 runs.
LENGTH = 8       # The default of analyze.length_max.
PATIENCE_S = 30  # For the other searches.
CONFIG = 'version: 1\ntests:\n  - {adapter: command, name: generated, run: ["true"]}\n'
NETWORKX = """
import json, sys, time, networkx
graph = networkx.read_edgelist(sys.argv[1], create_using=networkx.DiGraph)
begin = time.monotonic()
cycles = 0
for fault in list(graph):  # Debian's simple_cycles has no bound on the length, and does not end at 400 edges.
    causes = set(graph.predecessors(fault))
    cycles += fault in causes
    cycles += sum(1 for _ in networkx.all_simple_paths(graph, fault, causes - {fault}, int(sys.argv[2]) - 1))
    graph.remove_node(fault)
print(json.dumps({"seconds": time.monotonic() - begin, "cycles": cycles}))
"""


@dataclasses.dataclass
class Cost:
    seconds: float
    megabytes: float
    output: str


class Campaign:
    def __init__(self, programs: pathlib.Path, root: pathlib.Path, size: int) -> None:
        self.programs, self.root, self.size = programs, root, size
        self.csnake = [str(programs / "csnake"), "-C", str(root)]
        (root / "csnake.yml").write_text(CONFIG)

    def tool(self, *arguments: object) -> Any:
        return json.loads(subprocess.check_output([self.programs / "large_campaign", *map(str, arguments)]))

    def cost(self, *arguments: str) -> Cost:
        usage = self.root / "usage"
        begin = time.monotonic()
        timed = ["/usr/bin/time", "-f", "%M", "-o", str(usage), *self.csnake, *arguments]
        output = subprocess.check_output(timed, text=True)
        return Cost(time.monotonic() - begin, int(usage.read_text()) * 1024 / 1e6, output)

    def analysis(self) -> str:
        """Equal analyses have equal bytes."""
        return hashlib.sha256((self.root / ".csnake" / "analysis").read_bytes()).hexdigest()

    def explorer(self) -> tuple[float, float]:
        """Seconds from its start to its first answer, and of the slowest answer that its first page needs."""
        begin = time.monotonic()
        with subprocess.Popen([*self.csnake, "-q", "explore", "--port", "0"], stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, text=True) as server:
            try:
                lines = (re.search(r"http://\S+", line) for line in server.stdout or [])
                address = urllib.parse.urlsplit(next(filter(None, lines))[0])
                token = urllib.parse.parse_qs(address.query)["token"][0]
                ends = [time.monotonic()]
                for path in ("overview", "findings"):
                    request = urllib.request.Request(f"http://{address.netloc}/api/{path}",
                                                     headers={"X-CSnake-Token": token})
                    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
                        answer.read()
                    ends.append(time.monotonic())
                return ends[1] - begin, max(ends[1] - ends[0], ends[2] - ends[1])
            finally:
                server.terminate()

    def planted(self, truth: list[Any]) -> dict[str, int]:
        """A finding needs no more loops than it must, so one of the planted cycle's will do."""
        loops, cycles = set(), set()
        for finding in json.loads(self.cost("cycles", "--json").output)["clusters"]:
            if finding["verdict"] == "plausible" and not finding["doubtful"]:
                cycles |= {cycle["fingerprint"] for cycle in finding["cycles"]}
                loops |= {loop["site"] for loop in finding["loops"]}
        real = [one for one in truth if not one["decoy"]]
        return {"planted": len(real), "found": sum(not loops.isdisjoint(one["loops"]) for one in real),
                "exact": sum(one["fingerprint"] in cycles for one in real),
                "decoys": sum(not loops.isdisjoint(one["loops"]) for one in truth if one["decoy"])}


def search(command: list[Any]) -> Optional[Any]:
    try:
        return json.loads(subprocess.check_output(command, timeout=PATIENCE_S))
    except subprocess.TimeoutExpired:
        return None


def measure(campaign: Campaign, unfinished: set[str]) -> dict[str, Any]:
    root = campaign.root
    row: dict[str, Any] = campaign.tool("write", root, campaign.size)
    campaign.cost("analyze")
    later = campaign.tool("later", root, campaign.size)
    campaign.cost("runs", "--test", "^$")  # It leaves the index, as csnake does when it writes the runs itself.
    row.update(more_runs=later["runs"], runs=row["runs"] + later["runs"],
               observations=row["observations"] + later["observations"], more=campaign.cost("analyze"))
    from_kept = campaign.analysis()
    shutil.rmtree(root / ".csnake" / "kept")
    (root / ".csnake" / "analysis").unlink()
    row["whole"] = campaign.cost("analyze")
    row["identical"] = campaign.analysis() == from_kept
    row["edges"] = int(re.findall(r"among (\d+) edges", row["whole"].output)[0])
    row["complete"] = "reached its bound" not in row["whole"].output
    row["findings"] = int(row["whole"].output.split()[0])
    row.update(campaign.planted(row["planted"]))
    campaign.cost("status")  # It keeps the tests' profiles, which `csnake run` would have done.
    for command in ("status", "cycles"):
        row[command] = statistics.median(campaign.cost(command).seconds for _ in range(3))
    row["explorer"] = sorted(campaign.explorer() for _ in range(3))[1]
    row["disk"] = {part.name: sum(file.stat().st_size for file in [part, *part.glob("*")]) / 1e6
                   for part in (root / ".csnake").iterdir()}
    row["search"] = campaign.tool("search", root, root / "pairs")
    row["round"] = campaign.tool("round", root, "-")["seconds"]
    for name, command_line in (("boost", [campaign.programs / "large_campaign", "boost", root / "pairs", str(LENGTH)]),
                               ("networkx", [sys.executable, "-c", NETWORKX, root / "pairs", str(LENGTH)])):
        row[name] = None if name in unfinished else search(command_line)
        if row[name] is None:
            unfinished.add(name)
    if row["boost"] and row["networkx"] and row["boost"]["cycles"] != row["networkx"]["cycles"]:
        raise RuntimeError(f"the other searches do different work: {row['boost']}, {row['networkx']}")
    return row


def table(head: list[str], rows: list[list[str]]) -> None:
    print("\n| " + " | ".join(head) + " |\n" + "|---" * len(head) + "|")
    for row in rows:
        print("| " + " | ".join(row) + " |")


def searched(result: Optional[Any], own: Any) -> str:
    if result is None:
        return f"over {PATIENCE_S} s"
    return f"{result['seconds']:.2f} s, {result['cycles']:,} cycles, {result['seconds'] / own['seconds']:.3g} times"


def print_tables(rows: list[dict[str, Any]]) -> None:
    table(["edges", "faults", "tests", "runs", "observations", "time", "per edge", "memory", "planted found",
           "by the planted cycle", "decoys reported", "findings", "search complete"],
          [[f"{r['edges']:,}", f"{r['faults']:,}", f"{r['tests']:,}", f"{r['runs']:,}", f"{r['observations']:,}",
            f"{r['whole'].seconds:.2f} s", f"{r['whole'].seconds / r['edges'] * 1e6:.0f} µs",
            f"{r['whole'].megabytes:,.0f} MB", f"{r['found']} of {r['planted']}", str(r["exact"]), str(r["decoys"]),
            f"{r['findings']:,}", "yes" if r["complete"] else "no"] for r in rows])
    table(["edges", "new runs", "their analysis", "of a whole one", "identical", "a round of `run`", "`status`",
           "`cycles`", "explorer: first answer", "slowest answer", "runs on disk", "caches"],
          [[f"{r['edges']:,}", f"{r['more_runs']:,}", f"{r['more'].seconds:.2f} s",
            f"{r['more'].seconds / r['whole'].seconds * 100:.0f} %", "yes" if r["identical"] else "NO",
            *(f"{seconds:.2f} s" for seconds in (r["round"], r["status"], r["cycles"], *r["explorer"])),
            f"{r['disk']['campaign']:,.0f} MB", f"{sum(r['disk'].values()) - r['disk']['campaign']:,.0f} MB"]
           for r in rows])
    table(["edges", "CSnake's stitcher", f"Boost.Graph: all cycles up to {LENGTH} edges", "networkx: the same"],
          [[f"{r['edges']:,}", f"{r['search']['seconds']:.2f} s, {r['search']['cycles']:,} cycles",
            searched(r["boost"], r["search"]), searched(r["networkx"], r["search"])] for r in rows])


def plot(rows: list[dict[str, Any]], file: pathlib.Path) -> None:
    lines = {"whole analysis": [(r["edges"], r["whole"].seconds) for r in rows],
             "after 1 % more runs": [(r["edges"], r["more"].seconds) for r in rows],
             "stitcher alone": [(r["edges"], r["search"]["seconds"]) for r in rows],
             "status": [(r["edges"], r["status"]) for r in rows],
             "Boost.Graph: all cycles": [(r["edges"], r["boost"]["seconds"]) for r in rows if r["boost"]],
             "networkx: all cycles": [(r["edges"], r["networkx"]["seconds"]) for r in rows if r["networkx"]]}
    lines = {title: points for title, points in lines.items() if points}
    script = ("set terminal svg size 720,420 background 'white' font 'sans,12'\nset logscale xy\nset grid\n"
              "set key right bottom\nset format x '%.0s%c'\nset xlabel 'edges'\nset ylabel 'seconds'\nplot "
              + ", ".join(f"'-' with linespoints linewidth 2 title '{title}'" for title in lines) + "\n"
              + "".join("".join(f"{x} {y}\n" for x, y in points) + "e\n" for points in lines.values()))
    file.write_text(subprocess.check_output(["gnuplot"], input=script, text=True))
    print(f"\nThe plot of cost against size is {file}")


def main() -> int:
    if len(sys.argv) < 2 or not all(size.isdigit() for size in sys.argv[2:]):
        print(__doc__, file=sys.stderr)
        return 2
    programs = pathlib.Path(sys.argv[1]).resolve()
    if not (programs / "large_campaign").is_file():
        print(f"{programs} has no large_campaign; `./dev bench` builds it in build/release/bin", file=sys.stderr)
        return 2
    rows = []
    unfinished: set[str] = set()  # A search that is too slow for one size is not tried on larger ones.
    for size in sorted(map(int, sys.argv[2:])) or SIZES:
        print(f"about {size:,} edges ...", file=sys.stderr, flush=True)
        with tempfile.TemporaryDirectory() as root:
            rows.append(measure(Campaign(programs, pathlib.Path(root), size), unfinished))
    print_tables(rows)
    plot(rows, programs / "large_campaign.svg")
    return 0 if all(r["identical"] and r["found"] == r["planted"] and r["decoys"] == 0 for r in rows) else 1


if __name__ == "__main__":
    sys.exit(main())

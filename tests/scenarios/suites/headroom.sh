#!/bin/bash
# No delay makes the timeout of a minute fire. Its headroom closes the cycle, and tells when it would fire.
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/../lib.sh"
cd "$work"
cp "$here/suites/replica.c" .
csnake-cc replica.c -o replica
cat >csnake.yml <<'END'
version: 1
tests:
  - {adapter: command, name: few, binary: replica, run: [./replica, "2"]}
  - {adapter: command, name: many, binary: replica, run: [./replica, "200"]}
faults: {delay: {max_total: 48s}}
run: {clock: simulated}
END
csnake run --no-soak --budget all >/dev/null
! csnake runs | grep crashed || die "a forced timeout has used a null pointer"
csnake cycles --json >findings.json
id=$(python3 -c '
import json
first = json.load(open("findings.json"))["clusters"][0]
cycle = first["cycles"][0]
assert first["verdict"] == "plausible", first
assert [fault["function"] for fault in cycle["faults"]] == ["load", "check"], cycle
slow = cycle["edges"][0]
assert slow["injected_mean"] == 0 and 50_000 < slow["tipping"]["fires_at_ms"] < 70_000, slow
assert slow["server"] == 1, slow
print(first["id"])')
expect 0 "fires when the work in load takes about" csnake show "$id"
expect 0 "CSNAKE_SERVER=" csnake repro "$id/0" --times 0

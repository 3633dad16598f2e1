#!/bin/bash
# doctor names the comparisons with a clock that are no fault points, but none for which a hooked error stands.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
cd "$work" || exit
cat >csnake.yml <<'CODE'
version: 1
tests: [{adapter: command, name: once, run: [./server]}]
CODE
cat >server.c <<'CODE'
#include <time.h>
int serve(time_t deadline) {
  if (time(NULL) > deadline) return -1;
  return 0;
}
int main(void) { return serve(time(NULL) + 60); }
CODE
csnake-cc server.c -o server
csnake doctor >said
if grep "unhooked" said; then die "the hooked error stands for the only comparison"; fi
expect 0 "0 left out" csnake sites list --unhooked-limits

for n in 1 2 3 4 5 6; do
  echo "time_t earlier$n(time_t at, time_t end) { if (at > end) at = end; return at; }" >>server.c
done
csnake-cc server.c -o server
expect 0 "6 comparisons with a clock or a limit are no fault points; \`csnake sites list --unhooked-limits\`" csnake doctor
expect 0 "server.c:7  \`at > end\`  looks at time, but only takes the smaller or larger one" csnake doctor
[[ $(csnake doctor | grep -c "server.c:") == 5 ]] || die "doctor does not show five of them"
expect 0 "server.c:12:" csnake sites list --unhooked-limits
expect 0 "6 left out" csnake sites list --unhooked-limits
csnake doctor --json | python3 -c '
import json, sys
check, = (c for c in json.load(sys.stdin)["checks"] if c["check"] == "unhooked limits")
assert (check["ok"], check["count"]) == (True, 6), check
assert [(s["file"], s["line"]) for s in check["sites"]] == [("server.c", n) for n in range(7, 12)], check
assert all("smaller or larger" in s["excluded"] for s in check["sites"]), check'
if csnake doctor | grep WARN; then die "the clock is known"; fi

# A clock outside project.include is not seen until faults.clocks names it.
mkdir lib src
echo 'project: {include: ["src/**"]}' >>csnake.yml
echo 'long long ticks(void);' >lib/ticks.h
printf '#include <time.h>\nlong long ticks(void) { return time(NULL); }\n' >lib/ticks.c
cat >src/server.c <<'CODE'
#include "../lib/ticks.h"
struct peer { long long deadline; int late; };
void sweep(struct peer* peer) { if (ticks() >= peer->deadline) peer->late = 1; }
int main(void) { struct peer peer = {0, 0}; sweep(&peer); return 0; }
CODE
csnake-cc src/server.c lib/ticks.c -o server
expect 0 "WARN clocks: no comparison with a clock was found" csnake doctor
expect 0 "\`faults.clocks\`, or add its file to \`project.include\`" csnake doctor
echo 'faults: {clocks: [ticks]}' >>csnake.yml
expect 0 "looks at time" csnake sites list --why
if csnake doctor | grep WARN; then die "faults.clocks names the clock"; fi

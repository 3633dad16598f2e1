#!/bin/bash
# doctor names the comparisons with a clock that are no sites, but none for which a hooked error stands.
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
expect 0 "6 comparisons with a clock or a limit are no sites; \`csnake sites list --unhooked-limits\`" csnake doctor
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

# Time-outs lead both lists, then settings, then constants. A character is no limit.
cat >server.c <<'CODE'
#include <stdio.h>
#include <time.h>
int queued, max_queued;
void scan(const char* cp) { cp++; if (*cp >= 'a') puts("letter"); }
void add(void) { queued++; if (queued > 8) puts("many"); }
void warn(void) { if (queued > max_queued) puts("full"); }
time_t earlier(time_t at, time_t end) { if (at > end) at = end; return at; }
int main(void) { return 0; }
CODE
csnake-cc server.c -o server
lines() { grep -o 'server.c:[0-9]*' | cut -d : -f 2 | xargs; }
[[ $(csnake doctor | lines) == "7 6 5" ]] || die "doctor has another order: $(csnake doctor)"
[[ $(csnake sites list --unhooked-limits | lines) == "7 6 5" ]] || die "sites has another order"

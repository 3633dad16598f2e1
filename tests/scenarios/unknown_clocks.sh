#!/bin/bash
# doctor names each clock outside project.include whose value reaches a check, with the line that makes it known.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
cd "$work" || exit
mkdir lib src
cat >base.yml <<'CODE'
version: 1
project: {include: ["src/**"]}
tests: [{adapter: command, name: once, run: [./server]}]
CODE
cp base.yml csnake.yml
cat >lib/os.h <<'CODE'
long long GetCurrentTimestamp(void), mstime(void), os_ticks(void), boot_time(void), max_idle_time(void), free_pages(void);
long long stamp(void);
int deadline_passed(long long now, long long end);
CODE
{
  echo '#include <time.h>'
  for name in GetCurrentTimestamp mstime os_ticks boot_time max_idle_time free_pages stamp; do
    echo "long long $name(void) { return time(NULL); }"
  done
  echo 'int deadline_passed(long long now, long long end) { return now > end; }'
} >lib/os.c

# named FIELD: the functions that the check of clocks has there.
named() {
  csnake doctor --json | python3 -c '
import json, sys
print(*(name for check in json.load(sys.stdin)["checks"] if check["check"] == "clocks" for name in check[sys.argv[1]]))' "$1"
}

# One clock is compared at once and by way of a field, and one in a predicate of another unit. The comparison with
# time() must not hide them. Not to be named: a time that is only printed, a setting, a count, a hooked wrapper,
# and a callback.
cat >src/server.c <<'CODE'
#include <stdbool.h>
#include <stdio.h>
#include "../lib/os.h"
struct peer { long long deadline, heard, pinged, pages; int late; };
void sweep(struct peer* peer) { if (GetCurrentTimestamp() >= peer->deadline) peer->late = 1; }
void hear(struct peer* peer) { peer->heard = GetCurrentTimestamp(); }
void check(struct peer* peer) { if (peer->heard + max_idle_time() < peer->deadline) peer->late = 2; }
bool apart(long long from, long long to, int most);
long long now_ms(void);
void ping(struct peer* peer) { if (apart(peer->pinged, now_ms(), 500)) peer->late = 3; }
void trim(struct peer* peer) { if (free_pages() < peer->pages) peer->late = 4; }
void on_time(struct peer* peer, long long (*next)(void)) { if (next() > peer->deadline) peer->late = 5; }
int main(void) { printf("%lld\n", boot_time()); return 0; }
CODE
cat >src/util.c <<'CODE'
#include <stdbool.h>
#include <time.h>
#include "../lib/os.h"
int rotated;
void rotate(time_t at) { if (time(NULL) > at) rotated = 1; }
long long now_ms(void) { return mstime(); }
bool apart(long long from, long long to, int most) { return to - from > most; }
CODE
csnake-cc src/server.c src/util.c lib/os.c -o server
expect 0 "WARN clocks: timeouts may be missing" csnake doctor
expect 0 "\`GetCurrentTimestamp\` reaches 2 checks, such as src/server.c:5  \`GetCurrentTimestamp() >= peer->deadline\`" csnake doctor
expect 0 "\`mstime\` reaches the check at src/server.c:10" csnake doctor
expect 0 "ready, but see the lines marked WARN" csnake doctor
[[ $(named clocks) == "GetCurrentTimestamp mstime" ]] || die "doctor names these clocks: $(named clocks)"

# The line keeps what csnake.yml names already, and it works as it is printed.
echo 'faults: {clocks: [mstime]}' >>csnake.yml
[[ $(named clocks) == GetCurrentTimestamp ]] || die "doctor names a known clock: $(named clocks)"
line=$(csnake doctor | grep -o 'faults: {.*')
[[ $line == "faults: {clocks: [mstime, GetCurrentTimestamp]}" ]] || die "the line is: $line"
{ cat base.yml; echo "$line"; } >csnake.yml
expect 0 "\`GetCurrentTimestamp() >= peer->deadline\`  because it looks at time" csnake sites list --why
expect 0 "all is well" csnake doctor

# The comparison is outside, too. Naming the clock does not make it a site, so the warning about it stays.
cp base.yml csnake.yml
cat >src/server.c <<'CODE'
#include "../lib/os.h"
int late;
void sweep(long long end) { if (deadline_passed(os_ticks(), end)) late = 1; }
int main(void) { for (int i = 0; i < late; ++i) sweep(i); return late > 9 ? -1 : 0; }
CODE
csnake-cc src/server.c src/util.c lib/os.c -o server
expect 0 "\`os_ticks\` reaches \`deadline_passed\`" csnake doctor
echo 'faults: {clocks: [os_ticks]}' >>csnake.yml
expect 0 "\`deadline_passed\` seems to compare times. Add the files that declare and define it" csnake doctor
[[ "$(named clocks)/$(named helpers)" == /deadline_passed ]] || die "doctor names: $(named clocks)/$(named helpers)"

# A name in a namespace is quoted, so that the line is YAML.
cp base.yml csnake.yml
echo 'namespace os { struct Env { long long NowMicros(); }; }' >lib/env.h
printf '#include "env.h"\nlong long os::Env::NowMicros() { return 1; }\n' >lib/env.cc
cat >src/server.cc <<'CODE'
#include "../lib/env.h"
struct Peer { long long deadline; int late; };
void Sweep(os::Env& env, Peer& peer) { if (env.NowMicros() >= peer.deadline) peer.late = 1; }
int main() { return 0; }
CODE
csnake-c++ src/server.cc lib/env.cc -o server
line=$(csnake doctor | grep -o 'faults: {.*')
[[ $line == 'faults: {clocks: ["os::Env::NowMicros"]}' ]] || die "the line is: $line"
echo "$line" >>csnake.yml
expect 0 "all is well" csnake doctor

# A clock whose name says nothing is not named, but a program without any comparison with a clock is suspect.
cp base.yml csnake.yml
cat >src/server.c <<'CODE'
#include "../lib/os.h"
struct peer { long long deadline; int late; };
void sweep(struct peer* peer) { if (stamp() >= peer->deadline) peer->late = 1; }
int main(void) { struct peer peer = {0, 0}; sweep(&peer); return 0; }
CODE
csnake-cc src/server.c lib/os.c -o server
expect 0 "WARN clocks: no comparison with a clock was found" csnake doctor
expect 0 "\`faults.clocks\`, or add its file to \`project.include\`" csnake doctor
echo 'faults: {clocks: [stamp]}' >>csnake.yml
expect 0 "all is well" csnake doctor

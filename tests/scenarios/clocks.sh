#!/bin/bash
# Which clock soaks and tests get, and what the commands say of it. A time-out of a minute is part of each case, so none
# of them could end in time on the wrong clock.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
mkdir -p "$work/lease/src" && cd "$work/lease"
cat >src/lease.c <<'CODE'
// A keeper renews a lease that lasts a minute. With an argument it waits so many seconds, and ends.
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>
static _Atomic time_t renewed;
static void Renew(void) { renewed = time(0); }
static void* Keep(void* unused) {
  for (;;) {
    for (int i = 0; i < 1 + (unused == 0); ++i) Renew();
    usleep(100000);
  }
}
static int Serve(void) {
  if (time(0) - renewed > 60) return -1;
  return 0;
}
int main(int count, char** words) {
  pthread_t keeper;
  Renew();
  pthread_create(&keeper, 0, Keep, 0);
  if (count > 1) return usleep((useconds_t)(atof(words[1]) * 1e6)), Serve();
  for (;;) {
    int served = 0;
    for (int i = 0; i < 10; ++i, usleep(100000)) served += Serve() == 0;
    dprintf(1, "ops/s: %d\n", served);
  }
}
CODE
cat >csnake.yml <<'CODE'
version: 1
project: {include: ["src/**"]}
programs: [lease]
tests:
  - {adapter: command, name: follows, run: [./lease, "0.2"]}
  - {adapter: command, name: static, run: [./static, "0.2"]}
soaks:
  - {name: follows, run: [./lease], warmup: 60s, health: "ops/s: {number}", conditions: []}
  - {name: static, run: [./static], warmup: 0s}
  - {name: mistyped, run: [./lease], health: "ops/sec: {number}", timeouts: {load: 1m}}
CODE
csnake-cc -O1 src/lease.c -o lease -pthread
csnake-cc -O1 src/lease.c -o static -pthread -static
field() { python3 -c 'import json, sys; print(*sorted({str(eval(sys.argv[1], json.loads(line))) for line in sys.stdin}))' "$1"; }

expect 0 "times as fast as real time" csnake doctor --soak follows
csnake soak --soak follows --budget 50s --as-configured >said
[[ $(csnake runs --json | field clock) == simulated ]] || die "not all simulated: $(csnake runs)"
[[ $(csnake runs --json | field 'trigger_ms > 60000 and simulated_ms > trigger_ms > real_ms') == *True* ]] ||
  die "no stall outlasted the lease: $(csnake runs)"
grep -A 3 "that a trigger fired" said | grep -q "renewed > 60\|error return in Serve" || die "the lease did not end: $(<said)"

# A wrong pattern is told long before the wait for the health ends.
expect 3 'mistyped has not reported its health yet' csnake soak --soak mistyped --clock simulated

why="static keeps real time, because it is linked statically"
expect 3 "$why; --clock auto" csnake soak --soak static --clock simulated
expect 0 "soak static runs in real time: $why" csnake soak --soak static --untriggered 1
[[ $(csnake runs --json --test static | field '(clock, simulated_ms, real_ms > 0)') == "('real', 0.0, True)" ]] ||
  die "not real: $(csnake runs --json --test static)"
expect 2 "simulated" csnake soak --clock fast
expect 2 "auto, simulated or real" env CSNAKE_CLOCK=fast csnake soak

csnake run --fresh --no-soak --budget 6runs --kind delay >said
grep -q "clock: 1 of 2 tests run in simulated time" said || die "the clocks are not counted: $(<said)"
grep -q "in real time: static: $why" said || die "the reason is not told: $(<said)"
[[ $(csnake runs --json | field 'test + ":" + clock') == "follows:simulated static:real" ]] || die "$(csnake runs --json)"
expect 3 "the test static cannot run in simulated time" csnake profile --clock simulated
expect 0 "begin anew" csnake profile --clock real
[[ $(csnake runs --json | field clock) == real ]] || die "runs of two clocks are mixed: $(csnake runs --json)"
echo "clocks: good"

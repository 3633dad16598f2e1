#!/bin/bash
# strikes.sh loop|others|threads|simulated|own_clock: strikes in examples/stuck-join, and in variants of it.
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/../lib.sh"
cp -r "$here/../../examples/stuck-join" "$work/project"
cd "$work/project"

build() { make -s -B CC=csnake-cc; }
repair() { patch -s -p1 <forget-transfer.patch; }
strike() { csnake run --fresh --strikes only --budget all "$@"; }
first_id() { csnake cycles --json | python3 -c 'import json, sys; print(json.load(sys.stdin)["clusters"][0]["id"])'; }

# shellcheck disable=SC2016  # The backquotes are those of the findings.
loop() {
  build
  expect 0 'found: A recovery keeps failing in `HandleJoin` (leader.c:32)' strike --until-found
  id=$(first_id)
  expect 0 '`is_sending_state` is true in `HandleJoin` (leader.c:32) <== departs here, and fails here' csnake show "$id"
  expect 0 "3 of 3 instances stayed down with the trigger, and 0 of" csnake show "$id"
  expect 0 "run 1 of 1: a round repeats and fails" csnake repro "$id"
  expect 2 "a guard needs a soak" csnake guard "$id"
  for format in html md sarif; do
    csnake report "--$format=report.$format" >/dev/null
    grep -q HandleJoin "report.$format" || die "the $format report lacks the failing step"
  done
  expect 1 "$id" csnake gate
  csnake baseline init >/dev/null
  expect 0 "PASS" csnake gate

  # The gate of the next build makes the same strike again.
  repair
  build
  expect 0 "fixed" csnake gate --budget 5runs
  expect 0 "2 strikes made now" csnake run --fresh --strikes only --budget 2runs
  # Each baseline run shows a few other steps, but what is stored is not made again.
  csnake run -v --fresh --strikes only --budget all 2>first.log | grep -q "done: no cycle found" || die "the fix has a finding"
  csnake run -v --strikes only --budget all 2>second.log >/dev/null
  made() { grep -h '^csnake: join: ' "$@" | sed 's/: [^:]*$//' | sort -u; }
  [[ -n $(made first.log) && -z $(comm -12 <(made first.log) <(made second.log)) ]] || die "strikes were made twice"
}

others() {
  repair
  cp leader.c leader.good
  cp replica.c replica.good

  sed -i 's/^  is_sending_state = false;$/  if (is_sending_state \&\& next_chunk <= kChunks) __builtin_trap();\n&/' leader.c
  build
  expect 0 "found: Permanent failure after the event" strike --until-found
  expect 0 "leader crashes" csnake cycles
  id=$(csnake cycles | sed -n 's/.*csnake repro \(d-[0-9a-f]*\).*/\1/p')
  expect 0 "a server crashes" csnake repro "$id"
  cp leader.good leader.c

  sed -i 's/if (leader >= 0) Follow(leader);/if (leader >= 0) Follow(leader), pause();/' replica.c
  build
  expect 0 "found: A recovery stops in" strike --until-found
  cp replica.good replica.c

  # The test itself leads the servers into a loop.
  sed -i 's/if (is_sending_state) {/if (!has_joined) {/; s/refused a join/a join failed/' leader.c
  sed -i 's/^exit 1/exit 0/' test_join.sh
  build
  expect 0 "check that join intends this: without any event, its servers keep logging: a join failed" strike
  cp leader.good leader.c

  # The replica retries for ever against a leader that the test has removed.
  cat >test_join.sh <<'END'
#!/bin/sh
./leader "$TMPDIR/socket" &
leader=$!
./leader "$TMPDIR/other" &
other=$!
sleep 0.2
./replica "$TMPDIR/socket" &
sleep 2
kill $leader
sleep 3
kill $! $other
END
  build
  expect 0 "done: no cycle found" strike

  printf '#!/bin/sh\nexit 1\n' >test_join.sh
  expect 3 "no strikes: join: it fails or skips itself without any event" strike
}

# The timers of a server may run on the cycle counter, which does not follow simulated time.
own_clock() {
  sed -i "1a echo \"\${CSNAKE_SIMULATED:+not }real\" >$work/clock" test_join.sh
  clock_of_strike() { build; csnake run --fresh --strikes only --budget 15s >"$work/said" 2>&1 || true; cat "$work/clock"; }
  repair
  [[ $(clock_of_strike) == "not real" ]] || die "an ordinary program is struck in real time"
  echo 'unsigned long long Cycles(void) { return __builtin_readcyclecounter(); }' >>replica.c
  [[ $(clock_of_strike) == real ]] || die "a program with the cycle counter is struck in simulated time"
  grep -q "join is struck in real time, which is slow: .*replica may read the cycle counter" "$work/said" || die "no reason in: $(<"$work/said")"
}

# Both servers are threads of the test's own process, whose body stands in the main thread.
threads() {
  cat >both.c <<'END'
#include <pthread.h>
#include <stdlib.h>
#define main LeaderMain
#include "leader.c"
#undef main
#define main ReplicaMain
#include "replica.c"
#undef main
static char path[100];
static void* Lead(void* unused) { LeaderMain(2, (char*[]){"leader", path}); return unused; }
static void* Replicate(void* unused) { ReplicaMain(2, (char*[]){"replica", path}); return unused; }
int main(void) {
  snprintf(path, sizeof path, "%s/socket", getenv("TMPDIR"));
  pthread_t thread;
  pthread_create(&thread, NULL, Lead, NULL);
  usleep(200000);
  pthread_create(&thread, NULL, Replicate, NULL);
  sleep(2);
  return has_joined ? 0 : 1;
}
END
  cat >csnake.yml <<'END'
version: 1
tests:
  - {adapter: command, name: both, binary: both, run: [./both], work: [touch, worked]}
END
  csnake-cc -O2 both.c -o both -pthread
  expect 0 "found: A recovery keeps failing in \`HandleJoin\`" strike --until-found
  [[ -e worked ]] || die "the command of \`work\` did not run"
  repair
  csnake-cc -O2 both.c -o both -pthread
  expect 0 "done: no cycle found" strike

  # The test starts its leader last, so the replica retries for ever if a stall keeps the test from that.
  sed 's/NULL, Lead,/NULL, First,/; s/NULL, Replicate,/NULL, Lead,/; s/NULL, First,/NULL, Replicate,/
    s/^  usleep(200000);$/  usleep(2200000);\n  if (has_joined) return 1;/' both.c >late.c
  csnake-cc -O2 late.c -o both -pthread
  expect 0 "done: no cycle found" strike

  # The test gives up while its leader is stalled, and meanwhile keeps asking whether the join is done.
  sed -i 's/^  sleep(2);$/  for (int i = 0; i < 100 \&\& !has_joined; ++i) Wait(i);/' both.c
  sed -i 's/^int main(void) {$/static void Wait(int i) { if (i > 50) usleep(1); if (i > 51) usleep(1); if (i > 52) usleep(1); usleep(20000); }\n&/' both.c
  csnake-cc -O2 both.c -o both -pthread
  expect 0 "done: no cycle found" strike
}

# One thread drives a leader and a follower through a simulated network. The leader sends its snapshot only once.
simulated() {
  cat >cluster.c <<'END'
enum Kind { kNone, kAppend, kSnapshot };
static enum Kind in_flight;
static int has_sent_snapshot, has_snapshot, is_refused, refusals, committed;
int SendMessage(enum Kind kind) {
  if (in_flight != kNone) return -1;
  in_flight = kind;
  return 0;
}
void CatchUp(void) {
  if (has_sent_snapshot) {
    if (refusals > 1) refusals = 1;
    SendMessage(kAppend);
    return;
  }
  has_sent_snapshot = 1;
  SendMessage(kSnapshot);
}
void Lead(void) {
  if (is_refused) CatchUp();
  else SendMessage(kAppend);
}
void Commit(void) {
  if (committed < 1000) ++committed;
  if (is_refused) is_refused = 0;
  if (refusals > 0) refusals = 0;
}
void Follow(void) {
  if (in_flight == kSnapshot) has_snapshot = 1;
  if (has_snapshot) Commit();
  else is_refused = 1, ++refusals;
  in_flight = kNone;
}
int main(void) {
  for (int tick = 0; tick < 500; ++tick) Lead(), Follow();
  return committed > 400 ? 0 : 1;
}
END
  cat >csnake.yml <<'END'
version: 1
tests:
  - {adapter: command, name: cluster, binary: cluster, run: [./cluster]}
END
  csnake-cc -O2 cluster.c -o cluster
  expect 0 "found: A recovery keeps failing" strike --until-found
  expect 0 "has_sent_snapshot" csnake show "$(first_id)"
  sed -i 's/^  has_sent_snapshot = 1;$//; s/SendMessage(kSnapshot);/has_sent_snapshot = SendMessage(kSnapshot) == 0;/' cluster.c
  csnake-cc -O2 cluster.c -o cluster
  expect 0 "done: no cycle found" strike

  sed -i 's/SendMessage/Put/g' cluster.c
  csnake-cc -O2 cluster.c -o cluster
  expect 3 "no strikes: cluster: it has no connection, timer or sending call to disturb" strike
}

"$1"
echo "strikes $1: good"

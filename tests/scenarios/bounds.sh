#!/bin/bash
# A budget, SIGTERM and run.jobs bound a command, whatever its tests and soaks do.
# What hangs here sleeps for longer than `timeout` waits, so no assertion depends on the speed of the machine.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
cd "$work"
cat >worker.c <<'EOF'
#include <sys/resource.h>
#include <unistd.h>
static int Step(int n) {
  if (n < 0) return -1;
  return usleep(1000);
}
int main(int count, char** arguments) {
  const char mode = count > 1 ? arguments[1][0] : 0;
  if (mode == 'l') setrlimit(RLIMIT_FSIZE, &(struct rlimit){8192, 8192});
  for (int i = 0; i < 3 || mode == 'f'; ++i) Step(i);
  return 0;
}
EOF
csnake-cc -O1 worker.c -o worker
configure() {
  rm -rf .csnake
  printf '%s\n' 'version: 1' 'programs: [worker]' "$@" >csnake.yml
}
good='{adapter: command, name: good, run: [./worker]}'
hangs='{adapter: command, name: blocked, run: [sh, -c, "touch began; sleep 1000"]}'

configure "tests: [$hangs, $good]"
expect 0 "left out: blocked: the budget cut off its run" timeout 60 csnake run --budget 4s --jobs 1
expect 0 "0 of 0 runs" csnake runs --test blocked
csnake runs --test good --json | grep -q '"fault"' || die "the test that hangs kept the good one from its experiments"

# SIGTERM does not wait for a test.
terminate() { # terminate COMMAND...: sends SIGTERM once the file `began` exists.
  rm -f began
  timeout -s KILL 60 "$@" &
  until [[ -e began ]] || ! kill -0 $! 2>/dev/null; do sleep 0.05; done
  kill -TERM $!
  wait $!
}
configure "tests: [$hangs, $good]"
expect 143 "interrupted" terminate csnake run

configure 'tests: [{adapter: list, list: [sh, -c, "touch began; sleep 1000"], run: [./worker, "{test}"]}]'
expect 3 "the budget cut off \`sh -c 'touch began; sleep 1000'\`" timeout 50 csnake run --budget 1s
expect 143 "listed the tests" terminate csnake run

configure "tests: [{adapter: command, name: killer, run: [sh, -c, 'kill -KILL \$PPID; sleep 1000']}, $good]"
expect 0 "killer takes no part" timeout 60 csnake profile
grep -q "parent process" .csnake/logs/killer.log || die "the log does not name the cause"

# A test that limits the size of its files can still be recorded; one that spoils every recording ends the command.
configure 'tests: [{adapter: command, name: thrifty, run: [./worker, limit]}]'
expect 0 "1 tests take part" csnake profile
configure "tests: [{adapter: command, name: spoils, run: [sh, -c, './worker; truncate -s 0 \$CSNAKE_SPOOL/*.spool']}]"
expect 3 "the runs of spoils record nothing" csnake profile
expect 0 "0 of 0 runs" csnake runs

mkdir own
configure "tests: [{adapter: command, name: tidy, dir: own, run: [sh, -c, '../worker; rmdir ../own']}, $good]"
expect 0 "own is gone: did a test delete it?" csnake profile
expect 0 "own is gone: did a test delete it?" csnake profile
rm -rf .csnake
expect 3 "cannot enter" csnake profile

configure 'soaks: [{name: mute, run: [./worker, forever], health: "ops/s: {number}"}]'
said=$(timeout 60 csnake soak --budget 1s 2>&1) && die "a soak that never got ready passed: $said"
[[ $said == *"the budget cut off soak mute, which had not reported its health"* ]] || die "$said"
expect 2 "run.jobs" csnake gate --jobs none

first=$(sed -n 's/^Cpus_allowed_list:[[:space:]]*\([0-9]*\).*/\1/p' /proc/self/status)
taskset -c "$first" csnake doctor --no-try | grep -E -q 'processors: (1 \(processor affinity|0\.[0-9]+ \(cgroup quota)' ||
  die "doctor does not follow the affinity"

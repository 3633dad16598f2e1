#!/bin/bash
# Tests and soaks that signal their supervisor, delete their folders or freeze are named, and leave nothing running.
# They signal only what csnake started for them, and csnake has a session of its own.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
cd "$work"
cat >worker.c <<'END'
#include <stdlib.h>
#include <unistd.h>
static int Step(int n) {
  if (n < 0) return -1;
  return usleep(1000);
}
int main(int count, char** arguments) {
  for (int i = 0; i < 3 || (count > 1 && arguments[1][0] == 'f'); ++i)
    if (Step(i) != 0) return 1;
  return 0;
}
END
csnake-cc -O1 worker.c -o worker
cat >bad.sh <<'END'
setsid sleep 1000 &
echo $! >>pids
./worker
case $1 in
  group) kill -TERM 0 ;;
  supervisor) kill -KILL "$(cut -d ' ' -f 4 "/proc/$PPID/stat")" ;;
  freezes) kill -STOP $! $$ ;;
  record) exec rm -r "${CSNAKE_SPOOL:?}" ;;
  scratch) exec rm -r "${TMPDIR:?}" ;;
  *) kill "-$1" $PPID ;;
esac
sleep 1000
END
configure() {
  rm -rf .csnake
  printf '%s\n' 'version: 1' 'programs: [worker]' "$@" >csnake.yml
}
alone() { timeout -s KILL 120 setsid -w csnake "$@"; }
has() { [[ $said == *"$1"* ]] || die "csnake did not say '$1' but: $said"; }
nothing_is_left() {
  local pid
  [[ -s pids ]] || die "no program has run"
  while read -r pid; do
    ! grep -qs sleep "/proc/$pid/cmdline" || die "process $pid still runs"
  done <pids
  rm pids
}
good='{adapter: command, name: good, run: [./worker]}'
signals=(TERM KILL STOP INT HUP)

tests=$good
for kind in "${signals[@]}" group supervisor freezes record scratch; do
  tests+=", {adapter: command, name: $kind, run: [sh, bad.sh, $kind]}"
done
configure "tests: [$tests]"
for call in run profile; do # The second call knows the reasons from the store.
  said=$(alone $call 2>&1) || die "csnake $call failed: $said"
  for name in "${signals[@]}"; do has "left out: $name: misbehaves: it sent SIG$name to its parent process"; done
  has "left out: group: red"
  has "left out: supervisor: misbehaves: its supervisor was killed"
  has "left out: freezes: misbehaves: it froze"
  has "left out: record: misbehaves: it deleted the folder in CSNAKE_SPOOL"
done
nothing_is_left
for name in good scratch; do # Each run has its own TMPDIR, so deleting it harms nobody.
  [[ $(csnake runs --test $name --json) == *'"fault"'* ]] || die "$name had no experiment"
done

cp bad.sh kept.sh
echo ./worker >bad.sh
expect 0 "11 tests take part" alone profile
mv kept.sh bad.sh

# These misbehave only under a fault.
mkdir own
configure "tests: [$good, {adapter: command, name: tidy, dir: own, run: [sh, -c, '../worker || rmdir ../own']}," \
  "  {adapter: command, name: panics, run: [sh, -c, './worker || kill \$PPID']}]"
said=$(alone run --jobs 1 2>&1) || die "csnake run failed: $said"
has "left out: tidy: its working directory"
has "an experiment with panics counts as a failed run: it sent SIGTERM to its parent process"

soak() { # soak KIND CAUSE
  configure "soaks: [{name: bad, run: [sh, bad.sh, $1], health: 'ops/s: {number}'}]"
  expect 3 "$2" alone soak --jobs 1
  nothing_is_left
}
for name in "${signals[@]}"; do soak "$name" "it sent SIG$name to its parent process"; done
soak group "signal 15"
soak supervisor "its supervisor was killed"
soak freezes "it froze"
mkdir own
configure "soaks: [{name: bad, dir: own, run: [sh, -c, 'rmdir ../own; exit 1'], health: 'ops/s: {number}'}]"
expect 3 "own is gone" alone soak --jobs 1

# Ctrl-C gives a harness the time to clean up.
cat >harness.sh <<'END'
trap 'sleep 0.1 && rm harness.pid' EXIT
sleep 1000 &
echo $! >>pids
echo $$ >harness.pid
wait
END
configure "soaks: [{name: tidy, run: [bash, harness.sh], health: 'ops/s: {number}'}]"
interrupt() {
  timeout --foreground -s KILL 120 setsid csnake soak --jobs 1 &
  until [[ -s harness.pid ]] || ! kill -0 $! 2>/dev/null; do sleep 0.05; done
  kill -INT $!
  wait $!
}
expect 130 "" interrupt
nothing_is_left
[[ ! -e harness.pid ]] || die "the harness could not clean up"

#!/bin/bash
# `csnake doctor` tries soaks: a server that answers datagrams, with a load that goes by the clock or waits for answers.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
mkdir -p "$work/p/src" && cd "$work/p"
cat >src/server.c <<'END'
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
int Recover(FILE* log);
int Compact(const char* path);
int main(int argc, char** argv) {
  struct sockaddr_in at = {.sin_family = AF_INET, .sin_port = htons(atoi(argv[1])), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  const int fd = socket(AF_INET, SOCK_DGRAM, 0);
  if (argc != 3 || bind(fd, (struct sockaddr*)&at, sizeof at) != 0) return puts("usage: server PORT LOG"), 1;
  FILE* log = fopen(argv[2], "r");
  if (log) Recover(log);
  fclose(fopen(argv[2], "w"));
  puts("serving"), fflush(stdout);
  for (char c = 0;;) {
    socklen_t size = sizeof at;
    recvfrom(fd, &c, 1, 0, (struct sockaddr*)&at, &size);
    if (c == 'c') Compact(argv[2]);
    sendto(fd, &c, 1, 0, (struct sockaddr*)&at, size);
  }
}
END
cat >src/log.c <<'END'
#include <stdio.h>
int Recover(FILE* log) {
  int entries = 0;
  for (int i = 0; i < 3 + entries; ++i) entries += fgetc(log) > 0;
  return entries;
}
int Compact(const char* path) {
  while (remove(path) == 0) puts("once more");
  while (rename("a", path) == 0) puts("once more");
  return 0;
}
END
cat >load.py <<'END'
import select, socket, sys, time
port, waits = int(sys.argv[1]), sys.argv[2] == "closed"
link = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
send = report = time.monotonic()
answers = 0
while True:
    now = time.monotonic()
    if now >= send:
        link.sendto(b"r", ("127.0.0.1", port))
        send = float("inf") if waits else send + 0.005
    if now >= report + 0.2:
        print("answers/s:", answers / (now - report), flush=True)
        report, answers = now, 0
    if select.select([link], [], [], max(0, min(send, report + 0.2) - now))[0]:
        answers += len(link.recv(1))
        send = time.monotonic() + 0.005 if waits else send
END
cat >csnake.yml <<'END'
version: 1
project: {include: ["src/**"]}
soaks:
  - name: echo
    servers: [{name: s, run: [./server, "{port:s}", "{dir}/log"], ready: {log: serving}}]
    run: [python3, load.py, "{port:s}", "{load}"]
    vary: {load: [open, closed]}
    warmup: 100ms
    health: "answers/s: {number}"
    auto_events: []
    events: [{name: again, restart: s}]
END
csnake-cc src/*.c -o server
with() { sed "$1" csnake.yml >other.yml; }
left_nothing() {
  ! pgrep -f "$work/tmp/" >/dev/null || die "a server still runs"
  [[ -z $(find "$work/tmp" -type f) && ! -e .csnake/campaign ]] || die "something was stored"
}
mkdir "$work/tmp" && export TMPDIR=$work/tmp

# decided COMMAND...: a hiccup of the machine may leave the kind of load open, but not three times in a row.
decided() {
  for _ in 1 2 3; do
    "$@" >said 2>log || die "$(cat said log)"
    grep -q 'load: not known\|"kind": *"not known"' said || return 0
  done
  die "the kind of load is never decided: $(<said)"
}

decided csnake doctor
grep -q "trying one soak .* s at most" log || die "the time is not announced: $(<log)"
for line in "health: [0-9]" "load: open-loop: after a pause of the server" "processors: 0\.[0-9]* of" \
  "src/log.c: Compact [0-9]*, Recover" "reached later: [0-9]* by \"again\"" "other choices of .vary. were not tried"; do
  grep -q "$line" said || die "no '$line' in: $(<said)"
done
with 's/^    events:.*/    signals: [{name: lag, run: [echo, "7"], at_most: 10}]/'
decided csnake --config other.yml doctor -q --json --soak load=closed
python3 - said <<'END' || die "$(<said)"
import json, sys
[soak] = json.load(open(sys.argv[1]))["soaks"]
assert soak["tried"] and soak["settings"] == {"load": "closed"} and soak["health"]["mean"] > 0
assert soak["signals"] == {"lag": 7}
assert soak["load"]["kind"] == "closed-loop"
assert soak["unreached"][0]["file"] == "src/log.c"
END
left_nothing

with 's|, "{dir}/log"||'
expect 3 "usage: server PORT LOG" csnake --config other.yml doctor
expect 0 "all is well" csnake --config other.yml doctor --no-try
with 's|answers/s|replies|'
expect 3 "| answers/s:" csnake --config other.yml doctor --wait 1s
with 's|log: serving|log: never|'
expect 3 "did not start in time (--wait): its whole start gets 200ms, so try --wait 800ms" csnake --config other.yml doctor --wait 200ms
with 's|run: \[./server|run: [./sever|'
expect 2 "server s: $work/p/sever does not exist" csnake --config other.yml doctor
cp "$(type -P true)" plain
with 's|run: \[./server|run: [./plain|'
expect 0 "all is well" csnake --config other.yml doctor --no-try # A server needs no hooks.
expect 3 "server s ended with exit 0 before it was ready" csnake --config other.yml doctor
with 's|, "{dir}/log"||'
expect 3 "load closed: not tried: the --budget is spent" csnake --config other.yml doctor --soak echo --budget 1ns
expect 5 "no soak of csnake.yml matches" csnake doctor --soak other
expect 2 "cannot read --wait" csnake doctor --wait soon

# No try makes a power loss, so a warning about that could never be removed.
with 's/^    events:.*//; /auto_events/d'
csnake --config other.yml doctor >said 2>log || die "$(cat said log)"
grep -q "left to .csnake soak.: .*power_loss" said || die "the event is not named: $(<said)"
! grep -q "events that were not tried: .*power_loss" said || die "the time is blamed: $(<said)"

# A server without hooks that starts only once.
clang-22 src/*.c -o plain
cat >once.sh <<'END'
[ ! -e "$2" ] || { echo "not a second time"; exit 1; }
echo $$ >"$2.pid"
[ -z "$BLIND" ] || unset LD_PRELOAD
exec ./plain "$@"
END
cat >nap.sh <<'END'
kill -STOP "$(cat "$1")" && sleep 6 && kill -CONT "$(cat "$1")"
END
once='s|run: \[./server|run: [sh, once.sh|'
with "$once"
expect 3 "not a second time" csnake --config other.yml doctor
with "$once"'; s|restart: s}|kill: s}, {name: nap, run: [sh, nap.sh, "{dir:s}/log.pid"]}|'
expect 0 "disturbed by: a pause of the server, nap, again" csnake --config other.yml doctor
with "$once"'; s|^    events:.*|    env: {BLIND: "1"}|'
expect 0 "slow messages of s: LD_PRELOAD" csnake --config other.yml doctor --clock real

# Ctrl-C while the system runs. It waits for a health that never comes, or it could be done before the signal.
with 's|answers/s|replies|'
python3 - <<'END' || die "an interrupt is not obeyed"
import signal, subprocess, time
with subprocess.Popen(["csnake", "--config", "other.yml", "doctor", "--wait", "10m"], stderr=subprocess.PIPE) as doctor:
    doctor.stderr.readline()
    time.sleep(0.3)
    doctor.send_signal(signal.SIGINT)
    assert doctor.wait() == 130, doctor.returncode
END
left_nothing
echo "doctor: good"

#!/bin/bash
# held.sh driver|body|limit: a cycle closes in a held test that has a driver process, or a test body beside its server, or a
# limit that no test reaches.
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/../lib.sh"
cd "$work"
cp "$here/suites/sync.c" .
csnake-cc sync.c -o sync -pthread
cat >driver.sh <<'END'
./sync serve "$1" >"$TMPDIR/log" &
sleep 1
kill -USR1 $!
until grep -q "in sync" "$TMPDIR/log"; do sleep 0.5; done
kill $!
END

# configure COMMAND [ENV]: one test with little data, and one with much.
configure() {
  rm -rf .csnake
  cat >csnake.yml <<END
version: 1
tests:
  - {adapter: command, name: few, binary: sync, run: [$1, "2"], env: {${2:-}}}
  - {adapter: command, name: many, binary: sync, run: [$1, "200"], env: {${2:-}}}
faults: {delay: {max_total: 48s}}
run: {clock: simulated, timeout: {min: 200s}}
END
}

# first VERDICT: prints the id of the first finding, which has to have this verdict.
first() {
  csnake cycles --json | python3 -c '
import json, sys
first = json.load(sys.stdin)["clusters"][0]
assert first["verdict"] == sys.argv[1], first
assert {fault["function"] for fault in first["cycles"][0]["faults"]} == {"load", "check"}, first
print(first["id"])' "$1"
}

driver() {
  configure "sh, driver.sh"
  sed -i 's/binary: sync,/& private: [sync],/' csnake.yml  # Each run of a trial then has its own copy of the program.
  expect 0 "the loop at sync.c:23 closed in the test many" csnake run --budget all
  id=$(first conditional)
  expect 0 "held test many" csnake show "$id"
  expect 0 "stayed" csnake repro "$id" --times 1
  expect 2 "a guard needs a soak" csnake guard "$id"
}

body() {
  configure "./sync, test"
  csnake run --no-soak --budget all >/dev/null
  id=$(first plausible)
  expect 0 '"result": "closed"' csnake soak --in-tests "$id" --json
  expect 0 "finding $(first conditional), conditional" csnake show "$id"

  configure "./sync, test" 'BACK_OFF: "1"'
  expect 0 "did not close in the test many: the slowed recovery finished" csnake run --budget all
  first plausible >/dev/null

  configure "./sync, inline"
  expect 0 "many cannot be held: the loop stops with the test's driver" csnake run --budget all
  first plausible >/dev/null
}

limit() {
  cp "$here/suites/buffer.c" .
  csnake-cc buffer.c -o sync -pthread
  sed -i 's/sync serve/sync/' driver.sh
  configure "sh, driver.sh"
  expect 0 "the loop at buffer.c:20 closed in the test many" csnake run --budget all
  id=$(csnake cycles --json | python3 -c '
import json, sys
first = json.load(sys.stdin)["clusters"][0]
lowered = first["soak"]["lowered_limit"]
assert first["verdict"] == "conditional" and lowered["check"]["function"] == "buffer_write", first
assert abs(lowered["usual_headroom"] - (256 << 20)) < 2000 and 50_000 < lowered["headroom"] < 300_000, lowered
print(first["id"])')
  expect 0 "was lowered from 268.4M to" csnake show "$id"

  configure "sh, driver.sh" 'THROTTLE: "1"'
  expect 0 "did not close in the test many" csnake run --budget all
  ! csnake cycles --json | grep '"conditional"' || die "the loop has closed although the writes are refused"
}

"$1"

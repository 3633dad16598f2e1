#!/bin/bash
# A project's life with the gate, in a real git repository: what its pipeline says about each commit.
# Other programs keep nothing, the processors or the disk busy.
#   history.sh                        The load changes with each commit, and TEST_SEED chooses the first.
#   history.sh idle|processors|disk   All commits get this load.
. "$(dirname "$0")/lib.sh"
command -v git >/dev/null || { echo "git is not installed"; exit 1; }
export GIT_AUTHOR_NAME=Ann GIT_AUTHOR_EMAIL=ann@example.org GIT_COMMITTER_NAME=Ann GIT_COMMITTER_EMAIL=ann@example.org GIT_CONFIG_GLOBAL=/dev/null
cp -r "$here/history" "$work/shop" && cd "$work/shop"
# The shop's timeout is 100 ms. With the default windows, each gate would need four minutes to confirm its outage.
sed -i 's/warmup: 1s,/& longest_timeout: 5s, horizon: 1m,/' csnake.yml
printf '%s\n' .csnake/ shop '*.log' '*.xml' >.gitignore
git init -q -b main .
number=0
loads=(idle processors disk)
(($# == 0)) || loads=("$@")
keep_busy() {
  jobs -p | xargs -r kill
  wait
  case $1 in
    idle) ;;
    processors) for _ in $(seq "$(nproc)"); do while :; do :; done & done;;
    disk) while dd if=/dev/zero of="$work/load" bs=1M count=256 conv=fsync status=none; do :; done &;;
    *) die "no such load: $1";;
  esac
}
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$work"' EXIT

# verdict CODE TEXT MESSAGE: commits everything; the pipeline builds and judges it. The gate ends with CODE and says TEXT, and its report has
# one failure for a verdict that fails the build.
verdict() {
  local code=$1 text=$2 message=$3 rc=0 start failures load=${loads[(number + ${TEST_SEED:-1}) % ${#loads[@]}]}
  keep_busy "$load"
  git add -A && git commit -q --allow-empty -m "$message"
  csnake-c++ -std=c++20 -O1 src/shop.cc -o shop -pthread
  start=$SECONDS; rm -f gate.xml
  csnake gate --changed-since HEAD~1 --budget 6m --report junit=gate.xml >gate.log 2>&1 </dev/null || rc=$?
  failures=$(grep -o 'failures="[0-9]*"' gate.xml | head -n 1 | tr -dc 0-9) || true
  printf '%2d  %-40s %-10s exit %d  %3d s  %s\n' $((++number)) "$message" "$load" "$rc" $((SECONDS - start)) "$(tail -n 1 gate.log | cut -c 1-150)"
  [[ $rc == "$code" && $(<gate.log) == *"$text"* && $failures == $((code == 1)) ]] || { cat gate.log; die "expected exit $code, '$text' and a report that says so"; }
}
day() { date -d "$1" +%F; }
retries() { sed -i "s/attempt < [0-9]*)/attempt < $1)/" src/shop.cc; }

verdict 0 "no finding" "a shop"
retries 6
verdict 1 "a new metastable failure" "customers ask again"
id=$(grep -o 'csnake repro c-[0-9a-f]*' gate.log | head -n 1 | cut -d ' ' -f 3)
csnake baseline accept "$id" >/dev/null
verdict 0 "1 known" "the project knows of it"
sed -i '1i // The shop of the corner.\n' src/shop.cc
verdict 0 "1 known" "all lines move"
sed -i 's/\bServe\b/ServeCustomers/' src/shop.cc
verdict 0 "1 known" "a function on it has another name"
sed -i 's/name: few/name: three/' csnake.yml
verdict 0 "1 known" "a test has another name"
expect 0 "RUN_SERIAL ON SKIP_RETURN_CODE 3 LABELS csnake" csnake guard "$id"
expect 1 "is back" csnake guard --run "csnake-guards/$id.yml"
retries 1
verdict 0 "1 fixed" "customers ask once"
expect 0 "is not back" csnake guard --run "csnake-guards/$id.yml"
csnake baseline prune >/dev/null
retries 6
verdict 1 "a new metastable failure" "customers ask again, again"
id=$(grep -o 'csnake repro c-[0-9a-f]*' gate.log | head -n 1 | cut -d ' ' -f 3)
csnake triage set "$id" accepted --reason "back-off comes next week" --owner ann --expires "$(day tomorrow)" >/dev/null
verdict 0 "accepted until" "a decision for a week"
sed -i "s/expires: [0-9-]*/expires: $(day yesterday)/" csnake-triage.yml
verdict 1 "a decision expired" "the week is over"
csnake triage clear "$id" >/dev/null && csnake baseline update >/dev/null
rm -r csnake-guards  # The baseline file excuses no guard.
sed -i 's/^void GiveUp/\/\/ Who waited too long.\n&/' src/shop.cc
verdict 0 "1 known" "a comment"
sed -i '/name: answers/a\  - {adapter: command, name: deliveries, run: [sh, -c, "exit 1"]}' csnake.yml
csnake profile >profile.log 2>&1 </dev/null
verdict 0 "left out: deliveries: red" "a test is broken"
sed -i '/name: deliveries/s/exit 1/mkdir 1.log || mkdir 2.log || mkdir 3.log/' csnake.yml  # The first runs choose its network and clock, and pass.
csnake profile >profile.log 2>&1 </dev/null
verdict 0 "left out: deliveries: flaky" "a test is flaky"
git rm -q csnake-baseline.json
verdict 1 "a new metastable failure" "the baseline is deleted"
git revert --no-edit HEAD >/dev/null
git checkout -q -b opening-hours HEAD~3
sed -i 's/milliseconds(10))/milliseconds(20))/' src/shop.cc
git commit -q -a -m "tests wait longer" && git checkout -q main && git merge -q --no-edit opening-hours
verdict 0 "1 known" "a branch is merged"
git clone -q --depth 1 "file://$PWD" ../clone && cp -r .csnake ../clone && cd ../clone
verdict 0 "1 known" "a shallow clone"

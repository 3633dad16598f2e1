#!/bin/bash
# The gate of a pull request against ten kinds of change that bring a retry storm, with and without a cache.
#   storms.sh [KIND...]   these kinds side by side, or all of them: the commit before passes, and the change fails
#   storms.sh healthy     ten gates of one healthy build in a row, which all pass
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
export GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org GIT_CONFIG_GLOBAL=/dev/null
trap 'wait; rm -rf "$work"' EXIT

# The shop of history.sh at a fifth of its size: 50 customers a second come, and 200 can be served.
cp -r "$here/storms" "$work/base" && cd "$work/base"
sed -e '/^void Serve/,/^}/s/milliseconds(1)/milliseconds(kServeMs)/; s/milliseconds(1))/milliseconds(10))/' \
  -e 's/milliseconds(100)/milliseconds(kTimeoutMs)/; s/attempt < 1)/attempt < Attempts())/; s/3333/20000/; s/% 300/% 50/' \
  -e 's/^#include <thread>/&\n\n#include "settings.h"/' "$here/history/src/shop.cc" >src/shop.cc
cat >csnake.yml <<'YAML'
version: 1
project: {name: shop, include: ["src/**"]}
soaks:
  - {name: customers, run: [sh, soak.sh], env: {BY_SETTINGS: "1"}, warmup: 1s, health: "ops/s: {number}"}
programs: [shop]
run: {jobs: 2}
profiles:
  pr: {budget: 15m, changed_since: HEAD~1}
YAML
echo 'BY_SCRIPT=1 LD_LIBRARY_PATH=. exec ./shop' >soak.sh
echo 1 >shop.conf
echo 'int ByLibrary(void) { return 1; }' >policy.c
printf '%s\n' 'cc -shared -fPIC policy.c -o libpolicy.so' \
  'csnake-c++ -std=c++20 -O1 -DBY_FLAG=1 src/shop.cc -o shop -pthread -L. -lpolicy' >build.sh
printf '%s\n' .csnake/ shop '*.so' '*.log' >.gitignore
commit() { # builds only what changed, as a build system would
  git add -A
  git diff --cached --quiet -- src policy.c build.sh || sh -e build.sh
  git commit -q --allow-empty -m next
}
git init -q . && commit && commit

gate() { # gate CODE WHAT
  local rc=0 start=$SECONDS
  csnake gate --profile pr >gate.log 2>&1 </dev/null || rc=$?
  printf '%-28s exit %d  %3d s  %s\n' "$2" "$rc" $((SECONDS - start)) "$(tail -n 1 gate.log | cut -c 1-130)"
  [[ $rc == "$1" ]] || die "$2: expected exit $1: $(<gate.log)"
}

try() {
  cp -a "$work/base" "$work/$1" && cd "$work/$1"
  case $1 in
    time-out) sed -i 's/kAttempts = 1/kAttempts = 6/; s/kTimeoutMs = 100/kTimeoutMs = 60000/' src/settings.h;;
    slower) sed -i 's/kAttempts = 1/kAttempts = 3/; s/kServeMs = 5/kServeMs = 2/' src/settings.h;;
  esac
  commit
  gate 0 "$1, before"
  case $1 in
    source) sed -i 's/attempt < Attempts()/attempt < 6 * Attempts()/' src/shop.cc;;
    time-out) sed -i 's/kTimeoutMs = 60000/kTimeoutMs = 100/' src/settings.h;;
    slower) sed -i 's/kServeMs = 2/kServeMs = 10/' src/settings.h;;
    flag) sed -i 's/BY_FLAG=1/BY_FLAG=6/' build.sh;;
    library) sed -i 's/return 1/return 6/' policy.c;;
    file) echo 6 >shop.conf;;
    new-file) echo 6 >local.conf;;
    script) sed -i 's/BY_SCRIPT=1/BY_SCRIPT=6/' soak.sh;;
    settings) sed -i 's/BY_SETTINGS: "1"/BY_SETTINGS: "6"/' csnake.yml;;
    variable) export BY_JOB=6;;
    *) die "no such kind: $1";;
  esac
  commit
  cp -a . "../$1.cold" && rm -r "../$1.cold/.csnake"
  (cd "../$1.cold" && gate 1 "$1, without a cache") &
  gate 1 "$1, with a cache"
  wait $!
}

if [[ ${1:-} == healthy ]]; then
  for number in {1..10}; do gate 0 "healthy, gate $number"; done
  exit 0
fi
(($# > 0)) || set -- source time-out slower flag library file new-file script settings variable
# A gate's budget is real time, so no more of them run at once than can share the cores within it.
kinds=() at_once=$((2 * $(nproc)))
for kind in "$@"; do
  ((${#kinds[@]} < at_once)) || wait "${kinds[-at_once]}"
  try "$kind" &
  kinds+=($!)
done
for kind in "${kinds[@]}"; do wait "$kind"; done

#!/bin/bash
# Soak trials count only for the programs, work tree and settings that they were made with, though no test uses these.
# A gate passes only with the required trials of this very build.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
export GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org GIT_CONFIG_GLOBAL=/dev/null
mkdir -p "$work/base/src" && cd "$work/base"
sed 's/attempt < 1)/attempt < 1 * ATTEMPTS * atoi(getenv("ATTEMPTS")))/' "$here/history/src/shop.cc" >src/shop.cc
cat >csnake.yml <<'YAML'
version: 1
project: {name: shop, include: ["src/**"]}
soaks:
  - {name: customers, run: [sh, soak.sh], warmup: 1s, health: "ops/s: {number}", conditions: []}
programs: [shop]
YAML
printf '%s\n' '. ./limits.conf' 'export ATTEMPTS' 'exec ./shop' >soak.sh
echo 'ATTEMPTS=1' >limits.conf
echo 'csnake-c++ -std=c++20 -O1 -DATTEMPTS=1 src/shop.cc -o shop -pthread' >build.sh
printf '%s\n' .csnake/ shop >.gitignore
git init -q . && git add -A && git commit -qm "a shop" && sh build.sh

# change FILE EDIT: a copy of the project and its campaign, one commit later.
change() {
  cd "$work" && rm -rf now && cp -a base now && cd now
  sed -i "$2" "$1" && git commit -qam "$1"
  [[ $1 != src/* && $1 != build.sh ]] || sh build.sh
}

expect 3 "--budget" csnake gate --budget 1s --clock real  # A second is enough in simulated time.
expect 0 "(3 of 3 required)" csnake gate --changed-since HEAD --budget 5m
expect 0 "PASSED" csnake gate

cp -a "$work/base" "$work/now" && cd "$work/now"
mkdir csnake-guards
guard() { printf '%s\n' 'version: 1' 'finding: c-000000000001' 'story: a storm' 'soak: customers' 'fault: delay' "at: '$1'" 'length_ms: 700' >csnake-guards/one.yml; }
guard 'Deleted (src/deleted.cc): for (;;)' && git add -A
expect 3 "guard c-000000000001 could not run" csnake gate
guard 'Serve (src/shop.cc): while (true) {'
expect 3 "lacks 1 of 4 required trials" csnake gate
echo 'ATTEMPTS=6' >local.conf && git add -A
expect 3 "local.conf is new" csnake gate

for kind in "soak.sh s/exec/exec env/" "limits.conf s/=1/=6/"; do
  change "${kind%% *}" "${kind#* }"
  expect 2 "${kind%% *} changed" csnake gate
done
expect 5 "limits.conf changed, so its trials are forgotten" csnake soak --budget 1s --clock real
change csnake.yml 's/warmup: 1s/warmup: 2s/'
expect 2 "the settings of soak customers changed" csnake gate
echo '// Open late.' >>src/shop.cc
expect 3 "src/shop.cc was edited after the build" csnake gate --changed-since HEAD --budget 1m
rm shop
expect 3 "shop does not exist" csnake gate

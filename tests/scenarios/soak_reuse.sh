#!/bin/bash
# Soak trials count only for the program, script and settings that they were made with, though no test uses these.
#   soak_reuse.sh            the gate refuses old trials, and makes new ones
#   soak_reuse.sh verdicts   each change brings a retry storm, which the gate must confirm in spite of its old trials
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

if [[ ${1:-} == verdicts ]]; then
  expect 0 "PASSED" csnake gate --budget 3m
  for kind in "src/shop.cc s/< 1 \* A/< 6 * A/" "build.sh s/=1/=6/" "limits.conf s/=1/=6/"; do
    change "${kind%% *}" "${kind#* }"
    expect 1 "FAILED" csnake gate --changed-since HEAD~1 --budget 4m
    echo "${kind%% *}: the storm is confirmed"
  done
  exit 0
fi

expect 0 "trials made now" csnake soak --untriggered 1
for kind in "soak.sh s/exec/exec env/" "limits.conf s/=1/=6/"; do
  change "${kind%% *}" "${kind#* }"
  expect 2 "${kind%% *} changed" csnake gate
done
expect 0 "limits.conf changed, so its trials are forgotten" csnake soak --untriggered 1
change csnake.yml 's/warmup: 1s/warmup: 2s/'
expect 2 "the settings of soak customers changed" csnake gate
echo '// Open late.' >>src/shop.cc
expect 5 "src/shop.cc was edited after the build" csnake gate --changed-since HEAD --budget 1s
rm shop
expect 3 "shop does not exist" csnake gate

#!/bin/bash
# recipes.sh NAME: from an empty folder to the table of what the system survives, with a fault of a link.
# Root sees the servers that ./dev has unpacked, in a mount namespace of its own.
unpacked=$(dirname "$0")/../../build/recipes/usr
if [[ $# == 1 && $1 != http && $EUID == 0 && -d $unpacked ]]; then
  # shellcheck disable=SC2016
  exec unshare --mount sh -ec 'mount -t overlay overlay -o "lowerdir=$0:/usr" /usr; exec "$@"' "$unpacked" "$0" "$1" unpacked
fi
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/lib.sh"
chmod 755 "$work"
cd "$work"
expect 2 "there are: etcd, galera" csnake init --from "../$1"
echo mine >load.py
expect 2 "nothing was written" csnake init --from "$1"
[[ $(ls) == load.py && $(<load.py) == mine ]] || die "init has touched the folder"
rm load.py

csnake init --from "$1" >said
if grep "micromamba install" said; then exit 77; fi
! grep "apt-get install" said || die "packages are missing"
victim=$(sed -n 's/^      - name: //p' csnake.yml | head -n 1)
if grep -q "count:" csnake.yml; then victim=${victim}1; fi
if grep -q "roles:" csnake.yml; then victim=leader; fi
lines="$(wc -l <csnake.yml) lines of csnake.yml and $(wc -l <load.py) of load.py"
echo "    events: [{name: apart, isolate: $victim, length: 10s}]" >>csnake.yml
csnake soak --event apart --as-configured --budget 10m --jobs 1 | tee said
grep -q "^What soak .* survives" said || die "there is no table"
# Its signals must not count a member that is gone for good.
if grep -q "count:" csnake.yml; then csnake soak --event "kill $victim" --as-configured --budget 10m --jobs 1; fi
csnake runs --json | /usr/bin/python3 -c '
import json, sys
trials = [trial for trial in map(json.loads, sys.stdin) if trial.get("struck")]
assert trials and all(trial["outcome"] == "recovered" and trial["effect"] > 0 for trial in trials), trials'
echo "$1: $lines; $SECONDS s"

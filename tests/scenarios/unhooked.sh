#!/bin/bash
# Servers without hooks, from the first trial to a finding, its guard and the table of what they survive.
# shellcheck source=tests/scenarios/lib.sh
source "$(dirname "$0")/lib.sh"
cd "$work"
clang-22 -O1 "$here/unhooked/mirror.c" -o mirror
describe() { # describe PATIENCE
  cat >csnake.yml <<END
version: 1
soaks:
  - name: mirrored
    servers:
      - {name: primary, run: [./mirror, primary, "{port:primary}", "$1"], ready: {port: primary}, auto_events: []}
      - name: copy
        after: primary
        setup: [dd, if=/dev/zero, "of={dir}/data", bs=1024, "count={blocks}"]
        run: [./mirror, follow, "{port:primary}", "{dir}/data"]
        auto_events: [restart]
    run: [./mirror, load]
    scales: {blocks: 500}
    health: "ops/s: {number}"
END
}
table() { sed -n '/^What soak mirrored survives:$/,/^$/p'; }

describe 30
expect 0 "it runs without hooks" csnake doctor
expect 0 "soak mirrored: restart copy: the gate requires it" csnake plan
csnake soak --until-found --budget 10m >said
for part in "If the disk of copy reads only" "kB/s" "does not recover from the event restart copy" "copy connects" \
  "at risk when a recovery spends" "It holds at a larger size" "GB at 100 MB/s" \
  "rebuild mirror with the wrappers" "1 conditional outage found"; do
  grep -qF "$part" <(tr -d '`' <said) || die "the finding lacks '$part': $(cat said)"
done

# One value stands behind every command and report.
table <said | grep -q "^  restart .*ok <1 s / <1 s" || die "no table in: $(cat said)"
for command in status cycles findings; do
  diff <(table <said | sed '/^  times: /q') <(csnake "$command" | table | sed '/^  times: /q') || die "$command has another table than soak"
done
expect 0 "| restart |" csnake report --md=-
expect 0 "<th>restart</th>" csnake report --html=-
csnake cycles --json | /usr/bin/python3 -c '
import json, jsonschema, sys
answer = json.load(sys.stdin)
jsonschema.validate(answer, json.load(open(sys.argv[1])))
soak = answer["clusters"][0]["soak"]
assert (soak["condition"]["activity"], soak["condition"]["server"]) == ("read", "copy"), soak["condition"]
level = soak["vulnerability"]
assert level["heals_below"] < 30e9 / 500 < level["stays_from"] and level["bytes"] == 1024, level
assert 25e3 < soak["production"]["recovery_ms"] < 60e3, soak["production"]
assert answer["survival"][0]["servers"][1]["restart"]["failed"] is None
' "$here/../../docs/formats/findings.schema.json"

# After a rebuild with hooks the search begins with that outage.
rebuilt=$work/rebuilt
mkdir "$rebuilt"
cp -r .csnake csnake.yml "$here/unhooked/mirror.c" "$rebuilt"
(cd "$rebuilt" && csnake-cc -O1 mirror.c -o mirror && csnake soak --until-found --jobs 1 --budget 10m >said)
csnake -C "$rebuilt" runs >"$rebuilt/trials"
[[ $(head -n 1 "$rebuilt/trials") == *stayed*"disk reads"* ]] || die "the search began anew: $(<"$rebuilt/trials")"
rm -r "$rebuilt"

id=$(csnake cycles | grep -o '^c-[0-9a-f]*')
csnake guard "$id" >/dev/null
expect 1 "with the disk reads of copy at" csnake guard --run "csnake-guards/$id.yml"
expect 0 "Guards that were not checked: $id" csnake report --junit=-
expect 1 "FAILED: the outage of the guard $id is back" csnake gate
expect 0 'type="guard"' csnake report --junit=-
describe 3000
expect 0 "with the disk reads of copy at" csnake guard --run "csnake-guards/$id.yml"
git init -q . && git add csnake.yml && git -c user.name=test -c user.email=test@localhost commit -qm first
expect 0 "$id: running its guard" csnake gate --changed-since HEAD --budget 10m

#!/bin/bash
# The baseline and the triage file after slips and merges: each refusal names its cause, and its advice works.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
relay project
cd "$work/project"
csnake run --budget 150runs >/dev/null 2>&1
id=$(csnake cycles | grep -o 'c-[0-9a-f]\{12\}' | sed -n 1p) || die "the campaign found nothing to decide about"

# A baseline that somebody names must exist, unless the command is about to write it.
expect 2 "nosuch.json does not exist" csnake gate --baseline nosuch.json
expect 2 "other.json does not exist" env CSNAKE_BASELINE=other.json csnake gate
expect 0 "other.json: " env CSNAKE_BASELINE=other.json csnake baseline init

expect 0 "is accepted now" csnake triage set "$id" accepted --reason later
echo '>>>>>>> theirs' >>csnake-baseline.json
expect 2 "marker of a merge conflict" csnake gate
expect 2 "remove the file and run \`csnake baseline init\`" csnake gate
rm csnake-baseline.json
expect 0 "commit it" csnake baseline init
expect 0 "1 decision in" csnake triage

# With a shortened id the decision would never expire.
decide() { printf '%s\n' 'version: 1' 'findings:' "${@/#/- }" >csnake-triage.yml; }
decide "{id: ${id:0:6}, state: accepted, reason: later, expires: 2020-01-31}"
expect 2 "csnake-triage.yml:3:8: \`${id:0:6}\` is not the exact id of a finding; write $id" csnake gate
rm csnake-baseline.json
expect 2 "nothing was written" csnake baseline init
[[ ! -e csnake-baseline.json ]] || die "a refused command wrote the baseline"

decide '{id: c-x1, state: expected, reason: a}' '{id: c-x12, state: expected, reason: b}'
expect 2 "2 decisions begin with \`c-x\`" csnake triage clear c-x
expect 0 "c-x1 counts as new" csnake triage clear c-x1
expect 0 "c-x12" csnake triage

printf 'version: 1\nfindings: [{id: c-x1, state: expected, reason: a}]\n' | tee before.yml >csnake-triage.yml
expect 2 "each decision on one line" csnake triage set "$id" accepted --reason later
cmp before.yml csnake-triage.yml || die "a refused edit changed the file"

# A name in Latin-1 does not have to come from a file.
expect 0 '"gate.triage"' env CSNAKE_TRIAGE=$'caf\xe9.yml' csnake help config --json

printf 'version: 1\ntests: [{adapter: list, list: [seq, "100001"], run: [./relay_test, "{test}"]}]\n' >csnake.yml
expect 2 "100001 tests are listed, and the limit is 100000" csnake run

#!/bin/bash
# A damaged cache is named and left as it is; a gate that tries something puts it aside and starts anew.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
relay r
cd "$work/r"
csnake run -q >/dev/null
csnake cycles --json >whole.json
cp -r .csnake "$work/in_a_log"
csnake run -q >/dev/null
cp -r .csnake "$work/in_a_table"

restore() { rm -rf .csnake && cp -r "$work/$1" .csnake; }
# overwrite FILE: eight bytes in its middle
overwrite() { printf 'damaged!' | dd of="$1" bs=1 seek=$(($(stat -c %s "$1") / 2)) conv=notrunc status=none; }
halve() { truncate -s $(($(stat -c %s "$1") / 2)) "$1"; }

is_named() {
  rm -rf "$work/damaged"
  cp -r .csnake/campaign "$work/damaged"
  for command in status cycles report gate run; do expect 2 "is damaged" csnake "$command"; done
  diff -r .csnake/campaign "$work/damaged" || die "opening the damaged campaign changed it"
}

restore in_a_log
overwrite .csnake/campaign/*.log
is_named
restore in_a_log
rm .csnake/campaign/CURRENT
is_named
restore in_a_table
halve .csnake/campaign/MANIFEST-*
is_named
restore in_a_table
overwrite .csnake/campaign/*.sst
is_named

echo 'gate: {fail_on: [new-plausible]}' >>csnake.yml
expect 1 "is put aside as $PWD/.csnake/campaign.damaged" csnake gate --budget 5m
diff -r .csnake/campaign.damaged "$work/damaged" || die "what was put aside differs"
csnake baseline init >/dev/null 2>&1
expect 0 "PASSED" csnake gate
csnake clean --all >/dev/null
[[ ! -e .csnake/campaign.damaged ]] || die "clean --all has left what was put aside"

restore in_a_log
overwrite .csnake/analysis
csnake cycles --json >again.json 2>said
grep -q "analysis is damaged" said || die "the damaged analysis was not named"
cmp whole.json again.json || die "the damaged analysis changed the findings"
[[ -z $(csnake cycles 2>&1 >/dev/null) ]] || die "the analysis was not written again"

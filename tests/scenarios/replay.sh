#!/bin/bash
# What a recorded campaign tells without a further run: its plan, what less of it would have found, and how often an edge is false.
. "$(dirname "$0")/lib.sh"
relay r
cd "$work/r"

# What there is to do is known from the runs without faults.
expect 2 "there is no campaign" csnake run --dry-run
csnake profile -q --jobs 2 >/dev/null
expect 0 "experiments are possible" csnake run --dry-run
csnake plan --budget 3runs >few.txt
(($(grep -c '^not made' few.txt) >= 1 && $(grep -c '^not made' few.txt) <= 3)) || die "3 runs are planned as $(cat few.txt)"
csnake run -q --jobs 2 --budget all >/dev/null

# score ARGUMENT...: found, experiments and runs of a replay, on a line.
score() {
  csnake score --truth truth.yml --format json "$@" >score.json || die "csnake score $* ended with $?"
  sed -nE 's/^ "(found|experiments|runs)": ([0-9]+),?$/\2/p' score.json | paste -sd ' '
}
read -r found stored_experiments stored_runs <<<"$(score)"
[[ $found == 1 ]] || die "the whole campaign finds $found planted cycles"
# A replay of all finds the same.
read -r replayed experiments runs <<<"$(score --policy promise --share 1)"
((replayed == found && experiments > 0 && experiments <= stored_experiments && runs <= stored_runs)) ||
  die "a replay of all: $replayed $experiments $runs, not $found $stored_experiments $stored_runs"

# Nothing is left to do, and every run is listed.
csnake plan >plan.txt
read -r possible made <<<"$(sed -nE 's/^0 experiments would come next.* ([0-9]+) experiments are possible .*, ([0-9]+) of them made$/\1 \2/p' plan.txt)"
((possible > 0 && possible == made)) || die "the plan of a whole campaign: $(cat plan.txt)"
csnake runs >runs.txt
listed=$(grep -c ', run [0-9]' runs.txt)
[[ $(tail -n 1 runs.txt) == "$listed of $listed runs, 0 soak trials" ]] || die "$listed runs are listed: $(tail -n 1 runs.txt)"
csnake runs --format json --failed >failed.txt
! grep -v '"outcome":"\(failed\|crashed\|timed out\)"' failed.txt || die "not failed"
csnake runs --format json >runs.txt
fault=$(sed -nE '/"site"/{s/.*"site":"([0-9a-f]{16})".*/\1/p;q}' runs.txt)
csnake plan --explain "$fault" >one.txt
(($(grep -c "^[0-9]* runs* .*  $fault  .* made$" one.txt) >= 1)) || die "--explain $fault lists $(cat one.txt)"
expect 5 "csnake sites list" csnake plan --explain nothing

# A share spends no more than that, and the same seed chooses the same.
for policy in random promise; do
  read -r _ _ spent <<<"$(score --policy "$policy" --share 0.5)"
  ((spent > 0 && 2 * spent <= runs)) || die "$policy spends $spent of $runs runs for a share of 0.5"
  [[ $(score --policy "$policy" --share 0.5 --seed 7) == "$(score --policy "$policy" --share 0.5 --seed 7)" ]] || die "$policy chooses by chance"
done
read -r _ naive_experiments _ <<<"$(score --policy naive)"
((naive_experiments == stored_experiments)) || die "the naive check: $(score --policy naive)"

# Calibration needs runs to spare, and says so. The relay does the same in every run, so it has no false edge.
expect 5 "csnake profile --repeat" csnake analyze --calibrate
csnake profile -q --jobs 2 --repeat 35 >/dev/null
csnake analyze --calibrate --format json >calibration.json || die "calibration ended with $?: $(cat calibration.json)"
grep -qE '"experiments": [1-9][0-9]*, "tests": [1-9][0-9]*, "false_edges": 0,' calibration.json || die "$(cat calibration.json)"

# A test that meets errors from its 7th run on has false edges.
mkdir "$work/drift" && cd "$work/drift"
cat >drift.c <<'END'
#include <stdio.h>
int Take(long stock) {
  if (stock < 0) return -1;
  return 0;
}
int Pay(long money) {
  if (money < 0) return -1;
  return 0;
}
int main(int count, char** arguments) {
  FILE* runs = fopen(arguments[count - 1], "a");
  fputc('x', runs);
  const long left = 6 - ftell(runs);
  for (int i = 0; i < 50; ++i) printf("%d %d\n", Take(left) != 0, Pay(left) != 0);
  return 0;
}
END
printf '%s\n' 'version: 1' "tests: [{adapter: command, name: drifts, run: [./drift, $PWD/runs]}]" >csnake.yml
csnake-cc drift.c -o drift
csnake profile -q --jobs 1 --repeat 35 >/dev/null
expect 3 "too many: these tests vary too much" csnake analyze --calibrate

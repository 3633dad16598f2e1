#!/bin/bash
# kill -9 of csnake at random moments, then resume: the same findings as an undisturbed campaign, no run made twice.
. "$(dirname "$0")/lib.sh"
export CSNAKE_CLOCK=real  # In simulated time the campaign is over before the kills.
relay r
cd "$work/r"
csnake run -q --jobs 2 >whole.txt
csnake cycles --json >whole.json
total=$(sed -n 's/^\([0-9]*\) runs without and \([0-9]*\) with.*/\1 \2/p' whole.txt | awk '{ print $1 + $2 }')
rm -rf .csnake
seed=${TEST_SEED:-1}
echo "TEST_SEED=$seed"
RANDOM=$seed
for kill in 1 2 3; do
  csnake run -q --jobs 2 >/dev/null 2>&1 &
  pid=$!
  # The first kill hits the start, and each later one a campaign that has stored another quarter of its runs.
  while kill -0 "$pid" && (($(csnake runs 2>/dev/null | grep -c ', run [0-9]') < (kill - 1) * total / 4)); do sleep 0.02; done
  sleep "0.$(printf %02d $((RANDOM % 30 + 3)))"
  kill -9 "$pid" || true
  rc=0
  wait "$pid" 2>/dev/null || rc=$?
  ((rc == 137)) || die "csnake had ended with $rc before kill $kill"
done
csnake run -q --jobs 2 >last.txt
stored=$(sed -n 's/.* with a fault made now, \([0-9]*\) already stored.*/\1/p' last.txt)
made=$(sed -n 's/^\([0-9]*\) runs without and \([0-9]*\) with.*/\1 \2/p' last.txt | awk '{ print $1 + $2 }')
((stored >= total / 2 && made > 0)) || die "the kills did not hit the middle: $stored of $total runs were stored, $made made"
[[ $((stored + made)) == "$total" ]] || die "stored $stored and made $made are not $total"
csnake cycles --json >resumed.json
[[ $(prints whole.json) == "$(prints resumed.json)" ]] || die "findings differ after resume"
expect 0 "0 runs without and 0 with a fault made now" csnake run -q --jobs 2

#!/bin/bash
# A conditional finding through its life: the gate, the baseline, repro and a guard. The shop of history.sh gets a loop
# with one request an iteration, and customers who ask twice. It bears that until this loop gets slower.
# shellcheck source=tests/scenarios/lib.sh
. "$(dirname "$0")/lib.sh"
cp -r "$here/history" "$work/shop" && cd "$work/shop"
sed -i 's/, conditions: \[\]//' csnake.yml
build() { csnake-c++ -std=c++20 -O1 src/shop.cc -o shop -pthread; }
sed -i 's/if (auto request = Next())/while (auto request = Next())/; s/attempt < 1)/attempt < 2)/' src/shop.cc && build

csnake soak --until-found --budget 10m >soak.log 2>&1 </dev/null || true
id=$(csnake cycles --status conditional | grep -o -m 1 '^c-[0-9a-f]*') || die "no conditional finding: $(<soak.log)"
expect 0 "only with injected latency in" csnake gate
echo 'gate: {fail_on: [new-confirmed, new-conditional]}' >>csnake.yml
expect 1 "it was reproduced just now" csnake gate
csnake baseline init >/dev/null
expect 0 '"condition":{"slowed":' cat csnake-baseline.json
expect 0 "slower" csnake repro "$id" --times 0

guard=csnake-guards/$id.yml
expect 0 "slower" csnake guard "$id"
sed -i 's/\bServe\b/ServeCustomers/; s/\bGiveUp\b/Leave/' src/shop.cc && build
expect 1 "is back" csnake guard --run "$guard"
sed 's/^cost_ns: .*/&0/' "$guard" >slower_machine.yml
expect 3 "too slow for the guard's stress setting" csnake guard --run slower_machine.yml
{ cat "$guard"; echo 'slowed_in: "2 of nobody"'; } >no_process.yml
expect 3 "slowed_in has to name a process" csnake guard --run no_process.yml
sed 's/^slowed: .*/slowed: "Deleted (src\/deleted.cc): for (;;)"/' "$guard" >gone.yml
expect 3 "no site any more at Deleted" csnake guard --run gone.yml

sed -i 's/attempt < 2)/attempt < 1)/' src/shop.cc && build
expect 0 "is not back" csnake guard --run "$guard"
expect 0 "1 fixed" csnake gate --budget 10m

# An outage as configured that took a far shorter stall than any of the sweep: only a gate with a budget can call it fixed.
sed -i 's/"conditional"/"confirmed"/; s/"condition":{.*"scenario"/"scenario"/; /"scenario"/s/"length_ms":[0-9]*/"length_ms":20/' csnake-baseline.json
expect 3 "repeated only in simulated time" csnake gate
expect 0 "1 fixed" csnake gate --budget 10m
expect 0 "1 fixed" csnake diff csnake-baseline.json .

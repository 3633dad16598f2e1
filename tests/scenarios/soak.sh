#!/bin/bash
# Soak trials on a small service whose clients ask again: an outage; kill -9; soaks that die, end or stand still.
# `soak.sh tipping` also resumes, confirms the outage with its line to repair, and finds the tipping point.
. "$(dirname "$0")/lib.sh"
mkdir -p "$work/shop/src" && cd "$work/shop"
cat >src/shop.cc <<'CODE'
// A thousand requests a second can be served, 300 come. Who waits for 100 ms gives up and asks again, up to ATTEMPTS times; what was
// given up is served all the same. A watchdog fails while the server stands still, and only then: that must not hide the storm.
#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>
using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;
struct Request { Clock::time_point until; int attempt; std::atomic<bool> answered{false}; };
std::mutex mutex;
std::deque<std::shared_ptr<Request>> queue, waiting;
std::atomic<int> served{0};
std::atomic<Clock::time_point> last_turn{Clock::now()};
void Ask(int attempt) {
  auto request = std::make_shared<Request>();
  request->until = Clock::now() + milliseconds(100);
  request->attempt = attempt;
  std::lock_guard lock(mutex);
  queue.push_back(request);
  waiting.push_back(request);
}
std::shared_ptr<Request> Next() {
  std::lock_guard lock(mutex);
  if (queue.empty()) return nullptr;
  auto request = queue.front();
  queue.pop_front();
  return request;
}
void Serve() {
  while (true) {
    std::this_thread::sleep_for(milliseconds(1));
    last_turn = Clock::now();
    if (auto request = Next()) { request->answered = true; ++served; }
  }
}
int CheckServer() {
  if (Clock::now() - last_turn.load() > milliseconds(300)) return -1;
  return 0;
}
int Await(const Request& request) {
  if (!request.answered) return -1;
  return 0;
}
void GiveUp(int attempts) {
  while (true) {
    std::shared_ptr<Request> late;
    { std::lock_guard lock(mutex);
      if (!waiting.empty() && waiting.front()->until <= Clock::now()) { late = waiting.front(); waiting.pop_front(); } }
    if (!late) { std::this_thread::sleep_for(milliseconds(1)); continue; }
    if (Await(*late) != 0 && late->attempt < attempts) Ask(late->attempt + 1);
  }
}
int main(int, char** argv) {
  std::thread(Serve).detach();
  std::thread(GiveUp, std::atoi(argv[1])).detach();
  auto due = Clock::now();
  for (int i = 1;; ++i) {
    std::this_thread::sleep_until(due += std::chrono::microseconds(3333));
    Ask(1);
    if (CheckServer() != 0) std::puts("the server stands still");
    if (i % 300 == 0) { std::printf("ops/s: %d\n", served.exchange(0)); std::fflush(stdout); }
  }
}
CODE
cat >csnake.yml <<'CODE'
version: 1
project: {include: ["src/**"]}
soaks:
  - {name: patient, run: [./shop, "1"], warmup: 1s, health: "ops/s: {number}", longest_timeout: 2s}
  - {name: hasty, run: [./shop, "6"], warmup: 1s, health: "ops/s: {number}", longest_timeout: 2s}
  - {name: hangs, run: [sh, -c, "./shop 1 & sleep 1; kill -STOP $!; sleep 600"], warmup: 2s}
  - {name: dies, run: [sh, -c, "echo out of shelves; exit 3"], warmup: 1s}
CODE
csnake-c++ -std=c++20 -O1 src/shop.cc -o shop -pthread
serve=$(csnake sites list --kind delay | awk '/Serve/ { print $1; exit }')
[[ -n $serve ]] || die "no loop in Serve: $(csnake sites list)"

expect 3 "out of shelves" csnake soak --soak dies
expect 3 "stands still" csnake soak --soak hangs
expect 5 "no soak of csnake.yml matches" csnake soak --soak nosuch
expect 2 "no soak of csnake.yml has an event" csnake soak --event nosuch
csnake soak --soak "patient|dies" --untriggered 1 >said
grep -q 'came back each time' said || die "$(<said)"
grep -q "no trials here: soak dies ended by itself" said || die "one that dies is not told: $(<said)"

# Killed in the middle: nothing that ended is lost, nothing goes on running.
csnake soak --soak hasty --fault "$serve" >/dev/null 2>&1 & soak=$!
for _ in {1..120}; do csnake runs | grep -q '^stayed' && break; sleep 0.5; done
running() { local exe; for exe in /proc/[0-9]*/exe; do [[ ! $exe -ef shop ]] || return 0; done; return 1; } # This very file.
for _ in {1..100}; do running && seen=1 && break; sleep 0.1; done
kill -9 $soak; wait $soak 2>/dev/null || true
[[ -n ${seen:-} ]] || die "no system ran when csnake was killed"
for _ in {1..50}; do running || break; sleep 0.1; done
! running || die "the system outlived csnake"
expect 0 "failures keep occurring" csnake runs

if [[ ${1:-} == tipping ]]; then
  csnake soak --soak hasty --fault "$serve" --jobs 5 --until-confirmed >said
  grep -qE "([3-9]) of \1 instances stayed down" said || die "not confirmed: $(<said)"
  grep -q "^confirmed: The .* at src/shop.cc:.* in .\(GiveUp\|Await\)" said || die "the retry is not named: $(<said)"
  expect 0 "and 0 of them have another outcome" csnake soak --judge-again
  expect 0 "survived" csnake soak --as-configured --soak hasty --fault "$serve"
  expect 0 '"left":0' csnake soak --soak hasty --budget 10s --json "$(csnake cycles | grep -o -m 1 '^c-[0-9a-f]*')"
  csnake cycles >cycles
  [[ $(grep -m 1 '^c-' cycles) == *confirmed* ]] || die "$(<cycles)"
  csnake cycles --json >json
  grep -q '"verdict":"confirmed"' json && grep -qE '"with":"([3-9])/\1","with_ms":[0-9.]+,[^{}]*"without":"0/[3-9]"' json || die "$(<json)"
  grep -q '"prevented_by":\[{[^]]*"with":"0/3","keeps_firing":true' json || die "$(<json)"
  expect 0 "^ trigger" csnake show "$(prints json | head -n 1)"
  expect 0 "trial 1 of 1: stayed" csnake repro "$(prints json | head -n 1)"
  expect 5 "no soak of csnake.yml matches" csnake soak --fresh --soak nosuch  # A typing error forgets nothing.
  expect 0 "No finding matches" csnake cycles --status plausible
  expect 0 "confirmed" csnake cycles --status confirmed
  echo '{"schema": 1, "findings": []}' >nothing.json
  expect 0 "confirmed" csnake cycles --new-since nothing.json
  csnake baseline init >/dev/null
  expect 0 "No finding matches" csnake cycles --new-since csnake-baseline.json
fi
expect 5 "no soak reaches the chosen faults" csnake soak --soak patient --fresh --fault 0000000000000001

# A load that ends by itself is no fault of a trigger, and a program that csnake.yml does not name counts all the same.
cp shop hidden && mv shop "$work/shop.unused" && echo 'void Idle(volatile int* n) { while (*n) --*n; } int main() {}' >src/idle.cc
csnake-c++ -O1 src/idle.cc -o idle
cat >csnake.yml <<'CODE'
version: 1
project: {include: ["src/**"]}
programs: [idle]
soaks:
  - {name: timed, run: [sh, -c, "./hidden 1 & sleep 9"], warmup: 0s, health: "ops/s: {number}"}
CODE
rm -r .csnake
expect 3 "ended by itself (exit 0) before one trial was over" csnake soak

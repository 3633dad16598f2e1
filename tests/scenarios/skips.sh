#!/bin/bash
# Which `continue` spares an iteration its injected latency? Only one that comes before the work.
. "$(dirname "$0")/lib.sh"
mkdir -p "$work/skips" && cd "$work/skips"

# has_skip yes|no BODY
has_skip() {
  cat >server.cc <<CODE
#include <atomic>
#include <deque>
#include <functional>
#include <list>
struct Request { bool stale; };
void Trace(const char*);
struct Server {
  Request Take();
  bool IsKnown(const Request&);
  int Serve(const Request&);
  void Reply(int);
  void Run();
  std::deque<Request> queue;
  std::list<Request> later;
  std::atomic<int> dropped;
  std::function<void(const Request&)> handler;
  bool runs;
};
void Server::Run() { while (runs) { $2 } }
CODE
  csnake-c++ -std=c++20 -O1 -Wall -Werror -c server.cc -o server.o
  local found=no
  nm server.o >symbols
  grep -q csnake_tick symbols || die "the loop has no hook: $2"
  ! grep -q csnake_skip_outlined symbols || found=yes
  [[ $found == "$1" ]] || die "expected $1, found $found: $2"
}

has_skip yes 'Request r = Take(); if (r.stale) continue; Serve(r);'
has_skip yes 'Request r = Take(); const bool late = r.stale; if (late) { ++dropped; continue; } Serve(r);'
has_skip yes 'Trace("turn"); Request r = queue.front(); queue.pop_front(); if (IsKnown(r)) [[unlikely]] continue; Serve(r);'
has_skip yes 'Request r = *later.begin(); later.pop_front(); if (r.stale) { later.push_back(r); continue; } Serve(r);'
# The work is done, and only its result is thrown away.
has_skip no 'Request r = Take(); Serve(r); if (r.stale) continue; Reply(0);'
has_skip no 'Request r = Take(); const int answer = Serve(r); if (r.stale) continue; Reply(answer);'
has_skip no 'Request r = Take(); handler(r); if (r.stale) continue; Reply(0);'
# The branch has work of its own, nothing follows it, or it belongs to another loop.
has_skip no 'Request r = Take(); if (r.stale) { Serve(r); continue; } Reply(0);'
has_skip no 'Request r = Take(); if (Serve(r) != 0) continue;'
has_skip no 'for (int i = 0; i < 2; ++i) { if (i == 0) continue; ++dropped; } Serve(Take());'

# From the source to the latency: a server that drops stale requests recovers from a stall, and one that serves them does not.
mkdir src
cat >src/server.cc <<'CODE'
// Every 10 ms a request comes. It is sent again after each 100 ms without an answer, up to five times.
#include <unistd.h>
#include <chrono>
#include <cstdio>
#include <deque>
#include <set>
using namespace std::chrono;
struct Request { long id, sent; };
static long Now() { return duration_cast<milliseconds>(steady_clock::now().time_since_epoch()).count(); }
static std::deque<Request> queue;
static std::set<long> answered;
static long tick = Now() / 10, reported = Now(), good;
static void Arrive() {
  for (; tick * 10 <= Now(); ++tick)
    for (long id = tick; id > tick - 50; id -= 10)
      if (!answered.contains(id)) queue.push_front({id, tick * 10});
  if (Now() - reported >= 1000) dprintf(1, "answers: %ld\n", good), reported = Now();
}
static void Serve(const Request& request) {
  if (Now() - request.sent < 100 && answered.insert(request.id).second) ++good;
  Arrive();
}
static void Drain() {
  while (!queue.empty()) {
    const Request request = queue.back();
    queue.pop_back();
    if (SHEDS && Now() - request.sent > 50) continue;
    Serve(request);
  }
}
int main() {
  for (;; usleep(5000)) Arrive(), Drain();
}
CODE
cat >csnake.yml <<'CODE'
version: 1
project: {include: ["src/**"]}
soaks: [{name: steady, run: [./server], warmup: 2s, health: {counter: "answers: {number}"}}]
CODE
cat >guard.yml <<'CODE'
version: 1
finding: c-000000000001
story: retries
soak: steady
slowed: "Drain (src/server.cc): while (!queue.empty()) {"
cost_ns: 4000000
clock: simulated
fault: delay
at: "Drain (src/server.cc): while (!queue.empty()) {"
length_ms: 2000
health: 100
CODE
csnake-c++ -std=c++20 -O1 -DSHEDS=false src/server.cc -o server
expect 1 FAILED csnake guard --run guard.yml
csnake-c++ -std=c++20 -O1 -DSHEDS=true src/server.cc -o server
expect 0 PASSED csnake guard --run guard.yml

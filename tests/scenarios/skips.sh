#!/bin/bash
# Which `continue` spares an iteration its injected latency? Only that of a guard before the work.
. "$(dirname "$0")/lib.sh"
mkdir -p "$work/skips" && cd "$work/skips"

# has_skip yes|no BODY
has_skip() {
  cat >server.cc <<CODE
#include <atomic>
#include <deque>
#include <functional>
struct Request { bool stale; };
void Trace(const char*);
struct Server {
  Request Take();
  bool IsKnown(const Request&);
  int Serve(const Request&);
  void Reply(int);
  void Run();
  std::deque<Request> queue;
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
# The work is done, and only its result is thrown away.
has_skip no 'Request r = Take(); Serve(r); if (r.stale) continue; Reply(0);'
has_skip no 'Request r = Take(); const int answer = Serve(r); if (r.stale) continue; Reply(answer);'
has_skip no 'Request r = Take(); handler(r); if (r.stale) continue; Reply(0);'
# The branch has work of its own, nothing follows it, or it belongs to another loop.
has_skip no 'Request r = Take(); if (r.stale) { Serve(r); continue; } Reply(0);'
has_skip no 'Request r = Take(); if (Serve(r) != 0) continue;'
has_skip no 'for (int i = 0; i < 2; ++i) { if (i == 0) continue; ++dropped; } Serve(Take());'

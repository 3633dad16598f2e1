#!/bin/bash
# A slow disk: a log whose sync is slow makes requests time out, which brings more syncs. There is no loop in this code: the call itself is
# the fault. Once in tests, once in a running system.
. "$(dirname "$0")/lib.sh"
mkdir -p "$work/store/src" && cd "$work/store"
cat >src/store.h <<'CODE'
#pragma once
#include <chrono>
#include <deque>
#include <stdexcept>
struct Late : std::runtime_error { using std::runtime_error::runtime_error; };
struct Request { int id; int copies; };
class Store {
 public:
  Store(int fd, std::chrono::milliseconds deadline) : fd_(fd), deadline_(deadline) {}
  void Ask(int id) { queue_.push_back({id, 1}); }
  bool Step();
 private:
  void Serve(const Request& request);
  void AskAgain(const Request& request);
  void Sync();
  int fd_;
  std::chrono::milliseconds deadline_;
  std::deque<Request> queue_;
};
CODE
cat >src/store.cc <<'CODE'
// Who waited too long asks again, two others at once.
#include "store.h"
#include <unistd.h>
#include <string>
void Store::Sync() {
  if (::fdatasync(fd_) != 0) throw std::runtime_error("cannot sync");
}
void Store::Serve(const Request& request) {
  const auto begin = std::chrono::steady_clock::now();
  Sync();
  if (std::chrono::steady_clock::now() - begin > deadline_) throw Late("request " + std::to_string(request.id));
}
void Store::AskAgain(const Request& request) {
  if (request.copies > 4) return;
  queue_.push_back({request.id, request.copies * 2});
  queue_.push_back({request.id, request.copies * 2});
}
bool Store::Step() {
  if (queue_.empty()) return false;
  const Request request = queue_.front();
  queue_.pop_front();
  try {
    Serve(request);
  } catch (const Late&) {
    AskAgain(request);
  }
  return true;
}
CODE
cat >test.cc <<'CODE'
#include "src/store.h"
#include <gtest/gtest.h>
#include <sys/mman.h>
#include <thread>
const int file = memfd_create("log", 0);
TEST(Store, AnswersInTime) {
  std::this_thread::sleep_for(std::chrono::milliseconds(240));
  Store store(file, std::chrono::milliseconds(45));
  store.Ask(1);
  while (store.Step()) {}
}
TEST(Store, AnswersMany) {
  Store store(file, std::chrono::hours(1));
  for (int id = 0; id < 3; ++id) store.Ask(id);
  while (store.Step()) {}
}
CODE
cat >load.cc <<'CODE'
#include "src/store.h"
#include <cstdio>
#include <sys/mman.h>
#include <thread>
int main() {
  Store store(memfd_create("log", 0), std::chrono::hours(1));
  for (int id = 1;; ++id) {
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
    store.Ask(id);
    while (store.Step()) {}
    if (id % 100 == 0) std::printf("answered: %d\n", 100), std::fflush(stdout);
  }
}
CODE
cat >csnake.yml <<'CODE'
version: 1
project: {include: ["src/**"]}
tests:
  - {adapter: gtest, binary: store_test}
soaks:
  - {name: patient, run: [./load], warmup: 1s, health: "answered: {number}", conditions: [], longest_timeout: 2s}
CODE
csnake-c++ -std=c++20 -O1 src/store.cc test.cc -o store_test -lgtest -lgtest_main -pthread
csnake-c++ -std=c++20 -O1 src/store.cc load.cc -o load -pthread
expect 0 'may have to wait' csnake sites list --kind delay --why
sync=$(csnake sites list --kind delay | awk '/fdatasync/ { print $1; exit }')
[[ -n $sync ]] || die "no slow call in Sync: $(csnake sites list)"

csnake soak -v --fault "$sync" --budget 20s --as-configured >said
grep -q "^recovered .* of slow fdatasync in Store::Sync" said || die "no trial with a slow disk, or it did not recover: $(<said)"

csnake run -q --jobs 2 --budget all --kind delay >/dev/null
csnake export csv --all >edges.csv
grep -q '^"Store::Sync",delay,.*,"Store::Serve",throw,.*,E(D),"Store.AnswersInTime",' edges.csv || die "a slow disk makes nothing late: $(<edges.csv)"
csnake cycles >cycles
grep -q "Store::Sync waits for a slow fdatasync -> Store::Sync calls fdatasync more often" cycles || die "not told: $(<cycles)"
csnake cycles --json >json
grep -q '"work":"call"' json || die "$(<json)"
expect 0 "slow fdatasync in Store::Sync" csnake show "$(prints json | head -n 1)"

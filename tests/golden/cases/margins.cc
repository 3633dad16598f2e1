// with parts/registry.cc
// Times of std::chrono, predicates, templates and timed waits tell their distance from firing.
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <mutex>

#include "parts/registry.h"

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;
using std::chrono::seconds;

struct Late {};

struct Lease {
  [[nodiscard]] bool IsOver(Clock::time_point now) const { return now - renewed > length; }
  [[nodiscard]] bool Holds(Clock::time_point now) const { return !IsOver(now); }
  [[nodiscard]] bool IsFine(Clock::time_point now) const {
    if (now >= renewed + seconds(30)) return false;
    return true;
  }

  Clock::time_point renewed;
  milliseconds length{5000};
};

static void Check(Clock::time_point now, Clock::time_point deadline) {
  if (now > deadline) throw Late();  // [throw] // margin=1 2e9 2e9
}

static void Forever(Clock::time_point now, Clock::time_point deadline) {
  if (now > deadline) throw Late();  // [throw] // no margin
}

// A temporary of an operand lives until the end of the condition.
struct Noisy {
  ~Noisy() { std::puts("gone"); }
  Clock::time_point at;
};

static void Temporary(Clock::time_point now) {
  if (Noisy{now + seconds(1)}.at < now || std::puts("asked") < 0) throw Late();  // [throw] // margin=1 1e9 1e9
}

template <typename T, int kMost>
class Pool {
 public:
  void Take() {
    if (++taken_ > kMost) throw Late();  // [throw] // margin=1 7 8
  }
  void Use(T) {
    if (used_ >= kUses) throw Late();  // [throw] // margin=1 40 40
    ++used_;
  }

 private:
  static const int kUses = 40;  // It has no definition, so no reference may be bound to it.
  int taken_ = 0;
  std::atomic<int> used_ = 0;
};

template <typename Time>
static bool Await(Time time) {
  std::mutex mutex;
  std::condition_variable changed;
  std::unique_lock lock(mutex);
  return changed.wait_for(lock, time, [] { return true; });
}

static void Waits() {
  if (!Await(seconds(9))) throw Late();  // [negation=0] // [throw] // waits 9
  std::timed_mutex mutex;
  const std::unique_lock lock(mutex, Clock::now() + seconds(4));
  if (!lock.owns_lock()) throw Late();  // [throw] // waits 4
}

int main() {
  const Clock::time_point now = Clock::now();
  Check(now, now + seconds(2));
  Forever(now, Clock::time_point::max());
  Temporary(now);
  const Lease lease{now - seconds(1)};
  if (lease.IsOver(now)) std::puts("over");                 // [negation=1] over // margin=1 4e9 4e9
  if (!lease.Holds(now + seconds(1))) std::puts("lost");    // [negation=0] lost // margin=0 3e9 3e9
  if (lease.IsFine(now) == false) std::puts("not so fine");  // [negation=0] not so fine // margin=0 29e9 29e9
  Registry registry;
  registry.Add();
  if (!registry.HasRoom()) std::puts("full");      // [negation=0] full // margin=0 3 3
  if (!registry.IsLeader()) std::puts("follows");  // [negation=0] follows // no margin
  if (registry.IsReadable(0)) std::puts("ready");  // [negation=1] ready
  Pool<char, 9> pool;
  pool.Take();
  pool.Take();
  pool.Use('a');
  Waits();
}

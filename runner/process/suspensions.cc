#include "runner/process/suspensions.h"

#include <pthread.h>

#include <chrono>
#include <csignal>
#include <ctime>
#include <mutex>
#include <thread>
#include <utility>

namespace csnake::runner {
namespace {

constexpr std::chrono::milliseconds kBeat{100};
// A busy machine wakes a sleeping thread much sooner, and so does a quota that is renewed every 100 ms.
constexpr int64_t kGapNs = 600'000'000;

int64_t BootNs() {
  timespec now{};
  clock_gettime(CLOCK_BOOTTIME, &now);
  return (now.tv_sec * 1'000'000'000) + now.tv_nsec;
}

int64_t Beat() {
  static std::mutex mutex;
  static int64_t last_ns = BootNs(), total_ns = 0;
  const std::scoped_lock lock(mutex);
  const int64_t now_ns = BootNs();
  if (const int64_t gap_ns = now_ns - std::exchange(last_ns, now_ns); gap_ns > kGapNs) total_ns += gap_ns;
  return total_ns;
}

// An interrupt has to end the wait of another thread.
void KeepBeating() {
  sigset_t all;
  sigfillset(&all);
  pthread_sigmask(SIG_BLOCK, &all, nullptr);
  for (;; std::this_thread::sleep_for(kBeat)) Beat();
}

}  // namespace

int64_t SuspendedNs() {
  static std::once_flag started;
  std::call_once(started, [] { std::thread(KeepBeating).detach(); });
  return Beat();
}

}  // namespace csnake::runner

// pace.h: hands out requests by the clock, not by the answers: a slow cluster does not slow its load down.
#ifndef RAFTKV_SOAK_PACE_H_
#define RAFTKV_SOAK_PACE_H_

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>

namespace raftkv::soak {

// Shared by the clients that send one kind of request.
class Pace {
 public:
  using Clock = std::chrono::steady_clock;

  // `per_s` is above 0.
  explicit Pace(double per_s) : interval_(std::chrono::nanoseconds(static_cast<int64_t>(1e9 / per_s))) {}

  // Waits until the next request is due; false once stopped. Requests that found no client for kLateMax are missed.
  bool Next();
  void Stop();
  uint64_t missed() const { return missed_; }

 private:
  static constexpr std::chrono::seconds kLateMax{1};

  const Clock::duration interval_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool stopping_ = false;
  Clock::time_point due_ = Clock::now();
  std::atomic<uint64_t> missed_{0};
};

}  // namespace raftkv::soak

#endif  // RAFTKV_SOAK_PACE_H_

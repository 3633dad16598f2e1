// tests/support/strike_watch.h — writes the watch of a test with a leader and a replica, as a strike or a control gives it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>

#include "model/trials/held_watch.h"

namespace csnake::strike_watch {

inline constexpr int64_t kSecond = 1'000'000'000, kMillisecond = 1'000'000;
inline constexpr uint64_t kHeartbeat = 1, kJoin = 2, kRefusal = 3, kRetry = 4, kWelcome = 5;  // Functions.
inline constexpr size_t kLeader = 0, kReplica = 1;

inline model::BranchOutcome At(uint64_t function, uint32_t branch, bool holds = true) {
  return {{function}, branch, holds};
}

class Watch {
 public:
  explicit Watch(model::HeldWatch::State state = model::HeldWatch::State::kHeld) {
    watch_.state = state;
    watch_.processes = {{.program = "leader", .node = "leader"}, {.program = "replica", .node = "replica"}};
    watch_.bounds_ns = {0};
    if (state == model::HeldWatch::State::kHeld)
      for (const int end : model::kWindowEnds) watch_.bounds_ns.push_back(end * kSecond);
  }

  // Three branches of the function, once in each period until `until_s`.
  Watch& Repeats(size_t process, uint64_t function, int64_t period_s = 1, int64_t until_s = INT32_MAX) {
    for (uint32_t branch = 0; branch < 3; ++branch) Takes(process, At(function, branch), period_s, until_s);
    return *this;
  }
  Watch& Once(size_t process, uint64_t function) { return Repeats(process, function, 1, 1); }

  // The steps of one period follow each other in the order of these calls.
  Watch& Takes(size_t process, model::BranchOutcome at, int64_t period_s = 1, int64_t until_s = INT32_MAX) {
    model::BranchCount count{.at = at, .process = process, .rank = 1};
    count.windows.resize(watch_.Windows());
    order_ns_ += kMillisecond;
    for (size_t window = 0; window < watch_.Windows(); ++window)
      for (int64_t s = watch_.bounds_ns[window] / kSecond; s < watch_.bounds_ns[window + 1] / kSecond; ++s)
        if (s % period_s == 0 && s < until_s && count.windows[window].count++ == 0)
          count.windows[window].first_ns = (s * kSecond) + order_ns_;
    watch_.counts.push_back(std::move(count));
    return *this;
  }

  Watch& Keeps(const model::Action& action) {
    order_ns_ += kMillisecond;
    for (int64_t s = 0; s < model::kWindowEnds.back(); ++s)
      watch_.trace.occurrences.push_back({.at_ns = (s * kSecond) + order_ns_, .action = watch_.trace.actions.size()});
    watch_.trace.actions.push_back(action);
    return *this;
  }

  model::HeldWatch& operator*() { return watch_; }

 private:
  model::HeldWatch watch_;
  int64_t order_ns_ = 0;
};

}  // namespace csnake::strike_watch

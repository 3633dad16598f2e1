// runner/intercept/relay/loop.h — the relay's one wait, on the system's clock.
#pragma once

#include <sys/epoll.h>

#include <cstdint>

#include "runner/process/descriptor.h"

namespace csnake::relay {

inline constexpr int64_t kMs = 1'000'000, kSecond = 1'000 * kMs, kNever = INT64_MAX;

// Below 0, it ends the relay with "it cannot TASK" and errno. That voids the trial.
int Must(int result, const char* task);

class Loop {
 public:
  enum Source : uint8_t { kBell, kNewLine, kLine, kCalls, kStream, kLookup };
  struct Event {
    Source source;
    uint64_t key;
    uint32_t flags;
  };

  Loop();
  void Watch(int file, Source source, uint64_t key, uint32_t flags = EPOLLIN);  // Until it is closed.
  int Wait(int64_t end_ns);                                                     // Returns the number of events.
  Event event(int number) const;
  int64_t now_ns() const { return now_ns_; }  // At the end of the last wait.

 private:
  static constexpr int kEventsMax = 64, kSourceBits = 8;

  runner::Descriptor file_;
  epoll_event events_[kEventsMax] = {};
  int64_t now_ns_ = 0;
};

}  // namespace csnake::relay

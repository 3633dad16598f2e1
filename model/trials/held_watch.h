// model/trials/held_watch.h — what the servers of a test did in one run with a strike, or without. It is never stored.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/trials/strike.h"
#include "model/trials/trace.h"

namespace csnake::model {

// The windows of a watch end so many seconds after its event. The last three are each longer than a timeout of a minute.
inline constexpr std::array kWindowEnds = {2, 6, 15, 30, 100, 170, 240, 310};
inline constexpr size_t kLastWindows = 3;

inline constexpr std::string_view kUnknownSignal = "a signal";

// A process with hooks that serves: it listens for others, or it has the test's body in it. So does a fork of one.
struct TestProcess {
  std::string program = {};
  std::string node = {};  // "redis-server 2". A fork has its parent's.
  bool is_fork = false;
  bool is_first = false;   // The test's own process.
  int64_t end_ns = 0;      // 0: it outlived the watch.
  std::string crash = {};  // "signal 11", or kUnknownSignal. Of a strike: only if that followed the event.
};

// The hits of one outcome in one process, within one span of time.
struct Hits {
  uint64_t count = 0;
  int64_t first_ns = 0;
};

struct BranchCount {
  BranchOutcome at;
  size_t process = 0;
  uint32_t rank = 0;  // As in StrikePoint.
  uint32_t wake = 0;  // Equal for first hits that one thread made without a wait between.
  Hits before = {};   // Until the last event; of a baseline run, all.
  std::vector<Hits> windows = {};
  bool lasts = false;  // It was still taken in the last quarter of what its process did after the event.
};

struct HeldWatch {
  enum class State : uint8_t {
    kNotMade,
    kHeld,    // The driver stood still in all windows.
    kDriven,  // The driver runs the servers, so it went on to its end. There is one window.
    kEnded,   // A baseline run, or a test that ended before it could be held.
  };
  State state = State::kNotMade;
  bool has_passed = false;  // Of a test that has ended.
  Clock clock = Clock::kReal;
  int64_t begin_ns = 0;
  std::vector<int64_t> bounds_ns = {};  // Of the windows. The first is the time of the last event.
  std::vector<TestProcess> processes = {};
  std::vector<BranchCount> counts = {};
  Trace trace = {};           // Of the servers, without stacks. A peer that is no server has no name.
  uint32_t links = 0;         // That a kReset could choose from.
  std::string refusal = {};   // Why Linux did not allow it, as a clause. Empty is the rule.
  bool lacks_server = false;  // The test had ended or stopped a server when its driver was held.
  int64_t real_ns = 0;

  size_t Windows() const { return bounds_ns.empty() ? 0 : bounds_ns.size() - 1; }
};

}  // namespace csnake::model

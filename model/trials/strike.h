// model/trials/strike.h — a strike: an ordinary event at one step of a test, after which the test's driver is held and its
// servers go on alone.
//
//   Strike => runner/tests/strikes/ => HeldWatch (held_watch.h) => fca/strikes/ => StrikeResult, StrikeFinding => store/
//
// Numbers of enums are frozen: they stand in stores.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/clock.h"
#include "model/ids.h"
#include "model/trials/diagnosis.h"

namespace csnake::model {

struct BranchOutcome {
  FunctionId function;
  uint32_t branch = 0;  // As Branch::number.
  bool holds = false;

  BranchOutcome Other() const { return {function, branch, !holds}; }
  auto operator<=>(const BranchOutcome&) const = default;
};

// One execution of a branch in a run of a test.
struct StrikePoint {
  BranchOutcome at;
  std::string program = {};  // The name of its file.
  uint32_t rank = 1;         // Among the processes of that program that take this outcome.
  uint64_t hit = 1;          // In that process.

  auto operator<=>(const StrikePoint&) const = default;
};

enum class EventKind : uint8_t {
  kNothing = 0,  // A control.
  kReset = 1,    // A connection between the process and another server is reset.
  kRestart = 2,  // The process is killed, and started again.
  kPause = 3,    // The process stands still.
  kStall = 4,    // The thread stands still, and the driver goes on meanwhile.
  kLoss = 5,     // The next call that sends a message fails.
};

struct StrikeEvent {
  StrikePoint point;
  EventKind kind = EventKind::kNothing;
  int64_t length_ns = 0;  // Of kPause and kStall. Of a control: for so long the driver goes on.
  uint32_t link = 0;      // Of kReset: among the connections of the process, from 1 for the newest.
  SiteId send = {};       // Of kLoss.

  auto operator<=>(const StrikeEvent&) const = default;
};

struct Strike {
  std::string test;
  std::vector<StrikeEvent> events = {};  // A second one falls into the recovery from the first. None: a baseline run.

  auto operator<=>(const Strike&) const = default;
};

// Findings name a strike's test as a held test without a loop.
inline bool IsOfStrike(const SoakSetup& setup) { return setup.held && !setup.held->loop; }

// The same run without its last event.
inline Strike ControlOf(Strike strike) {
  StrikeEvent& last = strike.events.back();
  last = {.point = last.point, .length_ns = last.kind == EventKind::kStall ? last.length_ns : 0};
  return strike;
}

enum class StrikeOutcome : uint8_t {
  kNotMade = 0,  // The run did not reach the point, or had nothing to strike there.
  kRecovered = 1,
  kRepeats = 2,  // A round repeats until the horizon, and the recovery does not complete.
  kWaits = 3,    // Two servers have stopped talking to each other.
  kCrashed = 4,
  kUndecided = 5,  // The test or a server ended before the watch did, or no control compares.
};
inline std::string_view ToWords(StrikeOutcome outcome) {
  constexpr std::array kWords = {"the event could not be made", "recovered",        "a round repeats and fails",
                                 "a server waits for ever",     "a server crashes", "undecided"};
  return kWords.at(std::to_underlying(outcome));
}
inline bool IsFailure(StrikeOutcome outcome) {
  return outcome >= StrikeOutcome::kRepeats && outcome <= StrikeOutcome::kCrashed;
}

struct StrikeResult {
  Strike strike;
  StrikeOutcome outcome = StrikeOutcome::kNotMade;
  Clock clock = Clock::kReal;
  bool opens_others = false;  // Its run has added strikes to a plan that is not finished.

  bool operator==(const StrikeResult&) const = default;
};

// A failure that its strike caused repeatedly, and that no control had.
struct StrikeFinding {
  std::string fingerprint = {};
  Strike strike = {};
  StrikeOutcome outcome = StrikeOutcome::kRepeats;
  std::vector<BranchOutcome> signs = {};  // By which another run is known to have the same failure. Sorted.
  int with = 0, with_of = 0;              // Runs with the strike: failed, of so many.
  int controls = 0;
  int64_t watched_ns = 0;
  Clock clock = Clock::kReal;
  std::vector<Strike> others = {};  // Each led to the same failure once.
  Diagnosis diagnosis = {};

  bool operator==(const StrikeFinding&) const = default;
};

}  // namespace csnake::model

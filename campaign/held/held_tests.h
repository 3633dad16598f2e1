// campaign/held/held_tests.h — closes the loops of plausible findings, and of half cycles, inside the project's own tests.
//
//   findings => closings.h => campaign/soaks/session.h, with a held test as its soak => conditional findings
//
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <vector>

#include "campaign/soaks/soak_campaign.h"

namespace csnake::campaign {

// What became of one attempt.
struct HeldResult {
  enum class State : uint8_t { kClosed, kNotClosed, kNotHeld, kUnfinished };
  std::string finding;  // Empty: the tests have shown only half of a cycle.
  std::string loop;     // Its file and line.
  std::string test;
  State state = State::kUnfinished;
  std::string why = {};  // Of kNotClosed and kNotHeld.
};
std::string_view ToName(HeldResult::State state);  // "closed", "not closed", "not held", "unfinished".
std::string ToText(const HeldResult& result);      // One sentence.

struct HeldOptions {
  SoakOptions soak = {};        // Its budget, jobs, seed and cluster apply.
  std::string finding = {};     // A prefix of the id of the only finding to try; empty: all, the best first.
  bool only_growing = false;    // Only loops that grow with the data, for which a dose stands in for more data.
  bool only_simulated = false;  // No test that runs in real time, where each trial takes minutes.

  std::function<void(const HeldResult&)> attempted = {};  // Called as each attempt ends.
};

struct HeldReport {
  std::vector<HeldResult> results = {};
  bool interrupted = false;
};

// A test that cannot be held is no error. Errors: those of FindFinding(), of the analysis and of the store.
model::Result<HeldReport> RunHeldTests(const config::Config& config, const HeldOptions& options,
                                       store::Campaign& campaign, runner::ProgressSink& sink,
                                       const std::atomic<int>& stop);

}  // namespace csnake::campaign

// runner/progress.h — what a command that takes long tells whoever shows it. The runner itself prints nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "model/runs/run.h"

namespace csnake::runner {

enum class Phase { kListing, kProfile, kPlan, kInjection, kRepeats, kSoak, kStrikes };

// What was begun last: a test or a soak, and what is done to it.
struct Attempt {
  std::string place = {};
  std::optional<model::Fault> fault = {};
  std::string event = {};
};

struct Progress {
  Phase phase = Phase::kListing;
  size_t done = 0;   // Runs of this phase, with those that an earlier session stored.
  size_t total = 0;  // May shrink: an experiment whose fault never fires is not repeated.
  size_t running = 0;
  double runs_per_second = 0;
  int64_t elapsed_ns = 0;    // Of this phase, in this session.
  int64_t remaining_ns = 0;  // Estimated; 0: unknown.
  Attempt latest = {};

  // Of soak trials, whose `total` grows with what they show.
  size_t skipped = 0;       // They are none of `done`.
  double speed = 0;         // Seconds of a system in a real one, in the trials so far; 0: unknown.
  bool has_budget = false;  // Then `remaining_ns` is what is left of it, and otherwise the least that is needed.
  std::string doing = {};   // The trial that began last, in words.
};

enum class Severity { kNote, kWarning };

// All calls come from the thread that called the runner.
class ProgressSink {
 public:
  virtual ~ProgressSink() = default;
  virtual void OnProgress(const Progress& progress) = 0;  // At least five times a second.
  virtual void OnMessage(Severity severity, const std::string& text) = 0;
  virtual void OnRun(const model::Run&) {}               // After it was stored.
  virtual void OnTrial(const std::string& /*words*/) {}  // The same of a soak trial: its fault and its result.
};

}  // namespace csnake::runner

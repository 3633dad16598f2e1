// runner/system/soak_signals.h — the further signs of health that a soak names, each with its bounds.
//
//   soak_health.h, one for each => within its bounds or not => AddTo() => the system's counts (model/runs/activity.h)
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/status.h"
#include "runner/system/soak_commands.h"
#include "runner/system/soak_health.h"
#include "store/spool/live_counts.h"

namespace csnake::runner {

// "is above 10", "is below 1 or above 10".
std::string OutOfBoundsText(const config::Signal& signal);

// Threads: one at a time.
class SoakSignals {
 public:
  // `output` is the file that the load prints into. `commands` must outlive it.
  SoakSignals(const SoakCommands& commands, const std::string& output);

  // A signal that has no recent value is out of its bounds. Returns how the first that is out of them is; empty when
  // none is. Errors: those of SoakHealth::Look().
  model::Result<std::string> Look(int64_t now_ns);
  void NoteKilled(size_t servers);
  // As model::TrialLook::headroom, at the last look.
  std::vector<std::optional<double>> Headroom() const;
  std::vector<std::optional<double>> Values() const;  // Absent: it has no recent one.
  // Appends how long each has been out of its bounds, unsorted.
  void AddTo(store::Counts& counts) const;

 private:
  struct Watched {
    Watched(const config::Signal& of, const SoakCommands& commands, const std::string& output);

    const config::Signal& signal;
    SoakHealth health;
    int64_t out_ns = 0;
  };
  bool IsRecent(const Health& value) const;
  std::string FailureOf(const Watched& one) const;

  const SoakCommands& commands_;
  std::deque<Watched> all_;
  int64_t looked_ns_ = 0;
};

}  // namespace csnake::runner

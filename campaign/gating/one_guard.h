// campaign/gating/one_guard.h — runs one guard without a campaign, for `csnake guard --run`. Nothing is stored.
//
//   its file => ReadGuard() => its places in the programs as they are now => soak::Ask() => GuardOutcome
#pragma once

#include <atomic>
#include <functional>
#include <optional>
#include <string>

#include "config/config.h"
#include "gate/rules/guard.h"
#include "gate/rules/result.h"
#include "runner/progress.h"
#include "soak/evidence/confirm.h"

namespace csnake::campaign {

// `file` is relative to project.root. Errors: kNotFound; those of store::GuardFromText().
model::Result<gate::Guard> ReadGuard(const config::Config& config, const std::string& file);

struct GuardListener {
  std::function<void(const model::Catalogue&, const model::SoakSetup&)> on_begin;  // Before its first trial.
  std::function<void(const model::Trial&)> on_trial;
};

struct GuardOutcome {
  gate::Ending ending = gate::Ending::kInconclusive;  // kFail: the outage is back.
  std::string why = {};                               // It is inconclusive.
  std::optional<soak::Asked> asked = {};              // Absent: the code or the soak lacks what the guard names.
};

// Errors: kInterrupted; those of reading the programs and of making a trial.
model::Result<GuardOutcome> RunGuard(const config::Config& config, const gate::Guard& guard,
                                     const GuardListener& listener, runner::ProgressSink& sink,
                                     const std::atomic<int>& stop);

}  // namespace csnake::campaign

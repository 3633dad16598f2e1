// campaign/gating/run_gate.h — the gate from its first trial to its verdict.
//
//   MeasurePreviousBuild() => RunCampaign() => Assess() => RepeatSlowCells() => RetryFatal() => RunGuards()
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "campaign/gating/retry.h"

namespace csnake::campaign {

struct GateOptions {
  std::optional<config::Budget> budget = {};
  std::string since = {};  // As in CampaignOptions.
  model::Shard shard = {};
  bool measures_previous = false;  // It takes up to half of the budget (previous.h).

  bool Tries() const { return budget || !since.empty(); }  // Otherwise the stored campaign is judged as it is.
};

// Opens the project's campaign to write. A pipeline must not stay red because its cache cannot be read, so a gate that
// tries something puts such a campaign aside, tells `log`, and gets an empty one.
// Errors: as Campaign::Open(); kCorrupt and kMismatch only for a gate that tries nothing.
model::Result<std::unique_ptr<store::Campaign>> OpenForGate(const config::Config& config, const GateOptions& options,
                                                            Log log);

// Errors: kInterrupted; kMismatch  the campaign is of another build; those of RunCampaign() and Assess().
model::Result<Assessment> RunGate(const Workplace& place, const gate::Known& committed, const GateOptions& asked);

// Runs nothing: the stored campaign, with what the last gate made happen again. Errors: those of the files and Assess().
model::Result<Assessment> RecallGate(const config::Config& config, const gate::Wording& wording, Log log);

}  // namespace csnake::campaign

// campaign/soaks/diagnoses.h — the outages that wait for a diagnosis, and those that have one.
//
// Threads: one at a time.
#pragma once

#include <atomic>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "config/config.h"
#include "runner/progress.h"
#include "soak/diagnose/cases.h"
#include "soak/run/real_world.h"
#include "store/campaign/campaign.h"

namespace csnake::soak {

class Diagnoses {
 public:
  // `trials` are all of the campaign. Errors: those of the store.
  static model::Result<Diagnoses> Read(store::Campaign& campaign, std::span<const model::Trial> trials);

  // What the search knows of one soak now.
  void Update(const Table& table, std::span<const Distinct> outages);
  // An outage is taken once, so one whose diagnosis cannot be completed does not keep the search busy.
  // `is_urgent`: only an outage that leads a finding, and is quick to diagnose because its time is simulated.
  std::optional<Case> Take(bool is_urgent);
  bool HasAny(bool is_urgent) const;
  // It replaces the diagnosis of the same trial. Errors: those of the store.
  model::Result<void> Store(model::Diagnosis diagnosis);

 private:
  Diagnoses(store::Campaign& campaign, std::vector<model::Diagnosis> stored)
      : campaign_(&campaign), stored_(std::move(stored)) {}
  const Case* Next(bool is_urgent) const;

  store::Campaign* campaign_;
  std::vector<model::Diagnosis> stored_;
  std::map<model::SoakSetup, std::vector<Case>> waiting_;
  std::set<std::pair<model::SoakSetup, model::Trigger>> taken_;
};

// Diagnoses the stored outages of `setups` anew, one after the other, and returns how many. It makes no trial.
// Errors: those of the store.
model::Result<size_t> DiagnoseStored(const config::Config& config, const std::vector<model::SoakSetup>& setups,
                                     int jobs, Sites& sites, store::Campaign& campaign, runner::ProgressSink& sink,
                                     const std::atomic<int>& stop);

// Whether the diagnosis of this outage may run several instances at once. `jobs` is as in SessionOptions.
bool HasRoomForSeveral(const config::Config& config, const Case& outage, int jobs);

// "diagnosis of the outage after pause db for 2s".
std::string WordsFor(const model::Catalogue& catalogue, const Case& outage);

}  // namespace csnake::soak

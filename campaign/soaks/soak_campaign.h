// campaign/soaks/soak_campaign.h — soak trials as a part of a campaign.
//
//   soaks of csnake.yml + what the tests found => RunSoaks() => campaign/soaks/session.h => soak::Report
//
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <atomic>
#include <optional>
#include <string>
#include <vector>

#include "campaign/soaks/preview.h"
#include "campaign/soaks/session.h"
#include "config/config.h"
#include "model/findings/cycle.h"
#include "runner/progress.h"
#include "store/campaign/campaign.h"

namespace csnake::slurm {
class Cluster;
}

namespace csnake::campaign {

struct SoakOptions {
  std::string soaks = {};  // Regular expression over the names of soaks; empty: all.
  soak::SessionOptions session = {};
  std::optional<uint64_t> seed = {};  // Of the campaign; absent: as stored, or 1.
  bool fresh = false;                 // All stored trials are forgotten, once it is clear that new ones can be made.
  slurm::Cluster* cluster = nullptr;  // It makes the trials; null: this machine does.
};

// The setups of the soaks whose name matches; all when `expression` is empty.
// Errors: kInvalidArgument  it is no regular expression;  kNothingToTest  there is no such soak.
model::Result<std::vector<model::SoakSetup>> ChosenSetups(const config::Config& config, const std::string& expression);

// Notes the scenarios of stored outages that have no line. Call it before a change makes their trials worthless.
// Errors: those of the store.
model::Result<void> NoteUnexplained(store::Campaign& campaign);

// Faults of findings come first, if there are any.
// Errors: kNothingToTest  no soak is configured or chosen, or no program has hooks;
//         kUnavailable    a soak cannot be started, ends by itself or stands still; those of
//                         the store and of the analysis.
model::Result<soak::Report> RunSoaks(const config::Config& config, SoakOptions options, store::Campaign& campaign,
                                     runner::ProgressSink& sink, const std::atomic<int>& stop);

// Makes no trial, and diagnoses the stored outages anew. Errors: as RunSoaks(); kNothingToTest  no outage can be diagnosed.
model::Result<soak::Report> DiagnoseSoaks(const config::Config& config, SoakOptions options, store::Campaign& campaign,
                                          runner::ProgressSink& sink, const std::atomic<int>& stop);

// The trials that RunSoaks() would begin with. It starts each soak once, and makes no trial. Errors: as RunSoaks().
model::Result<std::vector<soak::NextTrial>> PreviewSoaks(const config::Config& config, SoakOptions options,
                                                         store::Campaign& campaign, runner::ProgressSink& sink,
                                                         const std::atomic<int>& stop);

// Adds a finding, by its index in `findings.clusters`, to what alone a sweep tries: its loops, the faults of its story,
// and the trigger that confirmed it.
void AimAt(const model::Findings& findings, size_t finding, soak::SweepOptions& sweep);

}  // namespace csnake::campaign

// campaign/soak_campaign.h — soak trials from start to end, or as far as a budget goes.
//
//   soaks of csnake.yml => several running systems at once => SoakStrategy <=> SoakExecutor => store => SoakReport
//
// Every trial is stored as it ends, and what is stored is not made again: the same call goes
// on where the last one ended.
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <vector>

#include "campaign/soak_strategy.h"
#include "config/config.h"
#include "model/cycle.h"
#include "model/soak.h"
#include "runner/progress.h"
#include "store/campaign.h"

namespace csnake::campaign {

struct SoakOptions {
  std::string soaks;  // Regular expression over the names of soaks; empty: all.
  SweepOptions sweep;
  int64_t budget_ns =
      0;  // Nothing starts after it, and what runs has runner::GraceOf() more; 0: until the sweep is done.
  std::optional<uint64_t> seed = {};  // Of the campaign; absent: as stored, or 1.
  int jobs = 0;                       // Systems that run at once; 0: what the processors can take, up to run.jobs.
  bool fresh = false;                 // All stored trials are forgotten, once it is clear that new ones can be made.
  bool until_confirmed = false;       // Ends when one outage is confirmed.
};

struct SoakReport {
  std::vector<model::Confirmation> confirmed = {};
  std::vector<Outage> refuted = {};       // Stayed once, and not each time, or also without the trigger.
  std::vector<Outage> unconfirmed = {};   // Stayed, and the time ended before fresh systems had decided.
  std::vector<model::Trial> trials = {};  // All that are stored, of the chosen soaks.
  std::vector<std::string> notes;         // About soaks: not steady, errors from the start, and so on.
  size_t made = 0;                        // Trials of this call.
  size_t left = 0;                        // Trials of the sweep that the budget left.
  int64_t elapsed_ns = 0;
  bool interrupted = false;
};

// Faults of findings come first, if there are any.
// Errors: kNothingToTest  no soak is configured or chosen, or no program has hooks;
//         kUnavailable    a soak cannot be started, ends by itself or stands still; those of
//                         the store and of the analysis.
model::Result<SoakReport> RunSoaks(const config::Config& config, SoakOptions options, store::Campaign& campaign,
                                   runner::ProgressSink& sink, const std::atomic<int>& stop);

// Adds a finding, by its index in `findings.clusters`, to what alone a sweep tries: its loops, the faults of its story,
// and the trigger that confirmed it.
void AimAt(const model::Findings& findings, size_t finding, SweepOptions& sweep);

// Makes a confirmed outage happen once more, in a fresh system; nothing is stored. Errors: as RunSoaks().
model::Result<model::Trial> Repeat(const config::Config& config, const model::Catalogue& catalogue,
                                   const model::Confirmation& outage, const std::atomic<int>& stop);

}  // namespace csnake::campaign

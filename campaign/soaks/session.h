// campaign/soaks/session.h — soak trials in several systems at once, until none is missing or the budget ends.
//
//   agenda.h => a thread with an executor.h => judge.h => store => agenda.h ...
//
// Every trial is stored with its record as it ends, and what is stored is not made again.
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "config/config.h"
#include "runner/progress.h"
#include "soak/run/real_world.h"
#include "soak/search/wanted.h"
#include "soak/stored.h"
#include "store/campaign/campaign.h"

namespace csnake::soak {

struct SessionOptions {
  SweepOptions sweep = {};
  // Nothing starts after it, and what runs has runner::GraceOf() more; 0: until no trial is missing.
  int64_t budget_ns = 0;
  int jobs = 0;                  // Systems that run at once; 0: what the processors can take, up to run.jobs.
  bool until_confirmed = false;  // Ends when one outage is confirmed and its ablations are made.
  // The same of a confirmed or a conditional outage, once its recovery threshold and its check at a larger size are known too.
  // A permanent failure without stress ends it as well.
  bool until_found = false;
  std::optional<Machines> machines = {};  // Absent: this one. `jobs` is that of each.
  // It is asked whenever the store has a further outage that is confirmed and explained. True ends the session.
  std::function<bool()> is_decided = {};
};

// A soak that cannot be used is left out with a note.
// Errors: kUnavailable  none of `setups` can be used; those of the store and of Recorder.
model::Result<Report> RunSession(const config::Config& config, const std::vector<model::SoakSetup>& setups,
                                 const SessionOptions& options, Sites& sites, store::Campaign& campaign,
                                 runner::ProgressSink& sink, const std::atomic<int>& stop);

}  // namespace csnake::soak

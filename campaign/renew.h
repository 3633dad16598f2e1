// campaign/renew.h — takes a stored campaign over to a new build of the same project.
//
//   stored campaign + campaign/impact/ => Renew() => the same campaign, without what the change made worthless
//
// What is forgotten is made again by the next run. No soak trial is kept. Where the sources explain the whole difference
// between the builds, only the runs of tests that changed or enter a changed function are forgotten, so a small change
// costs little. Otherwise it is everything that the changed program took part in.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "campaign/impact/follow_up.h"
#include "campaign/tests/plan.h"
#include "config/config.h"
#include "runner/progress.h"
#include "store/campaign/campaign.h"

namespace csnake::campaign {

struct Renewal {
  std::optional<std::set<model::SiteId>> only = {};  // Faults that are worth trying; absent: all.
  std::set<std::string> known_tests = {};  // With `only`: in all other tests, which are new or changed, every fault is.
  Depth depth = {};                        // With `only`: in how many of the known tests.
  bool then_the_rest = false;              // With `only`: when these are done, all that is missing is tried.
  impact::Links links = {};                // With `only`: the edges from before the change.
  std::string why = {};                    // What was found, or why everything has to be tried: for people.
};

// `since`: a git revision, or "auto"; what changed since the campaign was made counts, too. Empty: nothing is narrowed.
// What cannot be told is no error: then everything is tried, and `why` says so. Errors: those of the store and of the
// analysis; kNothingToTest  no program has fault points.
model::Result<Renewal> Renew(const config::Config& config, const std::string& since, store::Campaign& campaign,
                             runner::ProgressSink& sink);

// Adds the faults that new edges lead to (campaign/impact/follow_up.h). Returns whether there are any.
// When no fault was injected at all, the tests are no longer narrowed.
// `done`: all that was wanted so far has been tried. Errors: those of the store and of the analysis.
model::Result<bool> Widen(const config::Config& config, bool done, Renewal& renewal, store::Campaign& campaign);

// What Renew() asked for has been tried, so the next change does not inherit it. When the budget ended first (not
// `complete`), the faults that a change concerned are still owed. Errors: those of the store.
model::Result<void> Settle(bool complete, store::Campaign& campaign);

}  // namespace csnake::campaign

// campaign/tests/possible.h — what the stored profile makes possible, and how much of it is done.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "campaign/tests/plan.h"
#include "config/config.h"
#include "store/campaign/campaign.h"

namespace csnake::campaign {

struct Possible {
  ExperimentPlan plan;
  uint64_t seed = 1;
  std::map<model::Experiment, int> runs;  // That are stored, of those that have any.
};

// `tests`: regular expression over their names; empty: all. `seed`: absent: as stored, or 1.
// Errors: kNothingToTest  there is no profile yet, or no fault is reached that `aim` takes; those of the store.
model::Result<Possible> FindPossible(const config::Config& config, const std::string& tests, const Aim& aim,
                                     std::optional<uint64_t> seed, const store::Campaign& campaign);

// The number of experiments in the plan for all tests and faults, without making that plan. Errors: those of the store.
model::Result<size_t> CountPossible(const config::Config& config, const store::Campaign& campaign,
                                    const model::Catalogue& catalogue);

// Error returns that are ordinary answers (model/code/ordinary.h) in some test, and so are not injected there: with the most
// times a run that a test has them. Errors: kNothingToTest  there is no profile yet; those of the store.
model::Result<std::map<model::Fault, double>> OrdinaryAnswers(const store::Campaign& campaign,
                                                              const model::Catalogue& catalogue);

// Reads anew what is stored.
model::Result<void> CountRuns(const store::Campaign& campaign, Possible& possible);

// The tests in which growing work is slowed, the most urgent first. Tests that still lack baseline runs count too.
model::Result<std::vector<std::string>> TestsOfGrowingWork(const store::Campaign& campaign);

}  // namespace csnake::campaign

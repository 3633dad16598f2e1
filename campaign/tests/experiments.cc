#include "campaign/tests/experiments.h"

#include <vector>

namespace csnake::campaign {

using model::Result;

Result<int> StoredRuns(const store::Campaign& campaign, const model::Experiment& experiment) {
  for (int runs = 0;; ++runs) {
    const auto has = campaign.HasRun(store::KeyOf(experiment, runs));
    if (!has) return std::unexpected(has.error());
    if (!*has) return runs;
  }
}

Result<runner::Summary> RunAgain(const config::Config& config, std::span<const model::Experiment> experiments, int more,
                                 store::Campaign& campaign, runner::ProgressSink& sink, const std::atomic<int>& stop,
                                 const runner::RunOptions& options) {
  std::vector<runner::Wanted> wanted;
  for (const model::Experiment& experiment : experiments) {
    const auto runs = StoredRuns(campaign, experiment);
    if (!runs) return std::unexpected(runs.error());
    wanted.push_back(
        {.experiment = experiment, .runs = *runs + more, .always = true, .why = "a repetition was requested"});
  }
  auto session = runner::Session::Begin(config, options, campaign, sink, stop);
  if (!session) return std::unexpected(session.error());
  if (const auto done = session->Execute(wanted, runner::Phase::kRepeats); !done) return std::unexpected(done.error());
  return std::move(session->summary());
}

}  // namespace csnake::campaign

#include "campaign/tests/replay.h"

#include <algorithm>

#include "campaign/tests/experiments.h"
#include "campaign/tests/possible.h"
#include "campaign/tests/test_loop.h"
#include "store/campaign/subset_reader.h"

namespace csnake::campaign {
namespace {

using model::Result;

class Recorded final : public TestExecutor {
 public:
  Recorded(const store::Campaign& campaign, int64_t budget) : campaign_(campaign), budget_(budget) {}

  Result<bool> Execute(const Step& step) override {
    for (const runner::Wanted& wanted : step.wanted) {
      const auto stored = StoredRuns(campaign_, wanted.experiment);
      if (!stored) return std::unexpected(stored.error());
      int& runs = taken_[wanted.experiment];
      const int more = std::max(0, std::min(*stored, wanted.runs) - runs);
      runs += more;
      spent_ += more;
    }
    return true;
  }
  const store::Reader& runs() const override { return reader_; }
  Means means() const override { return {spent_, budget_ - spent_}; }

 private:
  const store::Campaign& campaign_;
  store::FirstRuns taken_;
  store::SubsetReader reader_{campaign_, taken_};
  const int64_t budget_;
  int64_t spent_ = 0;
};

}  // namespace

Result<Analysis> Replay(const config::Config& config, const ReplayOptions& replay, const AnalysisOptions& options) {
  const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
  if (!campaign) return std::unexpected(campaign.error());
  const auto possible = FindPossible(config, "", {}, replay.seed, **campaign);
  if (!possible) return std::unexpected(possible.error());
  int64_t stored = 0;
  for (const auto& [experiment, runs] : possible->runs) stored += runs;
  const int64_t budget = replay.share < 1
                             ? std::max<int64_t>(1, static_cast<int64_t>(replay.share * static_cast<double>(stored)))
                             : kUnlimited;
  Recorded executor(**campaign, budget);
  TestStrategy strategy(possible->plan, config, possible->seed, replay.order);
  if (const auto done = RunLoop(strategy, executor, config, {}); !done) return std::unexpected(done.error());
  return AnalyzeSome(**campaign, executor.runs(), config, options);
}

}  // namespace csnake::campaign

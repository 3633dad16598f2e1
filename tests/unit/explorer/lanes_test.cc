#include "report/explorer/api/lanes.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "model/runs/activity.h"
#include "model/trials/trial_record.h"
#include "report/text/trials.h"
#include "store/campaign/campaign.h"
#include "tests/unit/explorer/world.h"

namespace csnake::explorer {
namespace {

// One second, in which the load reports `failed` requests.
model::TrialRecord RecordOf(const model::Trial& trial, const std::string& failed) {
  return {.plan = model::PlanOf(trial),
          .looks = std::vector<model::TrialLook>(5, {.length_ns = 200'000'000}),
          .logs = {{"m1"}, {"the load", "    +0.9 sent/s: 9 failed/s: " + failed + "\n"}}};
}

TEST(Lanes, TheControlHasItsErrorsButNoLineForADiskThatItDidNotSee) {
  const World world;
  const model::Trial trial{.setup = {"raft", {}}, .trigger = {.event = "crash"}, .outcome = model::Outcome::kRecovered};
  const model::Trial control{
      .setup = trial.setup, .trigger = {}, .outcome = trial.outcome, .role = model::TrialRole::kControl};
  model::TrialRecord own = RecordOf(trial, "4");
  own.series = {{.fault = model::FaultOf(model::Activity::kWrite, "m1"), .counts = {2, 2, 2, 2, 2}}};
  const model::TrialRecord beside = RecordOf(control, "0");
  {
    const auto campaign = store::Campaign::Open(world.root(), store::OpenMode::kWrite);
    ASSERT_TRUE(campaign && (*campaign)->WriteTrial(trial, &own) && (*campaign)->WriteTrial(control, &beside));
  }
  const Value answer = LanesAnswer(*world.Read(), report::IdOf(trial)).value_or(Value());
  EXPECT_EQ(answer.at("load"), Value::parse(R"([{"name": "errors", "lines":
      [{"unit": "failed requests/s", "trial": [[0.9, 4]], "control": [[0.9, 0]]}]}])"));
  EXPECT_EQ(answer.at("lanes").at(0).at("lines"),
            Value::parse(R"([{"unit": "KiB written/s", "trial": [[1, 10]], "control": []}])"));
}

}  // namespace
}  // namespace csnake::explorer

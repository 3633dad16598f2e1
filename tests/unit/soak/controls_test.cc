// What a search takes from the controls that it has made already.
#include <gtest/gtest.h>

#include <algorithm>

#include "simulated_system.h"
#include "soak/follow/follow.h"
#include "soak/judge/judge.h"

namespace csnake::soak {
namespace {

using model::Trial;
using model::TrialRecord;
using model::TrialRole;

// A control in which a loop has three times the work after the first seconds, as a scan has over data that grow.
class StoredControl : public testing::Test {
 protected:
  StoredControl() {
    for (size_t look = control_.trigger_begin; look < control_.looks.size(); ++look) LoopIn(control_).counts[look] *= 3;
    healthy_.Add(control_, {0, control_.trigger_begin});
  }

  static model::Series& LoopIn(TrialRecord& record) {
    return *std::ranges::find(record.series, kServe, &model::Series::fault);
  }

  // Of that loop, in a later call that has seen only the first seconds of a system.
  double UsualRateAfter(const TrialRecord& recalled) {
    const Trial control = Judge(recalled);
    healthy_.Learn(control.setup, {&control});
    TrialRecord next = control_;
    healthy_.Fill(next);
    return Measures(next).Usual(LoopIn(next)) / kIdle.requests;
  }

  TrialRecord control_ = Simulation(kIdle).Record({.length_ns = 8 * kSecond}, TrialRole::kControl);

 private:
  Healthy healthy_;
};

TEST_F(StoredControl, ItTellsAResumedSearchTheRatesOfAnOlderSystem) { EXPECT_NEAR(UsualRateAfter(control_), 3, 0.1); }

TEST_F(StoredControl, ItSaysNothingWithAnotherHealthOrClock) {
  for (const double times : {0.8, 1.25}) {
    TrialRecord elsewhere = control_;
    for (model::TrialLook& look : elsewhere.looks)
      if (look.health) *look.health *= times;
    elsewhere.healthy_health.reset();
    EXPECT_NEAR(UsualRateAfter(elsewhere), 1, 0.1) << times;
  }
  TrialRecord simulated = control_;
  simulated.plan.clock = model::Clock::kSimulated;
  EXPECT_NEAR(UsualRateAfter(simulated), 1, 0.1);
}

// Whether an outage at 4 ms, in which the slowed loop has 200 iterations a second for 100, gets any further trial.
bool IsFollowedUp(int64_t control_cost_ms, double control_rate) {
  const Trial sweep{.setup = {"shop", {}, {.slowed = kServe, .cost_ns = 4 * kMillisecond}},
                    .trigger = Simulation::Stall(6),
                    .outcome = model::Outcome::kStayed,
                    .persists = {kServe},
                    .rates = {{.fault = kServe, .per_second = 200, .usual = 100}},
                    .health = model::HealthChange{100, 100, true}};
  Trial control = sweep;
  control.role = TrialRole::kControl;
  control.trigger.fault.reset();
  control.setup.condition.cost_ns = control_cost_ms * kMillisecond;
  control.rates.front().per_second = control_rate;
  Table table(Simulation::Setup());
  table.Add(&sweep);
  table.Add(&control);
  return !Follow(SimulatedCatalogue(), table, {&sweep}, {}, model::Clock::kSimulated).missing.empty();
}

TEST(ControlUnderLatency, WithTheExtraWorkOfAnOutageItSparesTheTrialsAtItsLatency) {
  EXPECT_FALSE(IsFollowedUp(4, 180));
  EXPECT_TRUE(IsFollowedUp(2, 180));
  EXPECT_TRUE(IsFollowedUp(6, 180));
  EXPECT_TRUE(IsFollowedUp(4, 120));
}

}  // namespace
}  // namespace csnake::soak

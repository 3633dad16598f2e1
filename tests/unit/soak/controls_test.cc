// What a search takes from the controls that it has made already.
#include <gtest/gtest.h>

#include <algorithm>

#include "simulated_system.h"
#include "soak/judge/judge.h"
#include "soak/tuning.h"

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

}  // namespace
}  // namespace csnake::soak

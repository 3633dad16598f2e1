// What CSnake measures while it is suspended says nothing about the system.
#include <gtest/gtest.h>

#include "soak/judge/judge.h"
#include "tests/unit/soak/simulated_system.h"

namespace csnake::soak {
namespace {

TEST(Suspension, ItVoidsTheTrialAtAnyMomentAndNotTheNextOne) {
  for (const double at_s : {1.0, 6.0, 12.0}) {  // At rest, in the trigger, and in the watch.
    Simulation simulation({.suspended_s = at_s});
    const model::Trial trial = Judge(simulation.Record(Simulation::Stall(6)));
    EXPECT_TRUE(trial.is_void && trial.note.contains("suspended")) << at_s << ": " << trial.note;
    EXPECT_FALSE(Judge(simulation.Record(Simulation::Stall(6))).is_void) << at_s;
  }
}

TEST(Suspension, ItIsNoReasonForRealTime) {
  Simulation simulation({.suspended_s = 1});
  EXPECT_EQ(simulation.recorder().TakeSurvey(Simulation::Setup(), model::Clock::kSimulated).value().clock,
            model::Clock::kSimulated);
}

}  // namespace
}  // namespace csnake::soak

#include "campaign/soaks/trial_words.h"

#include <gtest/gtest.h>

#include "model/runs/activity.h"

namespace csnake::soak {
namespace {

TEST(TrialWords, NameTheLineOrServerOfTheTriggerAndOfTheStress) {
  const model::Fault loop{{7}, model::Kind::kDelay};
  model::Catalogue catalogue;
  catalogue.sites[loop.site].file = "src/log.cc";
  catalogue.sites[loop.site].line = 36;
  model::AddServer("replica", "server", catalogue);

  model::TrialPlan plan;
  plan.role = model::TrialRole::kSweep;
  plan.trigger.fault = loop;
  plan.trigger.length_ns = 2'000'000'000;
  EXPECT_EQ(WordsFor(catalogue, plan, false), "stall at log.cc:36 for 2s");

  plan.setup.condition.slowed = model::FaultOf(model::Activity::kWrite, "replica");
  EXPECT_EQ(WordsFor(catalogue, plan, false), "stall at log.cc:36 for 2s, write stress on replica");

  plan.trigger.fault.reset();
  plan.trigger.event = "pause replica";
  plan.setup.condition.slowed = loop;
  plan.role = model::TrialRole::kConfirm;
  EXPECT_EQ(WordsFor(catalogue, plan, false), "pause replica for 2s, latency at log.cc:36 (repeat)");
}

}  // namespace
}  // namespace csnake::soak

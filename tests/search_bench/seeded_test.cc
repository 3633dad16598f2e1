// The seeded part of the bench.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "config/soaks/find_event.h"
#include "instance.h"
#include "marks.h"
#include "soak/findings/outages.h"
#include "soak/tuning.h"
#include "truth.h"

namespace csnake::search_bench {
namespace {

constexpr uint64_t kSeeds = 12;
// The loops that the search finds for each seed. Raise a number when a change finds more.
constexpr std::array<size_t, kSeeds> kFound = {1, 1, 1, 1, 1, 1, 2, 1, 0, 1, 1, 1};

TEST(SearchBench, ALoopSustainsItselfOnlyWhenItLacksRoom) {
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    Blueprint system = Draw(seed);
    const config::Soak soak = ConfigOf(system).soaks.front();
    const model::Trigger pause{.event = "pause m1", .length_ns = 96 * soak::kSecond};
    for (Design& part : system.parts) part.room = 10;
    EXPECT_TRUE(TruthOf(system, soak, {}, pause).none()) << seed;
    system.parts[seed % kLoops.size()].room = kLittleRoom[seed % kLoops.size()];
    EXPECT_TRUE(TruthOf(system, soak, {}, pause)[seed % kLoops.size()]) << seed;
  }
}

TEST(SearchBench, TheSearchFindsPlantedLoopsAndConfirmsNothingFalse) {
  Marks sum;
  std::vector<size_t> found;
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    const Marks marks = Mark(Draw(seed), Explorer::kSearch);
    found.push_back(marks.found_s.size());
    sum += marks;
    if (seed < kSightNames.size()) sum += Mark(Repaired(Draw(seed)), Explorer::kSearch);
  }
  EXPECT_THAT(found, testing::Pointwise(testing::Ge(), kFound));
  EXPECT_GE(sum.right_lines, 2U);
  EXPECT_EQ(sum.false_confirmed, 0U);
  EXPECT_LE(sum.false_conditional, 2U);
}

TEST(SearchBench, AKeptInstanceShowsNoOutageAndMakesNoRequiredTrial) {
  int kept = 0;
  // With few stresses to try, the search gets to the events that may share an instance.
  const auto plain = [](const Blueprint& system) {
    Target target = TargetOf(system);
    target.config.soaks.at(0).conditions = {"delay"};
    return target;
  };
  for (uint64_t seed = 0; seed < kSightNames.size() * 2; ++seed)
    for (const Target& target : {plain(Draw(seed)), plain(Repaired(Draw(seed)))})
      for (const model::Trial& trial : Explore(target, {.budget_ns = 1800 * soak::kSecond}).trials) {
        if (trial.fresh || model::IsProbe(trial.role)) continue;
        ++kept;
        EXPECT_TRUE(config::IsSearched(target.config.soaks.at(0), trial.trigger)) << seed;
        EXPECT_EQ(trial.outcome, model::Outcome::kRecovered) << seed;
      }
  EXPECT_GT(kept, 0);
}

TEST(SearchBench, ALargerSystemThatFailsByItselfDoesNotHold) {
  Blueprint system = Draw(50212);
  system.outgrows_s = 40;
  const Marks outgrown = Mark(system, Explorer::kSearch);
  EXPECT_FALSE(outgrown.found_s.empty());
  EXPECT_EQ(outgrown.holds, 0U);
}

TEST(SearchBench, ALoopHoldsInAHealthyLargerSystem) {
  Blueprint system = Draw(50004);
  system.outgrows_s = 0;
  const Marks marks = Mark(system, Explorer::kSearch);
  EXPECT_GT(marks.holds, 0U);
  EXPECT_EQ(marks.false_holds, 0U);
}

TEST(SearchBench, RetriesThatThePageCacheServesAreNoFindingUnderASlowDisk) {
  const Marks marks = Mark(Draw(60388), Explorer::kSearch);
  EXPECT_EQ(marks.false_holds + marks.false_conditional, 0U);
}

TEST(SearchBench, AVersionCheckThatEndsHarmlessMessagesIsNoLine) {
  Blueprint system = Repaired(Draw(0));
  system.gossips = true;
  std::string story;
  const Marks marks = Mark(system, Explorer::kSearch, &story);
  EXPECT_THAT(story, testing::HasSubstr(" -#" + std::to_string(SiteOf(kChores, kVersion).value))) << "it was ablated";
  EXPECT_EQ(marks.false_confirmed + marks.false_conditional, 0U);
}

TEST(SearchBench, RetriesAtTwoLayersAreNoDamage) {
  const Marks marks = Mark(Draw(1008), Explorer::kSearch);
  EXPECT_EQ(marks.false_confirmed, 0U);
  EXPECT_EQ(marks.right_lines, 1U);
}

TEST(SearchBench, ALongCopyThatEndsLateWithLessStressIsNoOutage) {
  const Marks marks = Mark(Draw(12103), Explorer::kSearch);
  EXPECT_EQ(marks.false_conditional, 0U);
  EXPECT_EQ(marks.found_s.size(), 1U);
}

TEST(SearchBench, ARunningSearchAgreesWithItsReportAndWithAResumedSearch) {
  for (uint64_t seed = 0; seed < kSightNames.size() * 2; ++seed) {
    const Blueprint blueprint = Draw(seed);
    const Target target = TargetOf(blueprint);
    const Explored running = Explore(target, {.budget_ns = 900 * soak::kSecond});
    const soak::Table table(model::AsConfigured(running.trials.at(0).setup), running.trials);
    soak::Outages outages;
    std::vector<model::TrialPlan> reported;
    for (const soak::Distinct& one : outages.All(target.catalogue, table, model::Clock::kReal))
      if (one.outage->state == soak::State::kConfirmed && !one.outage->is_note)
        reported.push_back(model::PlanOf(*one.outage->seen.front()));
    EXPECT_TRUE(running.confirmed == reported) << seed;
    EXPECT_TRUE(Explore(target, {.budget_ns = 1, .stored = running.trials}).confirmed == reported) << seed;
  }
}

}  // namespace
}  // namespace csnake::search_bench

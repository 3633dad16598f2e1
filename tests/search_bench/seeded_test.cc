// The seeded part of the bench. Its bounds leave room for another order of trials.
#include <gtest/gtest.h>

#include "marks.h"
#include "soak/tuning.h"
#include "truth.h"

namespace csnake::search_bench {
namespace {

constexpr uint64_t kSeeds = 12;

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
  for (uint64_t seed = 0; seed < kSeeds; ++seed) {
    sum += Mark(Draw(seed), Explorer::kSearch);
    if (seed < kSightNames.size()) sum += Mark(Repaired(Draw(seed)), Explorer::kSearch);
  }
  EXPECT_GE(sum.found_s.size(), 6U);
  EXPECT_GE(sum.right_lines, 2U);
  EXPECT_EQ(sum.false_confirmed, 0U);
  EXPECT_LE(sum.false_conditional, 2U);
}

TEST(SearchBench, AKeptInstanceShowsNoOutageAndDecidesNoGate) {
  int kept = 0;
  for (uint64_t seed = 0; seed < kSightNames.size() * 2; ++seed)
    for (const model::Trial& trial :
         Explore(Draw(seed), ConfigOf(Draw(seed)), Explorer::kSearch, 900 * soak::kSecond).trials) {
      if (trial.fresh || model::IsProbe(trial.role)) continue;
      ++kept;
      EXPECT_TRUE(trial.unasked && trial.outcome == model::Outcome::kRecovered) << seed;
    }
  EXPECT_GT(kept, 0);
}

TEST(SearchBench, RetriesAtTwoLayersAreNoDamage) {
  const Marks marks = Mark(Draw(1008), Explorer::kSearch);
  EXPECT_EQ(marks.false_confirmed, 0U);
  EXPECT_EQ(marks.right_lines, 1U);
}

}  // namespace
}  // namespace csnake::search_bench

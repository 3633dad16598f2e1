#include <gtest/gtest.h>

#include <optional>

#include "soak/diagnose/cases.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

// The treated instance got its remedy after 10 s, and was back after 30 s.
std::optional<bool> CountsAsDown(model::Outcome outcome, int64_t watched_s, int64_t recovery_s = 0) {
  Case outage;
  outage.shown.outcome = model::Outcome::kDown;
  model::Trial trial;
  trial.outcome = outcome;
  trial.watched_ns = watched_s * kSecond;
  trial.recovery_ns = recovery_s * kSecond;
  return WasDownAt(outage, trial, 10 * kSecond, 30 * kSecond);
}

TEST(UntreatedTrial, CountsOnlyWithAVerdictThatCoversTheTreatment) {
  EXPECT_EQ(CountsAsDown(model::Outcome::kStayed, 30), true);
  EXPECT_EQ(CountsAsDown(model::Outcome::kDown, 60), true);
  EXPECT_EQ(CountsAsDown(model::Outcome::kStayed, 29), std::nullopt);
  EXPECT_EQ(CountsAsDown(model::Outcome::kNotMade, 600), std::nullopt);
  EXPECT_EQ(CountsAsDown(model::Outcome::kUndecided, 600), std::nullopt);
}

TEST(UntreatedTrial, ThatRecoversDuringTheTreatmentSpeaksAgainstTheRemedy) {
  EXPECT_EQ(CountsAsDown(model::Outcome::kRecovered, 90, 5), std::nullopt);
  EXPECT_EQ(CountsAsDown(model::Outcome::kRecovered, 90, 20), false);
  EXPECT_EQ(CountsAsDown(model::Outcome::kRecovered, 90, 40), true);
}

}  // namespace
}  // namespace csnake::soak

// Several sources of health, each of which reports once a second.
#include "soak/judge/sources.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "soak/judge/judge.h"
#include "soak/judge/window.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Outcome;

constexpr size_t kLooksAtRest = 15;
constexpr double kSilent = -1;

// Each source reports 100 in its look of each second. From the look `from` on, the first reports `then` instead.
// The trial ends with its first verdict, as a real one does.
model::Trial TrialWith(const std::vector<size_t>& phases, double then, size_t from = kLooksAtRest + 2) {
  model::TrialRecord record{.plan = {.setup = {}, .trigger = {.event = "restart"}},
                            .trigger_begin = kLooksAtRest,
                            .trigger_end = kLooksAtRest + 1};
  record.window = WindowOf(record.plan, 0, {.timeout_ns = kQuietNs});
  for (size_t number = 0; number <= kLooksAtRest + 1 || !Decide(record); ++number) {
    model::TrialLook& look = record.looks.emplace_back(model::TrialLook{.length_ns = kLookNs});
    double sum = 0;
    for (size_t source = 0; source < phases.size(); ++source) {
      const double value = source == 0 && number >= from ? then : 100;
      if (number % 5 == phases[source] && value != kSilent) sum += value, ++look.reports;
    }
    if (look.reports > 0) look.health = sum / look.reports;
  }
  return Judge(record);
}

TEST(Sources, OneOfSeveralThatFailsOrFallsSilentIsNoRecovery) {
  for (size_t first = 0; first < 5; ++first) {
    for (const std::vector<size_t>& phases : {std::vector<size_t>{first}, {first, 0}, {first, 0, 0}, {first, 1, 3}}) {
      SCOPED_TRACE(testing::PrintToString(phases));
      const model::Trial healthy = TrialWith(phases, 100);
      EXPECT_EQ(healthy.outcome, Outcome::kRecovered);
      EXPECT_EQ(healthy.note, "");
      EXPECT_EQ(TrialWith(phases, 0, kLooksAtRest).outcome, Outcome::kStayed);
      EXPECT_EQ(TrialWith(phases, kSilent).outcome, Outcome::kStayed);
    }
  }
}

model::TrialRecord AtRest(const std::vector<uint32_t>& reports) {
  model::TrialRecord record{.plan = {}, .trigger_begin = reports.size()};
  for (const uint32_t count : reports)
    record.looks.push_back(
        {.length_ns = kSecond, .health = count > 0 ? std::optional(100.0) : std::nullopt, .reports = count});
  return record;
}

TEST(Sources, TheStartOfALoadIsNoSilence) {
  model::TrialRecord record = AtRest({2, 2, 2, 0, 0, 2});
  record.trigger_begin = 3;
  EXPECT_LT(SourcesOf(record).health.back(), 50);
  record.looks[3].load_restarted = true;
  EXPECT_EQ(SourcesOf(record).health.back(), 100);
}

TEST(Sources, SeveralWithoutAPaceAreAmbiguous) {
  EXPECT_TRUE(SourcesOf(AtRest({2, 1, 0, 0, 0, 0, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1})).ambiguous);
  EXPECT_FALSE(SourcesOf(AtRest({2, 2, 2})).ambiguous);
}

}  // namespace
}  // namespace csnake::soak

// What grows during an absence, and how far the search lengthens that absence.
#include "soak/judge/growth.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>
#include <functional>

#include "config/soaks/find_event.h"
#include "soak/search/events.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

bool Grows(const std::function<void(int, model::TrialLook&)>& fill) {
  model::TrialRecord record{.plan = {}, .trigger_begin = 10, .trigger_end = 100};
  for (int look = 0; look < 110; ++look) fill(look, record.looks.emplace_back(model::TrialLook{.length_ns = kLookNs}));
  return GrowsDuringTrigger(Measures(record));
}

TEST(Growth, ASignalOrAFolderGrowsOnlyIfItsPeaksKeepRising) {
  EXPECT_TRUE(Grows([](int at, model::TrialLook& look) { look.headroom = {5, 300 - at}; }));
  EXPECT_TRUE(Grows([](int at, model::TrialLook& look) { look.folder_bytes = at / 20; }));
  EXPECT_FALSE(Grows([](int at, model::TrialLook& look) { look.folder_bytes = at % 20; })) << "it is compacted";
  EXPECT_FALSE(Grows([](int at, model::TrialLook& look) { look.headroom = {-std::min(at, 50)}; })) << "it is capped";
  EXPECT_FALSE(Grows([](int, model::TrialLook& look) { look.headroom = {std::nullopt}; }));
}

// The lengths in seconds that follow an absence of 3 minutes, where something grows for `growing_s`.
std::vector<int64_t> LengthsAfter(int64_t growing_s, model::Clock clock = model::Clock::kSimulated) {
  const config::Soak soak{.name = "s", .run = {}, .events = {{"stop a", "stop", {"a"}, true}}};
  Subject subject = SubjectOf(soak, {"s", {}});
  subject.survey.clock = clock;
  std::deque<model::Trial> trials;
  Table table(subject.setup);
  std::vector<int64_t> lengths;
  for (model::Trigger trigger = FirstTrigger(soak.events[0]);;) {
    model::Trial& trial = trials.emplace_back(subject.setup, trigger);
    trial.outcome = model::Outcome::kRecovered;
    trial.grows = trigger.length_ns < growing_s * kSecond;
    table.Add(&trial);
    std::vector<Wanted> wanted;
    WantLongerAbsences({{}, subject, table, {}}, wanted);
    if (wanted.empty()) return lengths;
    trigger = wanted.front().plan.trigger;
    lengths.push_back(trigger.length_ns / kSecond);
    EXPECT_TRUE(config::IsSearched(soak, trigger)) << "no gate requires it";
  }
}

TEST(Growth, AnAbsenceIsLengthenedWhileSomethingGrowsUpToAnHourOfSimulatedTime) {
  EXPECT_THAT(LengthsAfter(100), testing::IsEmpty());
  EXPECT_THAT(LengthsAfter(500), testing::ElementsAre(720));
  EXPECT_THAT(LengthsAfter(10'000), testing::ElementsAre(720, 2880, 3600));
  EXPECT_THAT(LengthsAfter(10'000, model::Clock::kReal), testing::IsEmpty());
}

}  // namespace
}  // namespace csnake::soak

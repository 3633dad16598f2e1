// Whether an outage under a slow device or loop also occurs in a larger system.
#include "soak/follow/size.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>
#include <nlohmann/json.hpp>
#include <set>
#include <tuple>

#include "model/disturb/production.h"
#include "model/runs/activity.h"
#include "report/formats/json_parts.h"
#include "report/text/account.h"
#include "simulated_system.h"
#include "soak/findings/conclusions.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Confirmation;
using model::Outcome;
using model::Trial;
using model::TrialRole;
using testing::HasSubstr;
using testing::Not;
using SizeResult = model::SizeCheck::Result;

constexpr SimulatedOptions kCopies{.requests = 100, .served = 5000, .copy_keys = 1000};

Confirmation FoundIn(const SimulatedOptions& options, Asking asking) {
  asking.options.only = options.copy_keys > 0 ? std::set{kSyncLoop, kSyncTimeout} : std::set{kServeLoop};
  asking.options.events = {"pause"};
  return Conclude(SimulatedCatalogue(), Simulation(options).Search(std::move(asking))).confirmed.at(0);
}

model::SizeCheck SizeOf(const Confirmation& outage) { return outage.size.value_or(model::SizeCheck()); }
std::string WordsOn(const Confirmation& outage) { return report::AccountOf(SimulatedCatalogue(), outage).condition; }

TEST(LargerSize, ARetryStormHoldsWithMoreLoadOnFasterCode) {
  const Confirmation outage = FoundIn(kIdle, {.conditions = {"cost", "rate"}});
  ASSERT_EQ(SizeOf(outage).result, SizeResult::kHolds);
  EXPECT_GE(SizeOf(outage).larger.rate, 4 * outage.setup.condition.rate);
  EXPECT_LE(3 * SizeOf(outage).larger.cost_ns, outage.setup.condition.cost_ns);
  EXPECT_THAT(WordsOn(outage), testing::AllOf(HasSubstr("It holds at a larger size"), HasSubstr("(extrapolated)")));
}

TEST(LargerSize, ACopyHoldsWithMoreRowsAndDisappearsWithAScaleThatItIgnores) {
  const Confirmation holds = FoundIn(kCopies, {.conditions = {"cost", "scales"}, .scales = {{"rows", 1000}}});
  EXPECT_EQ(SizeOf(holds).result, SizeResult::kHolds);
  EXPECT_EQ(SizeOf(holds).larger.scales.at("rows"), 4000);
  const Confirmation gone = FoundIn(kCopies, {.conditions = {"cost", "scales"}, .scales = {{"clients", 100}}});
  EXPECT_EQ(SizeOf(gone).result, SizeResult::kDisappears);
  EXPECT_FALSE(gone.IsNote()) << "only a device can be too slow for production";
  EXPECT_THAT(WordsOn(gone), testing::AllOf(HasSubstr("It disappears"), Not(HasSubstr("extrapolated"))));
  const auto json = report::SoakJson(SimulatedCatalogue(), gone);
  EXPECT_EQ(json["larger_size"]["result"], "disappears");
  EXPECT_FALSE(json["production"].contains("extrapolated"));
  EXPECT_LT(disturb::RankInProduction(holds), disturb::RankInProduction(gone));
}

TEST(LargerSize, ASoakWhoseDataCannotGrowIsToldWhatToAdd) {
  const Confirmation outage = FoundIn(kCopies, {.conditions = {"cost", "rate"}});
  EXPECT_EQ(SizeOf(outage).result, SizeResult::kNoMoreWork);
  EXPECT_THAT(WordsOn(outage), testing::AllOf(HasSubstr("an entry in `scales`"), Not(HasSubstr("extrapolated"))));
}

// A recovery stays down with a disk that takes `cost_ns` for a KiB, and finishes with two thirds of that.
class SlowDisk {
 public:
  explicit SlowDisk(int64_t cost_ns, int64_t recovery_ns = 96 * kSecond)
      : outage_{{.slowed = kDisk, .cost_ns = cost_ns, .recovery_ns = recovery_ns}, kStop} {
    Add({table_.With(outage_.condition), kStop}, Outcome::kStayed);
  }
  void FindThreshold() {
    model::Condition lower = outage_.condition;
    lower.cost_ns = 2 * lower.cost_ns / 3;
    Add({table_.With(lower), kStop, TrialRole::kBisect}, Outcome::kRecovered);
  }
  Sized Check(const Size& today = {.rate = 50, .scales = {{"rows", 10}}}) const {
    return CheckSize(table_, outage_, today);
  }
  model::TrialPlan Make(Outcome outcome, double health = 200) {
    const model::TrialPlan plan = Check().next.value_or(model::TrialPlan());
    Add(plan, outcome, health);
    return plan;
  }
  // The same, and a healthy control for a system that has stayed down.
  model::TrialPlan MakeWithControl(Outcome outcome, double health = 200) {
    const model::TrialPlan plan = Make(outcome, health);
    if (outcome == Outcome::kStayed) EXPECT_EQ(Make(Outcome::kRecovered, health).role, TrialRole::kControl);
    return plan;
  }

  bool watches_briefly = false;

 private:
  void Add(const model::TrialPlan& plan, Outcome outcome, double health = 50) {
    const bool is_back = model::IsBack(outcome);
    table_.Add(&trials_.emplace_back(Trial{.setup = plan.setup,
                                           .trigger = plan.trigger,
                                           .repeat = plan.repeat,
                                           .outcome = outcome,
                                           .watched_ns = 600 * kSecond,
                                           .persists = is_back ? std::vector<model::Fault>() : std::vector{kDisk},
                                           .role = plan.role,
                                           .rates = {{.fault = kDisk, .per_second = 100}},
                                           .health = model::HealthChange{health, is_back ? health : 0, is_back},
                                           .window = {60 * kSecond, 600 * kSecond, 600 * kSecond, watches_briefly}}));
  }

  inline static const model::Fault kDisk = model::FaultOf(model::Activity::kRead, "db");
  inline static const model::Trigger kStop{.event = "stop db", .length_ns = 100 * kSecond};
  Scenario outage_;
  std::deque<Trial> trials_;
  Table table_;
};

TEST(LargerSize, ItWaitsForADiskWithWhichTheSoakItselfRecovers) {
  SlowDisk disk(3 * kMillisecond);
  EXPECT_FALSE(disk.Check().next);
  EXPECT_EQ(disk.Check().check.result, SizeResult::kOpen);
  disk.FindThreshold();
  const model::Condition larger = disk.MakeWithControl(Outcome::kStayed).setup.condition;
  EXPECT_EQ(std::tuple(larger.rate, larger.scales.at("rows"), larger.cost_ns), std::tuple(200, 40, 980'000));
  EXPECT_TRUE(disk.Check().check.Holds());
}

TEST(LargerSize, ASystemThatFailsWithoutTheTriggerShowsNothing) {
  SlowDisk disk(3 * kMillisecond);
  disk.FindThreshold();
  const model::TrialPlan stayed = disk.Make(Outcome::kStayed);
  EXPECT_EQ(disk.Check().check.result, SizeResult::kOpen);
  const model::TrialPlan control = disk.Make(Outcome::kStayed);
  EXPECT_EQ(std::pair(control.role, control.setup), std::pair(TrialRole::kControl, stayed.setup));
  EXPECT_EQ(disk.Make(Outcome::kNotMade).setup.condition.rate, 0) << "the next system has more data and no more load";
  EXPECT_EQ(disk.Check().check.result, SizeResult::kNotPossible);
}

TEST(LargerSize, ABriefObservationIsRepeated) {
  SlowDisk disk(3 * kMillisecond);
  disk.FindThreshold();
  disk.watches_briefly = true;
  disk.Make(Outcome::kStayed);
  EXPECT_EQ(disk.Check().check.result, SizeResult::kOpen);
  disk.watches_briefly = false;
  const model::TrialPlan again = disk.MakeWithControl(Outcome::kStayed);
  EXPECT_FALSE(WindowOf(again, again.trigger.length_ns, {}).is_brief);
  EXPECT_TRUE(disk.Check().check.Holds());
}

TEST(LargerSize, ASlowDiskOfTheSteadyLoadIsCheckedAndItsFindingStatesThePageCache) {
  SlowDisk disk(3 * kMillisecond, 0);
  disk.FindThreshold();
  EXPECT_TRUE(disk.Check().next);
  Confirmation outage;
  outage.setup.condition = {.slowed = model::FaultOf(model::Activity::kRead, "db"), .cost_ns = 1'024'000};
  EXPECT_THAT(WordsOn(outage), Not(HasSubstr("page cache")));
  outage.has_page_cache = true;
  EXPECT_THAT(WordsOn(outage),
              testing::ContainsRegex("page cache of 30 MB, of which 6(.0)? MB.* 3(.0)? GB and 600 MB"));
}

TEST(LargerSize, ATransferThatStillFitsIntoSocketBuffersIsEnlargedAgain) {
  for (const auto& [outcome, result] :
       {std::pair(Outcome::kStayed, SizeResult::kHolds), std::pair(Outcome::kRecovered, SizeResult::kDisappears),
        std::pair(Outcome::kNotMade, SizeResult::kHolds)}) {
    SlowDisk disk(96 * kMillisecond);  // It moves 1 MB.
    disk.FindThreshold();
    disk.MakeWithControl(Outcome::kStayed);
    EXPECT_EQ(disk.Check().check.result, SizeResult::kOpen);
    const model::Condition larger = disk.MakeWithControl(outcome, 800).setup.condition;
    EXPECT_EQ(std::pair(larger.rate, larger.scales.at("rows")), std::pair(int64_t{800}, int64_t{160}));
    if (disk.Check().next) disk.Make(outcome, 800);
    EXPECT_EQ(disk.Check().check.result, result);
  }
}

TEST(LargerSize, TwoRecoveriesMakeANoteOnlyOfADiskUnderTenMegabytesASecond) {
  for (const int64_t cost_ns : {90'000, 120'000}) {
    SlowDisk disk(cost_ns);
    disk.FindThreshold();
    disk.Make(Outcome::kRecovered);
    EXPECT_EQ(disk.Check().check.result, SizeResult::kOpen);
    EXPECT_EQ(disk.Make(Outcome::kRecovered).repeat, 1);
    EXPECT_TRUE(disk.Check().check.Disappears());
    EXPECT_EQ(disk.Check().check.needs_rare_device, cost_ns == 120'000);
  }
}

TEST(LargerSize, ExtraWorkWithTheServiceLevelBackDoesNotRepeatACollapse) {
  SlowDisk disk(3 * kMillisecond);
  disk.FindThreshold();
  disk.Make(Outcome::kSuspected);
  disk.Make(Outcome::kSuspected);
  EXPECT_TRUE(disk.Check().check.Disappears());
}

TEST(LargerSize, ALoadThatDoesNotFollowItsRateShowsNothingAndALongerAbsenceStandsIn) {
  SlowDisk disk(3 * kMillisecond);
  disk.FindThreshold();
  disk.Make(Outcome::kStayed, 90);
  const model::TrialPlan second = disk.Make(Outcome::kNotMade);
  EXPECT_EQ(std::pair(second.setup.condition.rate, second.trigger.length_ns), std::pair(int64_t{0}, 400 * kSecond));
  EXPECT_EQ(disk.Check().check.result, SizeResult::kNotPossible);
  EXPECT_FALSE(disk.Check().next);
}

}  // namespace
}  // namespace csnake::soak

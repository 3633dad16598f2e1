// From the totals of a running system to the looks of a record, while processes and sites come.
#include "soak/run/system.h"

#include <gtest/gtest.h>

#include <deque>
#include <memory>
#include <utility>
#include <vector>

namespace csnake::soak {
namespace {

using model::Result;
using Counts = std::vector<uint64_t>;

constexpr model::SiteId kEarlyLoop{1}, kLimit{2}, kLoop{3}, kUnknown{4};

// Gives the states of a list, one for each look.
class Scripted final : public runner::Soak {
 public:
  explicit Scripted(std::deque<runner::SoakState> states) : states_(std::move(states)) {}

  Result<runner::SoakState> Now() override {
    runner::SoakState state = std::move(states_.front());
    states_.pop_front();
    return state;
  }
  Result<runner::SoakState> NowWithoutCounts() override { return Now(); }
  void RestUntil(int64_t) override {}
  Result<int> Arm(const runner::Armed&) override { return 0; }
  runner::Made MadeOf(int) const override { return {}; }
  void Disarm(int) override {}
  Result<void> Hold(std::span<const model::Fault>, int64_t) override { return {}; }
  uint64_t Held() const override { return 0; }
  void Release() override {}
  void SetCost(model::SiteId, int64_t, uint32_t) override {}
  uint64_t Paid() const override { return 0; }
  std::vector<store::LiveSlot> Slots() const override { return {}; }
  std::vector<std::string> Modules() const override { return {}; }
  Result<void> Begin(const config::SoakEvent&) override { return {}; }
  Result<void> Finish(const config::SoakEvent&) override { return {}; }
  runner::LogTally& ReadLogs() override { return log_; }
  std::string Output() const override { return ""; }

 private:
  std::deque<runner::SoakState> states_;
  runner::LogTally log_;
};

// All looks but the last are appended together, as those of a system at rest are.
model::TrialRecord RecordOf(std::deque<runner::SoakState> states) {
  auto catalogue = std::make_shared<model::Catalogue>();
  for (const model::SiteId id : {kEarlyLoop, kLimit, kLoop}) {
    model::Site& site = catalogue->sites[id];
    site.id = id;
    site.kind = id == kLimit ? model::Kind::kErrorReturn : model::Kind::kDelay;
    site.role.checks = id == kLimit ? model::Checks::kLimit : model::Checks::kNone;
  }
  const World world{.start = {}, .sites = [&](const std::vector<std::string>&) { return catalogue; }};
  std::vector<Sample> samples(states.size());
  System system(std::make_unique<Scripted>(std::move(states)), world, runner::kNeverStop);
  model::TrialRecord record;
  std::vector<const Sample*> waiting;
  for (Sample& sample : samples) {
    if (&sample == &samples.back()) system.Append(std::exchange(waiting, {}), record);
    sample = system.Look().value();
    waiting.push_back(&sample);
  }
  system.Append(waiting, record);
  return record;
}

TEST(System, CountsAndTimesStayWithTheirFaultPointsWhenOthersComeBeforeThem) {
  const model::TrialRecord record = RecordOf({
      {.counts = {{{2, kLoop}, 5}, {{2, kUnknown}, 9}}, .times = {{kLoop, 1000}, {kUnknown, 9000}}},
      {.counts = {{{1, kLoop}, 1}, {{2, kLimit}, 2}, {{2, kLoop}, 7}}, .times = {{kLimit, 8000}, {kLoop, 4000}}},
      {.counts = {{{0, kLoop}, 1}, {{2, kEarlyLoop}, 6}, {{2, kLimit}, 3}, {{2, kLoop}, 11}},
       .times = {{kEarlyLoop, 7000}, {kLimit, 9000}, {kLoop, 6000}}},
  });
  ASSERT_EQ(record.series.size(), 3U);
  EXPECT_EQ(record.series[0].fault.site, kLoop);
  EXPECT_EQ(record.series[0].counts, (Counts{5, 3, 4}));
  EXPECT_EQ(record.series[0].time_us, (Counts{1, 3, 2}));
  EXPECT_EQ(record.series[1].counts, (Counts{0, 2, 1}));
  EXPECT_EQ(record.series[1].time_us, Counts{}) << "only loops have times";
  EXPECT_EQ(record.series[2].counts, (Counts{0, 0, 6}));
  EXPECT_EQ(record.series[2].time_us, (Counts{0, 0, 7}));
}

TEST(System, KeepsTheDistancesOfEachComparisonOfAFaultPoint) {
  const auto margin = [](model::SiteId site, uint64_t comparison, float least) {
    return store::LiveMargin{
        .site = site, .comparison = comparison, .speaking_for = {store::Distances{least, least + 1}, std::nullopt}};
  };
  const store::Counts counts = {{{1, kLimit}, 0}};
  const model::TrialRecord record = RecordOf({
      {.margins = {margin(kLimit, 20, 1)}},  // Before the catalogue is known.
      {.counts = counts, .margins = {margin(kLimit, 20, 5), margin(kUnknown, 30, 1), margin(kLoop, 40, 1)}},
      {.counts = counts},
      {.counts = counts, .margins = {margin(kLimit, 10, 8), margin(kLimit, 20, 3)}},
  });
  ASSERT_EQ(record.margins.size(), 2U);
  EXPECT_EQ(record.margins[0].least, (std::vector<float>{-1, 5, -1, 3}));
  EXPECT_EQ(record.margins[0].most, (std::vector<float>{-1, 6, -1, 4}));
  EXPECT_EQ(record.margins[1].least, (std::vector<float>{-1, -1, -1, 8}));
}

}  // namespace
}  // namespace csnake::soak

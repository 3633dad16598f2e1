// Which stresses the search chooses, and what the judge makes of their counts.
#include "model/disturb/stress.h"

#include <gtest/gtest.h>

#include <map>

#include "soak/judge/measures.h"
#include "soak/obstacles.h"
#include "soak/search/recoveries.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Activity;
using model::FaultOf;
using Names = std::vector<std::string>;

// A restart moves 2 MiB over a link that otherwise has `usual` KiB a second, and as much from an idle disk.
std::map<model::Fault, Wanted> WantedWith(const Names& conditions, const model::Obstacles& obstacles = {},
                                          double usual = 4, bool second_reader = false) {
  model::Catalogue catalogue;
  model::AddServer("a", "db", catalogue);
  model::AddServer(model::kAllServers, "", catalogue);
  Subject subject{.setup = {"s", {}}};
  subject.conditions = conditions;
  subject.survey = {.reached = {{{.fault = FaultOf(Activity::kConnect, "a")}}},
                    .clock = model::Clock::kSimulated,
                    .obstacles = obstacles};
  model::Trial restart{
      .setup = subject.setup, .trigger = {.event = "restart a"}, .outcome = model::Outcome::kRecovered};
  restart.extra = {{FaultOf(Activity::kBandwidth, "a"), 2048, usual},
                   {FaultOf(Activity::kDelay, "a"), 2048},
                   {FaultOf(Activity::kRead, "a"), 2048},
                   {FaultOf(Activity::kRead, model::kAllServers), 2048}};
  if (second_reader) {
    model::AddServer("b", "proxy", catalogue);
    restart.extra.push_back({FaultOf(Activity::kRead, "b"), 2048});
  }
  std::vector<Wanted> all;
  WantSlowRecoveries({catalogue, subject, Table(subject.setup, {&restart, 1}), {}}, all);
  std::map<model::Fault, Wanted> wanted;
  for (const Wanted& one : all) wanted.emplace(SubjectOf(one.plan).fault.value(), one);
  return wanted;
}

TEST(Stress, ALinkIsNarrowedForARecoveryAsFarAsItCarriesTheLoad) {
  const model::Fault link = FaultOf(Activity::kBandwidth, "a");
  const auto wanted = WantedWith({"cost", "bandwidth", "delay"});
  EXPECT_EQ(wanted.size(), 2U) << "delays do not add up";
  EXPECT_EQ(wanted.at(link).plan.setup.condition.cost_ns, 47 * kMillisecond);
  EXPECT_EQ(WantedWith({"bandwidth"}, {}, 40).at(link).plan.setup.condition.recovery_ns, 26 * kSecond);
  EXPECT_TRUE(WantedWith({"bandwidth"}, {}, 400).empty());
  EXPECT_TRUE(WantedWith({"bandwidth"}, {.no_relay = "no"}).empty());
}

TEST(Stress, CostAloneAllowsNeitherAllServersNorARelayedDisk) {
  EXPECT_EQ(WantedWith({"cost"}).size(), 1U);
  EXPECT_EQ(WantedWith({"cost"}, {}, 4, true).size(), 2U);
  EXPECT_EQ(WantedWith({"cost", "all_servers"}, {}, 4, true).size(), 3U);
  EXPECT_EQ(WantedWith({"cost", "all_servers"}).size(), 1U) << "it would repeat the trial of the only reader";
  EXPECT_EQ(WantedWith({"cost"}, {.unseen = {{"a", "Go"}}}).size(), 0U);
  EXPECT_EQ(WantedWith({"relayed_disk"}, {.unseen = {{"a", "Go"}}}).size(), 1U);
}

TEST(Stress, AGaugeIsExtraWorkOnlyWhereItIsSlowed) {
  for (const model::Fault& gauge : {FaultOf(Activity::kBandwidth, "a"), FaultOf(Activity::kProcessor, "a"),
                                    FaultOf(Activity::kRead, model::kAllServers)}) {
    model::TrialRecord record{};
    record.looks.assign(2, {.length_ns = kSecond});
    record.trigger_begin = record.trigger_end = 1;
    record.series = {{FaultOf(Activity::kConnect, "a"), {}, {0, 0}}, {gauge, {}, {1, 1000}}};
    EXPECT_FALSE(Measures(record).HasMoreWork({1, 2}, kMoved));
    record.plan.setup.condition.slowed = gauge;
    EXPECT_TRUE(Measures(record).HasMoreWork({1, 2}, kMoved));
  }
}

}  // namespace
}  // namespace csnake::soak

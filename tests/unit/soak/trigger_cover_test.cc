#include "soak/trigger_cover.h"

#include <gtest/gtest.h>

namespace csnake::soak {
namespace {

model::Trial Recovered(const std::string& soak, const model::Trigger& trigger, const std::vector<uint64_t>& errors) {
  model::Trial trial{.setup = {soak, {}}, .trigger = trigger, .outcome = model::Outcome::kRecovered};
  for (const uint64_t id : errors) trial.rose.push_back({{id}, model::Kind::kErrorReturn, 0});
  trial.rose.push_back({{99}, model::Kind::kDelay, 0});
  return trial;
}

// Every error comes again under load, however many triggers raise it.
TEST(TriggerCover, HasEveryErrorAndFewTriggers) {
  const auto slow = [](uint64_t id) { return model::Trigger{.fault = model::Fault{{id}, model::Kind::kDelay, 0}}; };
  const std::vector trials = {Recovered("writes", slow(1), {21}),
                              Recovered("writes", slow(2), {21, 22}),
                              Recovered("writes", slow(3), {22}),
                              Recovered("writes", slow(4), {}),
                              Recovered("writes", {.event = "restart"}, {23}),
                              Recovered("reads", slow(2), {21}),
                              Recovered("reads", slow(5), {21, 24}),
                              Recovered("reads", {}, {25})};
  const TriggerCover cover = CoverErrors(trials);
  EXPECT_EQ(cover.sites, (std::set<model::SiteId>{{2}, {5}}));
  EXPECT_EQ(cover.events, std::set<std::string>{"restart"});
  EXPECT_TRUE(CoverErrors({}).sites.empty());
}

}  // namespace
}  // namespace csnake::soak

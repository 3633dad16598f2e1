// The matrix of the overview and the page of a trial come from different answers, which must agree.
#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

#include "report/explorer/api/answers.h"
#include "soak/survival.h"

namespace csnake::explorer {
namespace {

TEST(Times, ACellOfTheMatrixHasTheRecoveryTimeOfItsTrial) {
  constexpr int64_t kSecondNs = 1'000'000'000;
  config::Soak soak{.name = "s", .run = {"load"}, .servers = {{.name = "db", .run = {"db"}}}};
  soak.events = {{.name = "nap", .kind = "pause", .victims = {"db"}, .of_server = true}};
  // The service never fell, and the server was back 6 s after the fault.
  const model::Trial trial{.setup = {"s", {}},
                           .trigger = {.event = "nap", .length_ns = 96 * kSecondNs},
                           .outcome = model::Outcome::kRecovered,
                           .unavailable_ns = 0,
                           .back_ns = 102 * kSecondNs};
  Snapshot snapshot;
  snapshot.trials = {trial};
  snapshot.findings.survival = soak::SurvivalOf({&soak, 1}, {&trial.setup, 1}, {}, {.trials = snapshot.trials}, {});
  const Value cell = OverviewAnswer(snapshot, true).at("/survival/0/matrix/rows/0/cells/0"_json_pointer);
  const Value page = TrialsAnswer(snapshot).at("trials").at(0);
  EXPECT_EQ(cell.at("trials").at(0), page.at("id"));
  EXPECT_EQ(cell.at("times_ms").at(1), page.at("recovery_ms"));
  EXPECT_EQ(page.at("recovery_ms"), 6000);
}

}  // namespace
}  // namespace csnake::explorer

#include "campaign/setup/doctor/gate_time.h"

#include <gtest/gtest.h>

#include "soak/tuning.h"

namespace csnake::doctor {
namespace {

TEST(GateTime, CountsAShortAndALongPauseAtTheMeasuredSpeed) {
  config::Config config;
  config.jobs = 1;
  config::Soak soak{.name = "s", .run = {"load"}, .servers = {{.name = "db", .run = {"db"}}}};
  soak.events = {{.name = "nap", .kind = "pause", .victims = {"db"}, .of_server = true}};
  const GateTime real = EstimateGate(config, soak, {"s", {}}, {}, false);
  EXPECT_EQ(real.trials, 2);
  EXPECT_GT(real.length_ns, (6 + 96) * soak::kSecond);
  const GateTime simulated = EstimateGate(config, soak, {"s", {}}, {.speed = soak::Speed{.times = 10}}, false);
  EXPECT_LT(simulated.length_ns, real.length_ns / 5);
}

}  // namespace
}  // namespace csnake::doctor

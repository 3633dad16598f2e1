// `recovery` of a soak and of an event.
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "config/config.h"
#include "config_fixture.h"

namespace csnake::config {
namespace {

class RecoveryTest : public ConfigTest {
 protected:
  auto With(const std::string& keys) {
    return LoadText("version: 1\nsoaks: [{name: s, run: load, servers: [{name: a, run: db}], " + keys + "}]");
  }
};

TEST_F(RecoveryTest, IsReadOfASoakAndAnEvent) {
  const auto config = With(
      "health: 'ops {number}', recovery: {unavailable: 45s}, events: [{name: e, restart: a, recovery: {back: 2m}}]");
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->soaks[0].recovery, RecoveryBounds{.unavailable_ns = 45'000'000'000});
  EXPECT_EQ(config->soaks[0].events[0].recovery, RecoveryBounds{.back_ns = 120'000'000'000});
  EXPECT_EQ(config->soaks[0].events.size(), 5U) << "it replaces the automatic restart";
}

TEST_F(RecoveryTest, ABoundThatCannotBeMeasuredIsRefused) {
  for (const auto& [keys, words] : {std::pair("recovery: {back: 45}", "expected a duration"),
                                    {"recovery: {back: 0s}", "above 0"},
                                    {"recovery: {bak: 1s}", "unknown key"},
                                    {"recovery: 45s", "recovery"},
                                    {"recovery: {unavailable: 1s}", "needs the soak's `health`"},
                                    {"recovery: {back: 1s}, auto_events: []", "has none"},
                                    {"recovery: {back: 1s}, auto_events: [pause]", "needs `signals`"},
                                    {"events: [{name: e, kill: a, recovery: {back: 1s}}]", "never comes back"}}) {
    const auto config = With(keys);
    ASSERT_FALSE(config) << keys;
    EXPECT_TRUE(config.error().message.contains(words)) << config.error().message;
  }
}

TEST_F(RecoveryTest, TheHorizonIsADurationThatOutlastsTheLongestTimeOut) {
  EXPECT_EQ(With("longest_timeout: 10s, horizon: 2m").value().soaks[0].horizon_ns, 120'000'000'000);
  for (const auto& [keys, words] : {std::pair("horizon: 45", "expected a duration"),
                                    {"horizon: 0s", "above 0"},
                                    {"horizon: 2h", "up to 1h"},
                                    {"longest_timeout: 2m, horizon: 1m", "shorter than longest_timeout"}}) {
    const auto config = With(keys);
    ASSERT_FALSE(config) << keys;
    EXPECT_TRUE(config.error().message.contains(words)) << config.error().message;
  }
}

}  // namespace
}  // namespace csnake::config

// Which systems get a copy of a prepared folder.
#include "servers.h"

namespace csnake::runner {
namespace {

TEST_F(Servers, LaterSystemsGetACopyUnlessTheyJoinOrItsSettingsDiffer) {
  ASSERT_TRUE(Start(R"(
    scales: {rows: 10, clients: 600}
    servers:
      - name: db
        user: nobody
        setup_once: [sh, -c, "printf {rows}/$$ >{dir}/data"]
        setup: [sh, -c, "printf + >>{dir}/data"]
        run: [sh, -c, "echo up; exec sleep 600"]
        ready: {log: up}
        auto_events: [join]
    setup: [sh, -c, "xargs <{dir:db}/data >>said"]
    verify: [sh, -c, "xargs <{dir:db}/data >>said"]
    run: [sleep, "{clients}"])"));
  ASSERT_TRUE(Make("join db") && system_->Verify(0, 0));
  for (const char* scale : {"clients", "rows"}) {
    const auto started = StartSoak(config_, config_.soaks.at(0), {"s", {}, {.scales = {{scale, 40}}}}, *directories_,
                                   kNeverStop, model::Clock::kSimulated);
    ASSERT_TRUE(started) << started.error().message;
  }
  const Names data = Said();
  ASSERT_EQ(data.size(), 4U);
  EXPECT_NE(data[1], data[0]);
  EXPECT_EQ(data[2], data[0]);
  EXPECT_TRUE(data[3].starts_with("40/"));
}

TEST_F(Servers, AFailedSetupLeavesNoCopy) {
  const std::string soak = R"(
    servers: [{name: db, setup_once: [sh, -c, "echo full; exit 3"], run: [sleep, 600]}]
    run: [sleep, 600])";
  for (int start = 0; start < 2; ++start) EXPECT_TRUE(ErrorOf(soak).contains("It printed:\nfull"));
}

TEST_F(Servers, APortCannotBeCopied) {
  std::ofstream(home_ / "csnake.yml") << R"({version: 1, soaks: [{name: s, run: [sleep, 1],
    servers: [{name: db, count: 2, setup_once: [echo, "{port}"], run: [sleep, 1]}]}]})";
  config::Sources sources;
  sources.directory = home_;
  const auto loaded = config::Load(sources);
  ASSERT_FALSE(loaded);
  EXPECT_TRUE(loaded.error().message.contains("move this command to setup")) << loaded.error().message;
}

}  // namespace
}  // namespace csnake::runner

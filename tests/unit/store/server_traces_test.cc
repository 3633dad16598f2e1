#include "store/spool/server_traces.h"

#include <gtest/gtest.h>

#include "store/campaign/convert.h"
#include "store/campaign/run_key.h"

namespace csnake::store {
namespace {

using model::SiteId;
constexpr SiteId kMain{1}, kLoad{2}, kCheck{3}, kParse{4};

// It parses its settings and loads its data during a start-up of 10 ns, and loads again later.
ProcessCounts ServerFrom(int64_t ns) {
  return {ns,
          true,
          {{kParse, ns + 1, ns + 2, true},
           {kLoad, ns + 3, ns + 500},
           {kMain, ns + 10, ns + 1000, true},
           {kCheck, ns + 20, ns + 990}}};
}

TEST(ServerTraces, AServerHasWhatItReachesAfterItsStartUp) {
  const auto traces = ServerTracesOf(std::vector{ServerFrom(100), ServerFrom(0)});
  ASSERT_EQ(traces.size(), 2U);
  EXPECT_EQ(traces[0], (model::ServerTrace{{kMain, 1}, {kMain, kLoad, kCheck}, {kMain, kCheck}}));
  EXPECT_EQ(traces[1], (model::ServerTrace{{kMain, 2}, {kMain, kLoad, kCheck}, {}}));
}

TEST(ServerTraces, AProcessThatEndsAtOnceIsNoServerButTakesANumber) {
  const ProcessCounts brief{0, true, {{kLoad, 1, 40}, {kMain, 41, 42, true}}};
  const auto traces = ServerTracesOf(std::vector{brief, ServerFrom(100)});
  ASSERT_EQ(traces.size(), 1U);
  EXPECT_EQ(traces[0].id.number, 2);
}

TEST(ServerTraces, ATestsOwnProcessIsNoServer) {
  ProcessCounts test = ServerFrom(0);
  test.may_be_server = false;
  EXPECT_TRUE(ServerTracesOf(std::vector{test}).empty());
}

TEST(ServerTraces, AreStoredWithTheHeadroomAndKeepTheOrderOfDoses) {
  model::Run run;
  run.fault = {kLoad, model::Kind::kDelay};
  run.servers = ServerTracesOf(std::vector{ServerFrom(0)});
  run.headroom = {{kCheck, 7, true, 1.5F}};
  run.repeat = 11;
  const std::string without_server = EncodeKey(KeyOf(run));
  run.dose.server = {kMain, 1};
  run.repeat = 0;
  EXPECT_LT(without_server, EncodeKey(KeyOf(run)));
  EXPECT_EQ(DecodeRun(EncodeRun(run), "a run"), run);
}

}  // namespace
}  // namespace csnake::store

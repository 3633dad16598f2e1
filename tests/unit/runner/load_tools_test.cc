// The presets against the real tools, at rates that are known. `./dev test --all` installs them.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <string>
#include <thread>
#include <vector>

#include "runner/system/soak_health.h"
#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

using Clock = std::chrono::steady_clock;

class LoadToolsTest : public testing::Test {
 protected:
  // The first `count` values of the health of a load, which a script starts.
  std::vector<double> Values(const std::string& tool, const std::string& script, size_t count) {
    const Command command{{"sh", "-ec", script}, TargetEnvironment(), scratch_.path(), output_, kNoTimeout};
    auto process = Process::Start(command);
    SoakHealth health({.name = "s", .run = {}, .health_tool = tool}, output_, {});
    std::vector<double> values;
    const auto end = Clock::now() + std::chrono::minutes(3);
    while (process && process->Running() && values.size() < count && Clock::now() < end) {
      std::this_thread::sleep_for(std::chrono::milliseconds(200));
      const int64_t now_ns = std::chrono::nanoseconds(Clock::now().time_since_epoch()).count();
      EXPECT_TRUE(health.Look(now_ns));
      if (const auto& newest = health.newest(); newest && newest->at_ns == now_ns) values.push_back(newest->value);
    }
    EXPECT_EQ(values.size(), count) << health.WhyNone() << "\n" << Output();
    values.resize(count);
    return values;
  }
  static double Median(std::vector<double> values) {
    std::ranges::sort(values);
    return values[values.size() / 2];
  }
  std::string Output() const { return TailOf(output_, 4096); }

 private:
  support::Scratch scratch_;
  std::string output_ = scratch_.Path("output");
};

// PostgreSQL refuses to run as root, and another user may not reach the build folder: hence the copy.
TEST_F(LoadToolsTest, PgbenchGivesItsRate) {
  const auto values = Values("pgbench", "cp -r '" POSTGRESQL R"sh(/usr' .
    bin=$(echo "$PWD"/usr/lib/postgresql/*/bin) user=
    if [ "$(id -u)" = 0 ]; then chown nobody .; user='setpriv --reuid nobody --regid nogroup --clear-groups'; fi
    $user "$bin/initdb" --no-sync --no-locale -A trust -U load data
    $user "$bin/pg_ctl" -D data -w -o "-k $PWD -c listen_addresses= -c jit=off -c shared_buffers=8MB" start
    echo 'select 1' >script
    exec "$bin/pgbench" -h "$PWD" -U load -n -f script -R 200 -P 1 -T 100 postgres)sh",
                             5);
  EXPECT_NEAR(Median(values), 200, 50) << Output();
}

TEST_F(LoadToolsTest, SysbenchGivesItsEvents) {
  const auto values =
      Values("sysbench", "exec sysbench cpu --cpu-max-prime=9 --rate=200 --report-interval=1 --time=0 run", 5);
  EXPECT_NEAR(Median(values), 200, 50) << Output();
}

// Each thread writes 116 bytes 2000 times a second.
TEST_F(LoadToolsTest, DbBenchGivesTheSumOfItsThreads) {
  const auto values = Values("db_bench", R"sh(exec db_bench --db=db --benchmarks=fillrandom --threads=2 --duration=100 \
    --stats_interval_seconds=1 --benchmark_write_rate_limit=464000)sh",
                             7);
  EXPECT_NEAR(Median(values), 4000, 1000) << Output();
}

// The server is the same program as its checking tool, and the package that has its name starts a service.
// A request that waits for 10 ms sets the rate.
TEST_F(LoadToolsTest, RedisBenchmarkGivesItsRateAndZeroInAStall) {
  const auto values = Values("redis-benchmark", R"sh(ln -s "$(command -v redis-check-rdb)" redis-server
    ./redis-server --port 0 --unixsocket socket --save '' --hz 500 & server=$!
    until redis-cli -s socket ping; do kill -0 $server; sleep 0.1; done
    (sleep 3; kill -STOP $server) &
    exec redis-benchmark -s socket -c 2 -n 1000000 blpop nothing 0.01)sh",
                             20);
  EXPECT_GT(values.front(), 0) << Output();
  EXPECT_NEAR(Median({values.begin(), values.begin() + 7}), 150, 60) << Output();
  EXPECT_EQ(values.back(), 0) << Output();
}

}  // namespace
}  // namespace csnake::runner

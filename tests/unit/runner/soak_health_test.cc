#include "runner/system/soak_health.h"

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cmath>
#include <fstream>
#include <thread>

#include "config/soaks/load_tools.h"
#include "runner/health/health_pattern.h"
#include "runner/system/soak_logs.h"
#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

constexpr int64_t kSecond = 1'000'000'000;
constexpr double kNone = -1;

config::Soak Pattern(const std::string& pattern) { return {.name = "s", .run = {}, .health = pattern}; }
config::Soak Counter(const std::string& pattern) { return {.name = "s", .run = {}, .health_counter = pattern}; }
config::Soak Tool(std::string_view name) { return {.name = "s", .run = {}, .health_tool = std::string(name)}; }

// A load that prints once a second.
class Load {
 public:
  explicit Load(const config::Soak& soak) : reader_(MakeHealthReader(soak)) {}
  double Prints(const std::string& text) {
    const auto rate = reader_->Take(PlainLines(text), at_ns_ += kSecond);
    if (!rate) error = rate.error().message;
    return rate ? rate->value_or(kNone) : kNone;
  }
  std::string error;

 private:
  std::unique_ptr<HealthReader> reader_;
  int64_t at_ns_ = 0;
};

TEST(HealthReader, SeveralLinesGiveTheirMean) {
  Load load(Pattern("ops/s: {number}"));
  EXPECT_EQ(load.Prints("ops/s: 100\nlog\nops/s: 0\rops/s: 50\r"), 50);
  EXPECT_EQ(load.Prints("log\n"), kNone);
}

TEST(HealthReader, OneGarbledLineIsSkippedAndManyAreRefused) {
  Load load(Pattern("ops/s: {number}"));
  EXPECT_EQ(load.Prints("ops/s: 1.2.3\nops/s: 5\n"), 5);
  EXPECT_EQ(load.error, "");
  load.Prints("ops/s: 1.2.4\nops/s: 1.2.5\n");
  EXPECT_TRUE(load.error.contains("\"ops/s: 1.2.5\"")) << load.error;
}

TEST(HealthReader, ATotalIsRefusedAsARate) {
  Load total(Pattern("done: {number}"));
  Load settling(Pattern("done: {number}"));
  Load steady(Pattern("done: {number}"));
  for (int second = 1; second <= 60; ++second) {
    if (second <= 12) total.Prints("done: " + std::to_string(second * 100));
    settling.Prints("done: " + std::to_string(1000 * (1 - std::exp(-second / 5.0))));
    steady.Prints("done: 100");
  }
  EXPECT_TRUE(total.error.contains("{counter: \"done: {number}\"}")) << total.error;
  EXPECT_EQ(settling.error + steady.error, "");
}

TEST(HealthReader, ATotalThatStartsAgainIsNoNegativeRate) {
  Load load(Counter("done: {number}"));
  EXPECT_EQ(load.Prints("done: 5000\n"), kNone);
  EXPECT_EQ(load.Prints("done: 5040\ndone: 5,100\n"), 100);
  EXPECT_EQ(load.Prints("done: 5100\n"), 0);
  EXPECT_EQ(load.Prints("log\n"), kNone);
  EXPECT_EQ(load.Prints("done: 5300\n"), 100);
  EXPECT_EQ(load.Prints("done: 5400\ndone: 30\n"), kNone);
  EXPECT_EQ(load.Prints("done: 130\n"), 100);
}

TEST(HealthReader, EachToolsExampleIsRead) {
  for (const config::LoadTool& tool : config::LoadTools()) {
    std::string output = std::string(tool.line) + "\n" + std::string(tool.line);
    if (tool.name == "k6") {  // Its line is one request, and a second counts when it is whole.
      output = "vus,1799000997,1\nvus,1799000999,1\nvus,1799001000,1";
      for (int request = 0; request < 998; ++request) output.append("\n").append(tool.line);
    }
    EXPECT_NEAR(Load(Tool(tool.name)).Prints(output), 998, 1) << tool.name;
  }
}

TEST(HealthReader, Pgbench) {
  Load load(Tool("pgbench"));
  EXPECT_EQ(load.Prints("progress: 1700000000.123 s, 120.5 tps, lat 1.234 ms stddev 0.456, 0 failed\n"), 120.5);
  EXPECT_EQ(load.Prints("progress: 6.0 s, 0.0 tps, lat 0.000 ms stddev 0.000, 0 failed, lag 0.000 ms\n"), 0);
  EXPECT_EQ(load.Prints("tps = 99.123456 (without initial connection time)\n"), kNone);
}

TEST(HealthReader, Sysbench) {
  Load load(Tool("sysbench"));
  EXPECT_EQ(load.Prints("[ 5s ] thds: 8 tps: 70.50 qps: 1410.00 (r/w/o: 1/2/3)\n[ 5s ] queue length: 0\n"), 70.5);
  EXPECT_EQ(load.Prints("[ 6s ] thds: 1 eps: 97.25 lat (ms,95%): 0.07\n"), 97.25);
  EXPECT_EQ(load.Prints("[ 7s ] 0.25 MiB/sec\n"), 0.25);
  EXPECT_EQ(load.Prints("[ 8s ] reads: 1.50 MiB/s writes: 0.25 MiB/s fsyncs: 0.00/s\n"), 1.75);
  EXPECT_EQ(load.Prints("  transactions: 700 (70.00 per sec.)\n9.00 MiB transferred (0.30 MiB/sec)\n"), kNone);
}

TEST(HealthReader, RedisBenchmark) {
  Load load(Tool("redis-benchmark"));
  EXPECT_EQ(load.Prints(" \rSET: rps=0.0 (overall: inf) avg_msec=0.057 (overall: 0.057)\r"), kNone);
  EXPECT_EQ(load.Prints("SET: rps=0.0 (overall: 2000.0) avg_msec=0.404 (overall: 0.404)\r"), kNone);
  EXPECT_EQ(load.Prints("  \rSET: rps=800.0 (overall: 900.0) avg_msec=0.250 (overall: 0.251)\r"), 800);
  EXPECT_EQ(load.Prints("SET: rps=0.0 (overall: 700.0) avg_msec=-nan (overall: 0.251)\r"), 0);
  EXPECT_EQ(load.Prints("SET: 700.00 requests per second, p50=0.383 msec\n"), kNone);
}

TEST(HealthReader, Memtier) {
  Load load(Tool("memtier"));
  const auto line = [](const std::string& threads, int total) {
    return "[RUN #1 8%,   5 secs]  " + threads + ":       " + std::to_string(total) +
           " ops,     800 (avg:     900) ops/sec, 1.20MB/sec (avg: 1.30MB/sec),  0.50 (avg:  0.60) msec latency\r";
  };
  EXPECT_EQ(load.Prints(line("4 threads", 4000)), 800);
  EXPECT_EQ(load.Prints(line("4 threads 50 conns 2 conn errors", 4801)), 800);
  EXPECT_EQ(load.Prints(line("3 threads 50 conns", 5001)), 200) << "its rate is stale when a thread has ended";
  EXPECT_EQ(load.Prints(line("0 threads", 5002) + "Totals 900.00 0.00\n"), kNone);
  EXPECT_EQ(load.Prints(line("4 threads", 790)), 800) << "started again";
}

TEST(HealthReader, DbBenchAddsUpTheThreadsThatStillPrint) {
  Load load(Tool("db_bench"));
  const auto line = [](int thread, int rate) {
    return "2026/01/02-03:04:05  ... thread " + std::to_string(thread) + ": (1000,5000) ops and (" +
           std::to_string(rate) + ".0,777.7) ops/second in (1.000000,5.005000) seconds\n";
  };
  EXPECT_EQ(load.Prints(line(0, 100) + line(1, 200)), kNone) << "more threads may come";
  EXPECT_EQ(load.Prints(line(0, 110)), 310);
  EXPECT_EQ(load.Prints(line(0, 100) + line(0, 140)), 320);
  EXPECT_EQ(load.Prints(line(0, 100)), 100) << "thread 1 is stalled";
  EXPECT_EQ(load.Prints("fillrandom   :    2308.318 micros/op 433 ops/sec 2.306 seconds 999 operations;\n"), kNone);
}

TEST(HealthReader, Ycsb) {
  Load load(Tool("ycsb"));
  EXPECT_EQ(load.Prints("2026-01-02 03:04:05:678 0 sec: 0 operations; est completion in 0 second\n"), kNone);
  EXPECT_EQ(load.Prints("2026-01-02 03:04:06:678 1 sec: 99 operations; 98,5 current ops/sec; [READ: Count=9]\n"), 98.5);
  EXPECT_EQ(load.Prints("[OVERALL], Throughput(ops/sec), 97.123\n"), kNone);
}

TEST(HealthReader, FailedOperationsAreNoHealth) {
  Load ycsb(Tool("ycsb"));
  const std::string head = "9 sec: 900 operations; 100 current ops/sec; ";
  EXPECT_EQ(ycsb.Prints(head + "[READ: Count=0, Max=0] [READ-FAILED: Count=1000, Max=9]\n"), 0);
  EXPECT_EQ(
      ycsb.Prints(head + "[READ: Count=30, Max=1] [UPDATE-ERROR: Count=10, Max=9] [READ-MODIFY-WRITE: Count=10]\n"),
      75);
  EXPECT_EQ(ycsb.Prints(head + "[READ-FAILED AverageLatency(us)=12.5]\n"), kNone);
  EXPECT_TRUE(ycsb.error.contains("measurementtype=hdrhistogram")) << ycsb.error;
  Load memtier(Tool("memtier"));
  const std::string error = "server 127.0.0.1:6379 handle error response: -OOM\n";
  const std::string progress = "[RUN #1 8%, 5 secs] 4 threads: 50 ops, 10 (avg: 10) ops/sec\r";
  EXPECT_EQ(memtier.Prints(error + error), kNone);
  EXPECT_EQ(memtier.Prints(error + progress), 7);
  EXPECT_EQ(memtier.Prints(progress), 10);
  EXPECT_EQ(
      Load(Tool("redis-benchmark")).Prints("Error from server 127.0.0.1:7000: ASK 1.\nSET: rps=8.0 (overall: 9.0)\r"),
      4);
}

TEST(HealthReader, TheTotalsOfSeveralSourcesAreRefusedAndThoseOfSeveralRunsAreNot) {
  Load sources(Counter("done: {number}"));
  Load runs(Counter("done: {number}"));
  for (int second = 1; second <= 20; ++second) {
    EXPECT_EQ(sources.Prints("done: " + std::to_string(500 + (100 * second)) + "\n"), kNone);
    EXPECT_EQ(sources.Prints("done: 500\n"), kNone);
    for (const int total : {100, 200, 300 + second}) runs.Prints("done: " + std::to_string(total) + "\n");
  }
  EXPECT_TRUE(sources.error.contains("print one sum")) << sources.error;
  EXPECT_EQ(runs.error, "");
}

class SoakHealthTest : public testing::Test {
 protected:
  std::string Why(const config::Soak& soak, const std::string& printed) {
    std::ofstream(output_) << printed;
    SoakHealth health(soak, output_, {});
    EXPECT_TRUE(health.Look(kSecond));
    return health.WhyNone();
  }
  Command Shell(const std::string& script) const {
    return {{"sh", "-c", script}, TargetEnvironment(), scratch_.path(), output_, kNoTimeout};
  }
  Command Unbuffered(const std::string& script) const {
    Command command = Shell(script);
    UnbufferLoad(Pattern("ops/s: {number}"), command);
    return command;
  }
  // Looks once a second of a made-up clock until `done`, for as long as a slow machine may need.
  template <typename Done>
  static bool Await(SoakHealth& health, const Done& done) {
    for (int64_t look = 1; look < 6000 && health.Look(look * kSecond) && !done(); ++look)
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    return done();
  }

  support::Scratch scratch_;
  std::string output_ = scratch_.Path("output");
};

TEST_F(SoakHealthTest, SaysWhyThereIsNone) {
  const config::Soak soak = Pattern("ops/s: {number}");
  EXPECT_EQ(Why(soak, "ops/s: \x1b[32m100\x1b[0m\n"), "");
  EXPECT_EQ(Why(Pattern(""), ""), "");
  EXPECT_TRUE(Why(soak, "").contains("flush each line"));
  EXPECT_TRUE(Why(soak, "port 80\nOps/sec = 100\nsaved 3 files\n").contains("the nearest is \"Ops/sec = 100\""));
  EXPECT_TRUE(Why(soak, "ops/s: 100").contains("has no end yet"));
  EXPECT_TRUE(Why(soak, "ops/s: 1.2.3\n").contains("\"1.2.3\" is no number"));
  EXPECT_TRUE(Why(Counter("done {number}"), "done 5\n").contains("two totals"));
  const std::string why = Why(Tool("pgbench"), "starting vacuum...end.\n");
  EXPECT_TRUE(why.contains("starting vacuum") && why.contains("add -P 1")) << why;
}

TEST_F(SoakHealthTest, SaysWhatTheHealthCommandAnswered) {
  const Command command = Shell("echo no server; exit 3");
  SoakHealth health({.name = "s", .run = {}, .health_run = command.arguments}, "", command);
  EXPECT_TRUE(Await(health, [&] { return health.WhyNone().contains("exit 3 and printed \"no server\""); }));
}

TEST_F(SoakHealthTest, ACommandMayPrintATotal) {
  const Command command = Shell("echo >>lines; echo total:$(wc -l <lines); echo uptime:9");
  SoakHealth health({.name = "s", .run = {}, .health_run = command.arguments, .health_counter = "total:{number}"}, "",
                    command);
  ASSERT_TRUE(Await(health, [&] { return health.newest().has_value(); }));
  EXPECT_GT(health.newest().value_or(Health{}).value, 0);
}

TEST_F(SoakHealthTest, NoReportIsLostInMuchOutput) {
  const std::string chatter = std::string(800'000, '-') + "\n";
  std::ofstream(output_) << "ops 90\n" << chatter << chatter << "ops 10\nops 20\n" << chatter << chatter;
  const config::Signal lag{.name = "lag", .line = "ops {number}", .at_most = 50};
  SoakHealth health(Pattern("ops {number}"), output_, {}), signal(Pattern(lag.line), output_, {}, &lag);
  ASSERT_TRUE(health.Look(kSecond) && signal.Look(kSecond));
  EXPECT_EQ(health.newest().value_or(Health{}).value, 40);
  EXPECT_EQ(health.newest().value_or(Health{}).reports, 3U);
  EXPECT_EQ(signal.newest().value_or(Health{}).value, 90) << "the worst";
}

TEST_F(SoakHealthTest, ALongAnswerIsReadWholeOrRefused) {
  const auto asking = [&](const std::string& bytes) { return Shell("echo ops 7; head -c " + bytes + " /dev/zero"); };
  const config::Soak soak{.name = "s", .run = {}, .health = "ops {number}"};
  SoakHealth whole(soak, "", asking("1100K")), refused(soak, "", asking("33M"));
  EXPECT_TRUE(Await(whole, [&] { return whole.newest().has_value(); }));
  model::Result<void> looked;
  for (int look = 0; look < 6000 && looked && !refused.newest(); ++look) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
    looked = refused.Look(kSecond);
  }
  EXPECT_TRUE(!looked && looked.error().message.contains("printed more than 32 MiB"));
}

TEST_F(SoakHealthTest, EachLineOfARestartedLoadIsReadOnce) {
  SoakHealth rate(Pattern("ops {number}"), output_, {});
  SoakHealth total(Counter("ops {number}"), output_, {});
  for (int64_t start = 0; start < 4; ++start) {
    std::ofstream(output_, std::ios::app) << (start < 3 ? "ops " + std::to_string(100 + start) : "refused") << "\n";
    for (SoakHealth* health : {&rate, &total}) {
      health->NoteRestarts(start);
      ASSERT_TRUE(health->Look((start + 1) * kSecond));
    }
  }
  EXPECT_EQ(rate.newest().value_or(Health{}).value, 102);
  EXPECT_EQ(rate.newest().value_or(Health{}).at_ns, 3 * kSecond) << "the last start has reported nothing";
  EXPECT_FALSE(total.newest()) << "the totals of two starts make no rate";
}

TEST_F(SoakHealthTest, ErrorRepliesCountHoweverManyThereAre) {
  std::ofstream out(output_);
  for (int i = 0; i < 20'000; ++i) out << "server 127.0.0.1:6379 handle error response: -LOADING\n";
  out << "[RUN #1 8%, 5 secs] 4 threads: 90000 ops, 20000 (avg: 20000) ops/sec\r" << std::flush;
  SoakHealth health(Tool("memtier"), output_, {});
  ASSERT_TRUE(health.Look(kSecond) && health.newest());
  EXPECT_LT(health.newest().value_or(Health{}).value, 100);
}

TEST_F(SoakHealthTest, AWarningOfTheCommandIsNoHealthAndSeveralAnswersAreTold) {
  const Command command = Shell("echo 5; echo 7; echo deprecated since 2020 >&2");
  SoakHealth health({.name = "s", .run = {}, .health_run = command.arguments}, "", command);
  ASSERT_TRUE(Await(health, [&] { return health.newest().has_value(); }));
  EXPECT_EQ(health.newest().value_or(Health{}).value, 7);
  EXPECT_TRUE(health.TakeRemark().contains("several lines"));
}

// sed prints with C's buffered stdout, and waits here for more input.
TEST_F(SoakHealthTest, ALoadThatNeverFlushesIsReadAndItsLinesAreCounted) {
  const auto process = Process::Start(Unbuffered("exec 2>&1; (echo ops/s: 7; exec sleep 100) | sed s/7/70/"));
  ASSERT_TRUE(process) << process.error().message;
  SoakHealth health(Pattern("ops/s: {number}"), output_, {});
  ASSERT_TRUE(Await(health, [&] { return health.newest().has_value(); })) << health.WhyNone();
  EXPECT_EQ(health.newest().value_or(Health{}).value, 70);
  SoakLogs logs;
  logs.Look(output_);
  EXPECT_EQ(logs.Read({}).counts().at("ops/s: #").times, 1);
}

TEST_F(SoakHealthTest, ATerminalChangesAndLosesNothing) {
  std::string expected;
  for (int i = 1; i <= 30'000; ++i) expected += std::to_string(i) + "\n";
  const std::atomic<int> stop = 0;
  const auto exit = Execute(Unbuffered(R"(test -t 1 && test ! -t 2 && seq 30000 && printf 'a\r\t\003end')"), stop);
  ASSERT_TRUE(exit) << exit.error().message;
  EXPECT_EQ(exit->ending, model::Ending::kPassed);
  EXPECT_TRUE(TailOf(output_, 1 << 20) == expected + "a\r\t\003end");
}

}  // namespace
}  // namespace csnake::runner

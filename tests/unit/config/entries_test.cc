// Entries of `tests`, `programs` and `soaks`: what is wrong is told with its place and what is expected.
#include "config_fixture.h"

namespace csnake::config {
namespace {

class EntriesTest : public ConfigTest {
 protected:
  // Of one entry that begins in line 3, column 5.
  std::string TestError(const std::string& entry) { return ErrorOf("version: 1\ntests:\n  - {" + entry + "}\n"); }
  std::string SoakError(const std::string& entry) { return ErrorOf("version: 1\nsoaks:\n  - {" + entry + "}\n"); }
  std::string EventError(const std::string& event) {
    return ErrorOf("version: 1\nsoaks:\n- name: s\n  run: x\n  events:\n  - {" + event + "}\n");
  }
};

TEST_F(EntriesTest, ATestNamesWhatItsAdapterNeeds) {
  EXPECT_EQ(TestError("adapter: command, name: x"),
            "csnake.yml:3:5: tests: adapter command needs name and run, such as run: [\"scripts/failover.sh\"]");
  EXPECT_EQ(
      TestError("adapter: ctest, binary: build"),
      "csnake.yml:3:5: tests: adapter ctest needs dir: the build folder in which ctest lists the tests, such as build");
  EXPECT_EQ(TestError("adapter: catch2"),
            "csnake.yml:3:5: tests: adapter catch2 needs binary: the test program's path");
  EXPECT_EQ(TestError("adapter: list, run: [t, \"{test}\"]"),
            "csnake.yml:3:5: tests: adapter list needs list, the command that prints the names of the tests, and run, "
            "the one that "
            "runs {test}");
  EXPECT_EQ(TestError("adapter: list, list: t, run: [t, \"${test}\"]"),
            "csnake.yml:3:35: tests: run: expected {test} where the test's name belongs, such as [\"./runtest\", "
            "\"--single\", "
            "\"{test}\"]");
}

TEST_F(EntriesTest, ATestHasNothingThatItsAdapterIgnores) {
  EXPECT_EQ(TestError("adapter: gtest, binary: t, run: [x]"),
            "csnake.yml:3:38: tests: run: adapter gtest has none, only adapters command and list");
  EXPECT_EQ(TestError("adapter: command, name: a, run: [x], list: [x]"),
            "csnake.yml:3:49: tests: list: adapter command has none, only adapter list");
}

TEST_F(EntriesTest, EveryAdapterTakesEnvironmentDirectoryPatternAndProcessors) {
  for (const std::string adapter : {"gtest, binary: t", "catch2, binary: t", "doctest, binary: t", "boost, binary: t",
                                    "ctest", "command, name: a, run: t", "list, list: t, run: \"{test}\""}) {
    const auto config = LoadText("version: 1\ntests: [{adapter: " + adapter +
                                 ", env: {A: 1, B: \"\"}, dir: d, match: \"^x\", cpus: 3}]\n");
    ASSERT_TRUE(config) << config.error().message;
    EXPECT_EQ(config->tests[0].env, (std::map<std::string, std::string>{{"A", "1"}, {"B", ""}}));
    EXPECT_EQ(config->tests[0].dir, "d");
    EXPECT_EQ(config->tests[0].match, "^x");
    EXPECT_EQ(config->tests[0].cpus, 3);
  }
}

TEST_F(EntriesTest, ValuesOfATestAreChecked) {
  const std::string test = "adapter: gtest, binary: t, ";
  EXPECT_EQ(TestError(test + "cpus: 0"),
            "csnake.yml:3:39: tests: cpus: expected a whole number from 1 to 1024, not \"0\"");
  EXPECT_EQ(TestError(test + "env: [A]"),
            "csnake.yml:3:38: tests: env: expected names with values, such as {TIMEOUT: \"3\"}");
  EXPECT_EQ(TestError(test + "env: {A: 1, A: 2}"), "csnake.yml:3:45: tests: env: \"A\" is given twice");
  EXPECT_EQ(TestError(test + "env: {\"A=\": 1}"),
            "csnake.yml:3:45: tests: env: a variable's name has no \"=\", unlike \"A=\"");
  EXPECT_EQ(TestError(test + "env: {A: [1]}"), "csnake.yml:3:42: tests: env: A: expected one value, or \"\"");
  EXPECT_TRUE(TestError(test + "match: \"(\"")
                  .starts_with("csnake.yml:3:40: tests: match: expected a regular expression, not \"(\": "));
  EXPECT_EQ(
      ErrorOf("version: 1\ntests:\n- {adapter: command, name: a, run: x}\n- {adapter: command, name: a, run: y}\n"),
      "csnake.yml:4:28: tests: the name \"a\" is given twice; names must be unique");
}

TEST_F(EntriesTest, ProgramsArePaths) {
  EXPECT_EQ(ErrorOf("version: 1\nprograms: [a, b, a]\n"), "csnake.yml:2:11: programs: \"a\" is given twice");
  EXPECT_EQ(ErrorOf("version: 1\nprograms: [\"\"]\n"),
            "csnake.yml:2:11: programs: expected paths, such as [build/server]");
  EXPECT_EQ(ErrorOf("version: 1\nprogram: [a]\n"),
            "csnake.yml:2:1: unknown key \"program\"; did you mean \"programs\"?");
}

TEST_F(EntriesTest, ASoakHasANameAndACommand) {
  EXPECT_EQ(SoakError("run: x"), "csnake.yml:3:5: soaks: needs a name, such as name: writers");
  EXPECT_EQ(SoakError("name: a"),
            "csnake.yml:3:5: soaks: \"a\" needs run: the command that keeps the system under load, such as "
            "[\"build/stress\"]");
  EXPECT_EQ(SoakError("name: a, run: []"), "csnake.yml:3:20: soaks: run: expected at least one value");
  EXPECT_EQ(SoakError("name: a, run: x, varys: {}"),
            "csnake.yml:3:23: soaks: unknown key \"varys\"; did you mean \"vary\"?");
  EXPECT_EQ(ErrorOf("version: 1\nsoaks:\n- {name: a, run: x}\n- {name: b, run: x}\n- {name: a, run: y}\n"),
            "csnake.yml:5:10: soaks: the name \"a\" is given twice; names must be unique");
  EXPECT_EQ(SoakError("name: a, run: x, cpus: 0"),
            "csnake.yml:3:29: soaks: cpus: expected a whole number from 1 to 1024, not \"0\"");
  EXPECT_EQ(SoakError("name: a, run: x, warmup: 3"),
            "csnake.yml:3:31: soaks: warmup: expected a duration with a unit, such as 500ms, 3s or 2m, not \"3\"");
}

TEST_F(EntriesTest, SettingsAreDefinedAndUsed) {
  EXPECT_EQ(SoakError("name: a, run: [x, \"{replica}\"], vary: {replicas: [1]}"),
            "csnake.yml:3:20: soaks: run: {replica} is no setting of vary; did you mean \"replicas\"? (for the "
            "program's own braces, write {literal:replica})");
  EXPECT_EQ(SoakError("name: a, run: x, env: {N: \"{n}\"}"),
            "csnake.yml:3:28: soaks: env: {n} is no setting of vary; define it: vary: {n: [VALUE, ...]} (for the "
            "program's own braces, write {literal:n})");
  EXPECT_EQ(SoakError("name: a, run: [x, \"${n}\"], vary: {n: [1]}"),
            "csnake.yml:3:39: soaks: vary: nothing uses \"n\"; write {n} where it belongs in a command or in env");
  EXPECT_EQ(SoakError("name: a, run: \"{n}\", vary: {n: []}"),
            "csnake.yml:3:37: soaks: vary: n: expected at least one value");
  EXPECT_EQ(SoakError("name: a, run: \"{n}\", vary: {n: [1, 1]}"),
            "csnake.yml:3:37: soaks: vary: n: a value is given twice");
  EXPECT_EQ(SoakError("name: a, run: x, vary: {\"a b\": [1]}"),
            "csnake.yml:3:37: soaks: vary: \"a b\" is no name: a letter, then letters, digits, _ and -");
}

TEST_F(EntriesTest, HealthAndEventsUseSettingsToo) {
  const std::string soak =
      "version: 1\nsoaks: [{name: a, run: x, health: {run: [ask, \"{port}\"]}, events: [{name: e, run: \"{act}\"}], ";
  EXPECT_TRUE(LoadText(soak + "vary: {port: [1], act: [a, b]}}]\n"));
  EXPECT_NE(ErrorOf(soak + "vary: {port: [1]}}]\n").find("soaks: events: {act} is no setting of vary; known: port"),
            std::string::npos);
  EXPECT_NE(ErrorOf(soak + "vary: {act: [1]}}]\n").find("soaks: health: {port} is no setting of vary; known: act"),
            std::string::npos);
}

TEST_F(EntriesTest, HealthIsANumberInTheOutputOrACommand) {
  const auto config = LoadText("version: 1\nsoaks: [{name: a, run: x, health: {run: [scripts/health.sh, -1]}}]\n");
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->soaks[0].health_run, (std::vector<std::string>{"scripts/health.sh", "-1"}));
  EXPECT_EQ(config->soaks[0].warmup_ns, 3'000'000'000);
  const std::string expected =
      "expected a line of the output with {number} once, where its number stands, such as \"ops/s: {number}\", or "
      "{run: [COMMAND]}, {tool: NAME} or {counter: LINE}";
  EXPECT_EQ(SoakError("name: a, run: x, health: \"ops/s\""),
            "csnake.yml:3:31: soaks: health: " + expected + "; not \"ops/s\"");
  EXPECT_NE(SoakError("name: a, run: x, health: \"{number}/{number}\"").find(expected), std::string::npos);
  EXPECT_EQ(SoakError("name: a, run: x, health: {rum: [y]}"),
            "csnake.yml:3:32: health: unknown key \"rum\"; did you mean \"run\"?");
  EXPECT_EQ(SoakError("name: a, run: x, health: {}"),
            "csnake.yml:3:31: health: needs tool: the name of a load tool, counter: a line with a running total, "
            "prometheus: a URL, or "
            "run: a command that prints a number");
}

TEST_F(EntriesTest, HealthIsALoadToolOrARunningTotal) {
  const auto config = LoadText(R"(version: 1
soaks:
  - {name: a, run: [memtier_benchmark], health: {tool: memtier_benchmark}}
  - {name: b, run: [bin/ycsb.sh, run, -s], health: {tool: YCSB}}
  - {name: c, run: x, health: {counter: "done: {number}"}}
  - {name: d, run: x, health: {run: [stats], counter: "total {number}"}}
)");
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->soaks[0].health_tool, "memtier");
  EXPECT_EQ(config->soaks[1].health_tool, "ycsb");
  EXPECT_EQ(config->soaks[2].health_counter, "done: {number}");
  EXPECT_EQ(config->soaks[3].health_run, std::vector<std::string>{"stats"});
  EXPECT_TRUE(SoakError("name: a, run: x, health: {tool: pgbnch}").contains("did you mean \"pgbench\"?"));
  EXPECT_TRUE(SoakError("name: a, run: x, health: pgbench").contains("{tool: pgbench}"));
  EXPECT_TRUE(SoakError("name: a, run: x, health: {counter: done}").contains("{number} once"));
  EXPECT_TRUE(SoakError("name: a, run: x, health: {tool: ycsb, run: y}").contains("stands alone"));
}

TEST_F(EntriesTest, ALoadToolThatWouldPrintNoProgressIsToldItsFlag) {
  const auto error = [&](const std::string& tool, const std::string& run) {
    const auto config = LoadText("version: 1\nsoaks: [{name: a, health: {tool: " + tool + "}, run: " + run + "}]\n");
    return config ? std::string() : config.error().message;
  };
  for (const char* run : {"[pgbench, -T, 600]", "[/usr/bin/pgbench, --progress-timestamp]", "[nice, pgbench]",
                          "[sh, -c, 'psql -P x && exec pgbench -T 600']"})
    EXPECT_TRUE(error("pgbench", run).ends_with("add -P 1")) << run;
  for (const char* run : {"[pgbench, -P, 1]", "[pgbench, -nP1]", "[pgbench, --progress=1]", "[./load.sh, pgbench]",
                          "[sh, -c, 'pgbench $FLAGS']", "[pgbench, '{flag}'], vary: {flag: [-P1, -P2]}"})
    EXPECT_EQ(error("pgbench", run), "") << run;
  EXPECT_TRUE(error("sysbench", "[sysbench, cpu, run]").ends_with("add --report-interval=1"));
  EXPECT_EQ(error("sysbench", "[sysbench, cpu, --report_interval=1, run]"), "");
  EXPECT_TRUE(error("db_bench", "[./db_bench]").ends_with("add --stats_interval_seconds=1"));
  EXPECT_EQ(error("db_bench", "[./db_bench, -stats_interval_seconds, 1]"), "");
  EXPECT_TRUE(error("ycsb", "[bin/ycsb, run, redis, -threads, 4]").contains("add -s"));
  EXPECT_TRUE(error("redis-benchmark", "[redis-benchmark, --csv]").contains("leave out --csv"));
}

TEST_F(EntriesTest, AnEventIsOneThing) {
  EXPECT_TRUE(EventError("name: e").starts_with("csnake.yml:6:5: events: \"e\" needs one of run, pause, restart, "));
  const std::string two = EventError("name: e, run: x, kill: y");
  EXPECT_TRUE(two.starts_with("csnake.yml:6:5: events: \"e\" takes one of run, ") &&
              two.ends_with(", not run and kill"))
      << two;
  EXPECT_EQ(EventError("kill: y"), "csnake.yml:6:5: events: needs a name, such as name: restart");
  EXPECT_EQ(EventError("name: e, kil: y"), "csnake.yml:6:15: events: unknown key \"kil\"; did you mean \"kill\"?");
  EXPECT_EQ(EventError("name: e, run: y, match: x"),
            "csnake.yml:6:30: events: match: chooses among the processes of pause, restart and kill; run has none");
  EXPECT_TRUE(EventError("name: e, kill: y, match: \"[\"")
                  .starts_with("csnake.yml:6:31: events: match: expected a regular expression"));
  EXPECT_EQ(EventError("name: e, kill: y}\n  - {name: e, pause: y"),
            "csnake.yml:7:12: events: the name \"e\" is given twice; names must be unique");
}

}  // namespace
}  // namespace csnake::config

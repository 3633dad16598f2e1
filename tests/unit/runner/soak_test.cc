#include "runner/system/soak.h"

#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <functional>
#include <thread>

#include "runner/process/process.h"
#include "runner/process/process_tree.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;

constexpr store::Monitor kLoop{.process = 1, .site = {0x11}, .value = 0};

class SoakTest : public testing::Test {
 protected:
  SoakTest() : home_(fs::path(testing::TempDir()) / ("csnake-soak-" + std::to_string(getpid()))) {
    fs::create_directories(home_);
    config_.root = fs::path(FAKE_SYSTEM).parent_path();
    directories_ = std::move(RunDirectories::Make(home_.string()).value());
  }
  ~SoakTest() override {
    directories_.reset();
    fs::remove_all(home_);
  }

  static config::Soak Shell(const std::string& script) {
    return {.name = "s", .run = {"/bin/sh", "-c", script, FAKE_SYSTEM}};
  }
  static config::Soak Fake() { return {.name = "s", .run = {FAKE_SYSTEM}, .health = "ops/s: {number}"}; }

  std::unique_ptr<Soak> Start(const config::Soak& soak, const std::map<std::string, std::string>& settings = {}) {
    auto started = StartSoak(config_, soak, {soak.name, settings}, *directories_);
    EXPECT_TRUE(started) << started.error().message;
    return started ? *std::move(started) : nullptr;
  }
  static SoakState Now(Soak& soak) {
    auto state = soak.Now();
    EXPECT_TRUE(state) << state.error().message;
    return state ? *std::move(state) : SoakState{};
  }
  // Looks until `holds`, for as long as a slow machine may need.
  static bool Await(Soak& soak, const std::function<bool(const SoakState&)>& holds) {
    for (const auto begin = std::chrono::steady_clock::now(); std::chrono::steady_clock::now() - begin < 60s;
         std::this_thread::sleep_for(20ms))
      if (holds(Now(soak))) return true;
    return false;
  }
  static uint64_t Turns(const SoakState& state, uint32_t process = 1) {
    return CountOf(state.counts, {process, kLoop.site, 0}).value_or(0);
  }
  static bool AwaitTurns(Soak& soak, uint32_t process = 1) {
    const uint64_t before = Turns(Now(soak), process);
    return Await(soak, [&](const SoakState& state) { return Turns(state, process) > before + 10; });
  }
  static size_t Alive(const SoakState& state) {
    return static_cast<size_t>(std::ranges::count(state.processes, true, &store::LiveProcess::alive));
  }

  fs::path home_;
  config::Config config_;
  std::unique_ptr<RunDirectories> directories_;
};

TEST_F(SoakTest, EveryChoiceOfItsSettingsInOrder) {
  const config::Soak soak{.name = "s", .run = {}, .vary = {{"b", {"2", "1"}}, {"a", {"x", "y"}}}};
  const std::vector<model::SoakSetup> setups = SetupsOf(soak);
  ASSERT_EQ(setups.size(), 4U);
  EXPECT_EQ(setups[1], (model::SoakSetup{"s", {{"a", "y"}, {"b", "2"}}}));
  EXPECT_EQ(setups[2], (model::SoakSetup{"s", {{"a", "x"}, {"b", "1"}}}));
  EXPECT_EQ(SetupsOf(Fake()), (std::vector<model::SoakSetup>{{"s", {}}}));
}

TEST_F(SoakTest, CountsHealthAndProcessorTimeRise) {
  const auto soak = Start(Fake());
  ASSERT_TRUE(AwaitTurns(*soak));
  ASSERT_TRUE(Await(*soak, [](const SoakState& state) { return state.health.has_value(); }));
  const SoakState state = Now(*soak);
  EXPECT_TRUE(state.running);
  EXPECT_GT(*state.health, 0);
  EXPECT_GT(state.health_at_ns, 0);
  EXPECT_EQ(CountOf(state.counts, {1, {0x12}, 0}), 0U) << "reached, never occurred";
  ASSERT_EQ(state.processes.size(), 1U);
  EXPECT_EQ(state.processes[0].program, FAKE_SYSTEM);
  EXPECT_TRUE(Await(*soak, [&](const SoakState& later) {
    return later.cpu_ns > state.cpu_ns && later.health_at_ns > state.health_at_ns;
  }));
}

TEST_F(SoakTest, SettingsStandInArgumentsAndEnvironment) {
  config::Soak soak = Shell("echo $1 $MODE $CSNAKE_BODY; test -d $TMPDIR && exec sleep 100");
  soak.run.push_back("--replicas={replicas}");
  soak.env = {{"MODE", "x{mode}"}};
  const auto started = Start(soak, {{"replicas", "3"}, {"mode", "y"}});
  EXPECT_TRUE(Await(*started, [&](const SoakState&) { return started->Output() == "--replicas=3 xy process\n"; }))
      << started->Output();
  const auto unknown = StartSoak(config_, soak, {"s", {{"replicas", "3"}}}, *directories_);
  ASSERT_FALSE(unknown);
  EXPECT_EQ(unknown.error().code, model::Code::kInvalidArgument);
  EXPECT_NE(unknown.error().message.find("{mode} is no setting of this soak; there are: replicas"), std::string::npos)
      << unknown.error().message;
}

TEST_F(SoakTest, OneThatEndsSaysHow) {
  const auto failed = Start(Shell("echo no disk; exit 3"));
  ASSERT_TRUE(Await(*failed, [](const SoakState& state) { return !state.running; }));
  EXPECT_EQ(Now(*failed).ending, "exit 3");
  EXPECT_EQ(failed->Output(), "no disk\n");
  const auto crashed = Start(Shell("$0 & kill -SEGV $$"));
  ASSERT_TRUE(Await(*crashed, [](const SoakState& state) { return !state.running; }));
  EXPECT_EQ(Now(*crashed).ending, "signal 11");
  config::Soak missing = Fake();
  missing.run = {"./no-such-program"};
  const auto none = StartSoak(config_, missing, {"s", {}}, *directories_);
  ASSERT_FALSE(none);
  EXPECT_EQ(none.error().code, model::Code::kUnavailable);
  EXPECT_NE(none.error().message.find("./no-such-program"), std::string::npos);
}

TEST_F(SoakTest, NothingIsLeftOfTwoAtOnce) {
  std::vector<pid_t> pids;
  {
    const auto first = Start(Shell("$0 server & setsid $0 other & sleep 100 & wait"));
    const auto second = Start(Fake());
    ASSERT_TRUE(Await(*first, [](const SoakState& state) { return Alive(state) == 2; }));
    ASSERT_TRUE(AwaitTurns(*second));
    for (Soak* soak : {first.get(), second.get()})
      for (const store::LiveProcess& process : Now(*soak).processes) pids.push_back(process.pid);
    EXPECT_EQ(pids.size(), 3U);
  }
  for (const pid_t pid : pids) EXPECT_NE(kill(pid, 0), 0) << pid;
  EXPECT_EQ(std::distance(fs::directory_iterator(directories_->path()), fs::directory_iterator()), 1)
      << "only the lock";
}

TEST_F(SoakTest, OneThatHangsIsLookedAtAndEnded) {
  config::Soak soak = Shell("trap '' TERM INT HUP; echo $$; while :; do sleep 1; done");
  soak.health = "ops/s: {number}";
  auto started = Start(soak);
  ASSERT_TRUE(Await(*started, [&](const SoakState&) { return !started->Output().empty(); }));
  const pid_t pid = std::stoi(started->Output());
  for (int i = 0; i < 20; ++i) {
    const SoakState state = Now(*started);
    EXPECT_TRUE(state.running);
    EXPECT_FALSE(state.health);
    EXPECT_TRUE(state.counts.empty());
  }
  started.reset();
  EXPECT_NE(kill(pid, 0), 0);
}

TEST_F(SoakTest, ItOutlivesTheThreadThatStartedIt) {
  std::unique_ptr<Soak> soak;
  std::thread([&] { soak = Start(Fake()); }).join();
  std::this_thread::sleep_for(300ms);
  EXPECT_TRUE(AwaitTurns(*soak));
}

TEST_F(SoakTest, KillingCsnakeLeavesNothingRunning) {
  const fs::path note = home_ / "pid";
  const pid_t csnake = fork();
  if (csnake == 0) {
    const auto soak = Start(Shell("setsid $0 & echo $$ $! > " + note.string() + "; wait"));
    pause();
    _exit(0);
  }
  pid_t shell = 0, server = 0;
  for (int i = 0; i < 3000 && server == 0; ++i, std::this_thread::sleep_for(10ms))
    std::ifstream(note) >> shell >> server;
  ASSERT_GT(server, 0);
  kill(csnake, SIGKILL);
  waitpid(csnake, nullptr, 0);
  int tries = 0;
  while ((kill(shell, 0) == 0 || kill(server, 0) == 0) && ++tries < 3000) std::this_thread::sleep_for(10ms);
  EXPECT_LT(tries, 3000);
}

TEST_F(SoakTest, HealthSurvivesOutputWithoutEnd) {
  config::Soak soak = Shell(
      "i=0; while :; do i=$((i+1)); head -c 20000000 /dev/zero | tr '\\0' x; echo; echo \"ops/s: $((i < 6 ? 1 : 6))\"; "
      "done");
  soak.health = "ops/s: {number}";
  const auto started = Start(soak);
  // 120 MB; kept are 32.
  EXPECT_TRUE(Await(*started, [](const SoakState& state) { return state.health.value_or(0) >= 6; }));
}

TEST_F(SoakTest, ACommandTellsTheHealthAndIsNoPartOfTheSystem) {
  config::Soak soak = Shell("echo 41.5 > $TMPDIR/health; exec $0");
  soak.health_run = {"/bin/sh", "-c", "test -z \"$CSNAKE_SPOOL\" && cat $TMPDIR/health"};
  const auto started = Start(soak);
  EXPECT_TRUE(Await(*started, [](const SoakState& state) { return state.health == 41.5; }));
  soak.health_run = {"./no-such-program"};
  const auto broken = Start(soak);
  bool told = false;
  for (int i = 0; i < 3000 && !told; ++i, std::this_thread::sleep_for(10ms)) told = !broken->Now();
  EXPECT_TRUE(told);
}

TEST_F(SoakTest, AFaultIsMadeWhileItIsArmed) {
  const auto soak = Start(Fake());
  ASSERT_TRUE(AwaitTurns(*soak));
  const auto number =
      soak->Arm({.fault = {{0x11}, model::Kind::kDelay, 0}, .dose = {.delay_ns = 10'000'000, .total_ns = 100'000'000}});
  ASSERT_TRUE(number) << number.error().message;
  EXPECT_TRUE(Await(*soak, [&](const SoakState&) { return soak->MadeOf(*number).slept_ns >= 100'000'000; }));
  EXPECT_EQ(soak->MadeOf(*number).process, 1U);
  soak->Disarm(*number);
  EXPECT_TRUE(AwaitTurns(*soak));
}

TEST_F(SoakTest, ALongPauseOfAllItsProcessesIsNoFreeze) {
  const auto soak = Start(Fake());
  ASSERT_TRUE(AwaitTurns(*soak));
  const config::SoakEvent pause{.name = "p", .kind = "pause", .victims = {fs::path(FAKE_SYSTEM).filename()}};
  ASSERT_TRUE(soak->Begin(pause));
  std::this_thread::sleep_for(2600ms);
  Now(*soak);
  ASSERT_TRUE(soak->Finish(pause));
  EXPECT_TRUE(AwaitTurns(*soak));
  EXPECT_EQ(Now(*soak).ending, "");
}

class SoakEventTest : public SoakTest {
 protected:
  // A primary and a replica, which run the same program.
  void SetUp() override {
    soak_ = Start(Shell("$0 primary & sleep 0.3; $0 replica & wait; wait; sleep 100"));
    ASSERT_TRUE(AwaitTurns(*soak_, 1) && AwaitTurns(*soak_, 2));
  }
  void Begin(const config::SoakEvent& event) {
    const auto good = soak_->Begin(event);
    ASSERT_TRUE(good) << good.error().message;
  }
  bool Stands(uint32_t process) {
    const uint64_t before = Turns(Now(*soak_), process);
    std::this_thread::sleep_for(300ms);
    return Turns(Now(*soak_), process) == before;
  }

  std::string program_ = fs::path(FAKE_SYSTEM).filename();  // Below the root.
  std::unique_ptr<Soak> soak_;
};

TEST_F(SoakEventTest, APauseEnds) {
  const config::SoakEvent pause{.name = "p", .kind = "pause", .victims = {program_}, .match = "replica"};
  Begin(pause);
  EXPECT_TRUE(Stands(2));
  EXPECT_FALSE(Stands(1));
  ASSERT_TRUE(soak_->Finish(pause));
  EXPECT_TRUE(AwaitTurns(*soak_, 2));
}

TEST_F(SoakEventTest, KilledIsWhatRunsTheProgram) {
  Begin({.name = "k", .kind = "kill", .victims = {program_}});
  const SoakState state = Now(*soak_);
  EXPECT_EQ(Alive(state), 0U);
  EXPECT_TRUE(state.running) << "the shell goes on";
  const auto again = soak_->Begin({.name = "k", .kind = "kill", .victims = {program_}});
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().code, model::Code::kNotFound);
}

TEST_F(SoakEventTest, ARestartKeepsArgumentsEnvironmentAndDirectory) {
  const pid_t before = Now(*soak_).processes.at(1).pid;
  const auto arguments = ArgumentsOf(before);
  const auto unmarked = [](std::vector<std::string> variables) {
    SetVariable(variables, "CSNAKE_OUTPUT");  // Each supervisor has its own mark.
    return variables;
  };
  const auto environment = unmarked(EnvironmentOf(before));
  const std::string directory = DirectoryOf(before);
  Begin({.name = "r", .kind = "restart", .victims = {program_}, .match = "replica"});
  ASSERT_TRUE(AwaitTurns(*soak_, 3));
  const SoakState state = Now(*soak_);
  ASSERT_EQ(state.processes.size(), 3U);
  EXPECT_TRUE(state.processes[0].alive);
  EXPECT_FALSE(state.processes[1].alive);
  const pid_t after = state.processes[2].pid;
  EXPECT_EQ(ArgumentsOf(after), arguments);
  EXPECT_EQ(unmarked(EnvironmentOf(after)), environment);
  EXPECT_EQ(DirectoryOf(after), directory);
  soak_.reset();
  EXPECT_NE(kill(after, 0), 0) << "it ends with the soak";
}

TEST_F(SoakTest, WhatHidesItsArgumentsIsNotRestarted) {
  const auto soak = Start(Shell("exec $0 --title"));
  ASSERT_TRUE(AwaitTurns(*soak));
  const std::string program = fs::path(FAKE_SYSTEM).filename();
  const auto told = soak->Begin({.name = "r", .kind = "restart", .victims = {program}});
  ASSERT_FALSE(told);
  EXPECT_EQ(told.error().code, model::Code::kUnavailable);
  EXPECT_TRUE(AwaitTurns(*soak)) << "nor is it killed";
}

TEST_F(SoakEventTest, ACommandBelongsToTheSoakAndMayLeaveAServerBehind) {
  const config::SoakEvent add{.name = "add", .run = {"/bin/sh", "-c", "\"$0\" third & exit 0", FAKE_SYSTEM}};
  Begin(add);
  EXPECT_TRUE(AwaitTurns(*soak_, 3));
  EXPECT_TRUE(soak_->Finish(add));
  const config::SoakEvent wrong{.name = "wrong", .run = {"/bin/sh", "-c", "echo no such table; exit 4"}};
  Begin(wrong);
  model::Result<void> told;
  for (int i = 0; i < 3000 && told; ++i, std::this_thread::sleep_for(10ms)) told = soak_->Finish(wrong);
  ASSERT_FALSE(told);
  EXPECT_NE(told.error().message.find("exit 4:\nno such table"), std::string::npos) << told.error().message;
}

TEST_F(SoakEventTest, OthersThatRunTheSameProgramAreNoneOfIts) {
  const pid_t stranger = fork();
  if (stranger == 0) {
    execl(FAKE_SYSTEM, FAKE_SYSTEM, "replica", "stranger", nullptr);
    _exit(127);
  }
  while (ProgramOf(stranger) != FAKE_SYSTEM) std::this_thread::sleep_for(10ms);
  const auto none = soak_->Begin({.name = "k", .kind = "kill", .victims = {program_}, .match = "stranger"});
  ASSERT_FALSE(none);
  EXPECT_EQ(none.error().code, model::Code::kNotFound);
  EXPECT_NE(none.error().message.find("replica"), std::string::npos) << none.error().message;
  Begin({.name = "k", .kind = "kill", .victims = {program_}});
  EXPECT_EQ(waitpid(stranger, nullptr, WNOHANG), 0) << "it still runs";
  kill(stranger, SIGKILL);
  waitpid(stranger, nullptr, 0);
}

}  // namespace
}  // namespace csnake::runner

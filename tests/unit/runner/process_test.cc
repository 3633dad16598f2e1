#include "runner/process/process.h"

#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <thread>

#include "runner/process/run_directories.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
constexpr int64_t kSecond = 1'000'000'000;

class ProcessTest : public testing::Test {
 protected:
  ProcessTest() : directory_(fs::path(testing::TempDir()) / ("csnake-process-" + std::to_string(getpid()))) {
    fs::create_directories(directory_);
  }
  ~ProcessTest() override { fs::remove_all(directory_); }

  Command Shell(const std::string& script, int64_t timeout_ns = 20 * kSecond) {
    return {{"/bin/sh", "-c", script},
            TargetEnvironment(),
            directory_.string(),
            (directory_ / "output").string(),
            timeout_ns};
  }
  Command Hanging(int64_t timeout_ns) {
    Command command = Shell("", timeout_ns);
    command.arguments = {FAKE_TARGET, "--gtest_filter=Suite.Hang"};
    command.environment.push_back("FAKE_STATE=" + directory_.string());
    return command;
  }
  std::vector<pid_t> Pids() {
    std::vector<pid_t> pids;
    std::ifstream stream(directory_ / "pids");
    for (pid_t pid = 0; stream >> pid;) pids.push_back(pid);
    return pids;
  }
  // The target, a child in another session, and an orphaned grandchild.
  bool AwaitPids() {
    for (int i = 0; i < 500 && Pids().size() < 3; ++i) std::this_thread::sleep_for(std::chrono::milliseconds(10));
    return Pids().size() == 3;
  }
  // A shell with a slow clean-up, a stopped child in another session that has one too, and a child that has none.
  Command System(int64_t grace_ns) {
    std::ofstream(directory_ / "child.sh") << "trap 'touch child-clean; exit' TERM; echo $$ >> pids; kill -STOP $$";
    Command command = Shell(
        "trap 'sleep 0.1 && touch clean; exit' TERM; setsid sh child.sh & child=$!; sleep 100 & echo $! >> pids;"
        "until grep -q stopped /proc/$child/status; do sleep 0.01; done; echo $$ >> pids; wait");
    command.grace_ns = grace_ns;
    return command;
  }
  bool CleanedUp() { return fs::exists(directory_ / "clean") && fs::exists(directory_ / "child-clean"); }
  void ExpectAllGone() {
    for (const pid_t pid : Pids()) {
      int tries = 0;
      while (kill(pid, 0) == 0 && ++tries < 300) std::this_thread::sleep_for(std::chrono::milliseconds(10));
      EXPECT_LT(tries, 300) << "process " << pid << " still runs";
    }
  }

  fs::path directory_;
  std::atomic<int> stop_ = 0;
};

TEST_F(ProcessTest, ASignalThatCsnakeIgnoresEndsTheProgram) {
  const auto before = signal(SIGPIPE, SIG_IGN);
  const auto exit = Execute(Shell("kill -PIPE $$"), std::atomic<int>(0));
  signal(SIGPIPE, before);
  ASSERT_TRUE(exit);
  EXPECT_EQ(ToText(*exit), "signal " + std::to_string(SIGPIPE));
}

TEST_F(ProcessTest, EveryWayToEnd) {
  EXPECT_EQ(Execute(Shell("exit 0"), stop_)->ending, model::Ending::kPassed);
  const auto failed = Execute(Shell("echo out; echo err >&2; exit 3"), stop_);
  EXPECT_EQ(failed->ending, model::Ending::kFailed);
  EXPECT_EQ(failed->status, 3);
  EXPECT_EQ(TailOf((directory_ / "output").string(), 100), "out\nerr\n");
  const auto crashed = Execute(Shell("kill -SEGV $$"), stop_);
  EXPECT_EQ(crashed->ending, model::Ending::kCrashed);
  EXPECT_EQ(crashed->status, SIGSEGV);
  EXPECT_EQ(Execute(Shell("read line; exit $?"), stop_)->status, 1) << "stdin is empty";
}

TEST_F(ProcessTest, WhatCannotStartIsNamed) {
  Command command = Shell("");
  command.arguments = {"./no-such-program"};
  const auto missing = Execute(command, stop_);
  ASSERT_FALSE(missing);
  EXPECT_EQ(missing.error().code, model::Code::kUnavailable);
  EXPECT_NE(missing.error().message.find("./no-such-program"), std::string::npos);
  command = Shell("exit 0");
  command.directory = "/no/such/directory";
  EXPECT_EQ(Execute(command, stop_).error().code, model::Code::kUnavailable);
}

TEST_F(ProcessTest, TheTimeLimitKillsGrandchildrenToo) {
  const auto exit = Execute(Hanging(kSecond), stop_);
  ASSERT_TRUE(exit) << exit.error().message;
  EXPECT_EQ(exit->ending, model::Ending::kTimedOut);
  EXPECT_GE(exit->wall_ns, kSecond);
  EXPECT_EQ(Pids().size(), 3U);
  ExpectAllGone();
  EXPECT_EQ(Execute(Shell("sleep 5", kSecond), stop_).value().ending, model::Ending::kTimedOut) << "the limit is late";
}

TEST_F(ProcessTest, WhatATestLeavesBehindIsKilled) {
  const auto exit = Execute(Shell("setsid sleep 100 & echo $! >> pids; exit 0"), stop_);
  ASSERT_TRUE(exit);
  EXPECT_EQ(exit->ending, model::Ending::kPassed);
  EXPECT_EQ(Pids().size(), 1U);
  ExpectAllGone();
}

TEST_F(ProcessTest, ATestThatSignalsItsParentHasCrashedAndLeavesNothing) {
  for (const std::string name : {"TERM", "HUP", "INT", "QUIT", "STOP", "KILL"}) {
    for (const char* then : {"exit 0", "sleep 100"}) {
      const auto exit = Execute(Shell("setsid sleep 100 & echo $! >> pids; kill -" + name + " $PPID; " + then), stop_);
      ASSERT_TRUE(exit) << name << ": " << exit.error().message;
      EXPECT_EQ(exit->ending, model::Ending::kCrashed) << name << ", " << then;
      EXPECT_EQ(exit->misbehaviour, "it sent SIG" + name + " to its parent process") << then;
    }
  }
  EXPECT_EQ(Pids().size(), 12U);
  ExpectAllGone();
}

TEST_F(ProcessTest, HarmlessSignalsAreNoMisbehaviour) {
  for (const char* script :
       {"kill -USR1 $PPID", "trap '' TERM; kill -TERM 0", "sh -c \"kill -TERM $PPID\"", "sleep 100 & kill -STOP $!"})
    EXPECT_EQ(ToText(*Execute(Shell(std::string(script) + "; sleep 0.02; exit 7"), stop_)), "exit 7") << script;
}

TEST_F(ProcessTest, AStoppedSupervisorKeepsTheTimeLimit) {
  auto process = Process::Start(Hanging(kSecond / 4));
  ASSERT_TRUE(process->AwaitStart());
  kill(process->supervisor(), SIGSTOP);
  EXPECT_EQ(ToText(*process->Wait(stop_)), "time limit");
  ExpectAllGone();
}

TEST_F(ProcessTest, AKilledSupervisorLeavesNothing) {
  for (const bool both : {false, true}) {
    fs::remove(directory_ / "pids");
    auto process = Process::Start(Hanging(60 * kSecond));
    ASSERT_TRUE(AwaitPids());
    const pid_t first = process->supervisor();
    pid_t second = 0;
    std::ifstream("/proc/" + std::to_string(first) + "/task/" + std::to_string(first) + "/children") >> second;
    ASSERT_GT(second, 0);
    kill(first, SIGSTOP);  // So that it cannot act on the end of the second.
    if (both) kill(second, SIGKILL);
    kill(first, SIGKILL);
    EXPECT_EQ(ToText(*process->Wait(stop_)), "signal 9: its supervisor was killed");
    ExpectAllGone();
  }
}

TEST_F(ProcessTest, StopNowKillsAndIsReported) {
  std::jthread stopper([this] {
    AwaitPids();
    stop_ = kStopNow;
  });
  const auto exit = Execute(Hanging(60 * kSecond), stop_);
  ASSERT_FALSE(exit);
  EXPECT_EQ(exit.error().code, model::Code::kInterrupted);
  ExpectAllGone();
}

TEST_F(ProcessTest, KillingCsnakeLeavesNothingRunning) {
  const Command command = Hanging(60 * kSecond);
  const pid_t csnake = fork();
  if (csnake == 0) {
    (void)Execute(command, stop_);
    _exit(0);
  }
  ASSERT_TRUE(AwaitPids());
  kill(csnake, SIGKILL);
  waitpid(csnake, nullptr, 0);
  ExpectAllGone();
}

// The grace period is longer than the test may take, so waiting it out would fail.
TEST_F(ProcessTest, ASystemCleansUpAndIsNotWaitedForLonger) {
  {
    const auto system = Process::Start(System(3600 * kSecond));
    ASSERT_TRUE(AwaitPids());
  }
  EXPECT_TRUE(CleanedUp());
  ExpectAllGone();
}

TEST_F(ProcessTest, ASystemCleansUpWhenCsnakeIsKilled) {
  const Command command = System(20 * kSecond);
  const pid_t csnake = fork();
  if (csnake == 0) {
    (void)Execute(command, stop_);
    _exit(0);
  }
  ASSERT_TRUE(AwaitPids());
  kill(csnake, SIGKILL);
  waitpid(csnake, nullptr, 0);
  ExpectAllGone();
  EXPECT_TRUE(CleanedUp());
}

TEST_F(ProcessTest, ASystemThatIgnoresSigtermIsKilled) {
  Command command =
      Shell("trap '' TERM; for i in 1 2; do setsid sleep 100 & echo $! >> pids; done; echo $$ >> pids; wait");
  command.grace_ns = kSecond / 10;
  auto system = Process::Start(command);
  ASSERT_TRUE(AwaitPids());
  system->AskToEnd();
  ExpectAllGone();
  EXPECT_EQ(system->Wait(stop_).error().code, model::Code::kInterrupted);
}

TEST_F(ProcessTest, ATestGetsNoGracePeriod) {
  {
    const auto test = Process::Start(System(0));
    ASSERT_TRUE(AwaitPids());
  }
  ExpectAllGone();
  EXPECT_FALSE(fs::exists(directory_ / "clean"));
}

TEST_F(ProcessTest, TailBeginsWithALine) {
  std::ofstream(directory_ / "long") << std::string(100, 'a') << "\nsecond\nthird\n";
  EXPECT_EQ(TailOf((directory_ / "long").string(), 15), "second\nthird\n");
  EXPECT_EQ(TailOf("/no/such/file", 15), "");
}

TEST_F(ProcessTest, EnvironmentOfATargetIsClean) {
  setenv("CSNAKE_FAULT", "x", 1);
  setenv("GTEST_REPEAT", "7", 1);
  setenv("KEPT", "1", 1);
  const auto environment = TargetEnvironment();
  unsetenv("CSNAKE_FAULT");
  unsetenv("GTEST_REPEAT");
  EXPECT_EQ(
      std::ranges::count_if(environment, [](auto& e) { return e.starts_with("CSNAKE_") || e.starts_with("GTEST_"); }),
      0);
  EXPECT_EQ(std::ranges::count(environment, "KEPT=1"), 1);
}

TEST_F(ProcessTest, DirectoriesOfTheDeadAreRemovedAndOfTheLivingKept) {
  const std::string base = directory_.string();
  std::string dead;
  const pid_t child = fork();
  if (child == 0) {
    (void)RunDirectories::Make(base)->release()->Add();
    _exit(0);
  }
  waitpid(child, nullptr, 0);
  for (const auto& entry : fs::directory_iterator(base)) dead = entry.path();
  ASSERT_TRUE(fs::exists(dead + "/0/spool"));
  const auto first = RunDirectories::Make(base);
  const auto second = RunDirectories::Make(base);
  ASSERT_TRUE(first && second);
  EXPECT_FALSE(fs::exists(dead));
  EXPECT_TRUE(fs::exists((*first)->path()));
  EXPECT_NE(*(*first)->Add(), *(*first)->Add());
}

TEST_F(ProcessTest, DirectoriesOfTheUserAreLeftAlone) {
  const fs::path notes = directory_ / "csnake-notes", locked = directory_ / "csnake-locked";
  fs::create_directories(notes);
  fs::create_directories(locked);
  std::ofstream(notes / "thesis.txt") << "three weeks of work";
  std::ofstream(locked / "lock") << "mine";  // The same name as in ours, without our mark.
  for (const fs::path& one : {notes, locked})
    fs::last_write_time(one, fs::file_time_type::clock::now() - std::chrono::hours(2));
  ASSERT_TRUE(RunDirectories::Make(directory_.string()));
  EXPECT_TRUE(fs::exists(notes / "thesis.txt"));
  EXPECT_TRUE(fs::exists(locked / "lock"));
}

}  // namespace
}  // namespace csnake::runner

// A pool and real tasks, in threads of this process and without Slurm.
#include "campaign/slurm/pool.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>
#include <filesystem>
#include <fstream>
#include <thread>

#include "campaign/slurm/executors.h"
#include "campaign/slurm/task.h"
#include "runner/process/process.h"
#include "tests/support/scratch.h"

namespace csnake::slurm {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

class PoolTest : public testing::Test {
 protected:
  ~PoolTest() override {
    for (std::atomic<int>& stop : stops_) stop = runner::kStopNow;
  }

  static config::Config ConfigIn(const support::Scratch& scratch) {
    config::Config config;
    config.root = scratch.NewFolder("project");
    config.file = config.root + "/csnake.yml";
    std::ofstream(config.file) << "version: 1\n";
    return config;
  }

  std::atomic<int>& StartTask(const std::string& name) {
    std::atomic<int>& stop = stops_.emplace_back(0);
    tasks_.emplace_back(
        [this, name, &stop] { std::ignore = ServeTask(config_, {folder_, name, "node-" + name}, stop); });
    return stop;
  }

  void Add(const std::string& script) {
    target_.workload.name = "script";
    target_.arguments = {"/bin/sh", "-c", script};
    runs_->Add(1, {.target = &target_, .timeout_ns = 60'000'000'000});
  }

  void ExchangeUntilThere(const std::string& file) {
    for (; !std::filesystem::exists(config_.root + "/" + file); std::this_thread::sleep_for(kShortestPause))
      pool_.Exchange(Clock::now());
  }

  model::Result<runner::RunOutcome> Outcome() {
    for (;;) {
      pool_.Exchange(Clock::now());
      if (auto done = runs_->Take()) return std::move(done->outcome);
    }
  }

  support::Scratch scratch_;
  config::Config config_ = ConfigIn(scratch_);
  std::string folder_ = scratch_.NewFolder("shared");
  std::vector<std::string> said_;
  Pool pool_{folder_, DigestOf(config_).value(),
             [this](runner::Severity, const std::string& text) { said_.push_back(text); }};
  std::unique_ptr<runner::Executor> runs_ = RunExecutor(pool_, 1);
  runner::Target target_;
  std::deque<std::atomic<int>> stops_;
  std::vector<std::jthread> tasks_;
};

TEST_F(PoolTest, ARunComesBackWithItsOutputAndTheFilesThatItRead) {
  std::ofstream(config_.root + "/data") << "apples\n";
  StartTask("1_0");
  Add("cat data; exit 3");
  const runner::RunOutcome outcome = Outcome().value();
  EXPECT_EQ(std::pair(outcome.run.status, outcome.output), std::pair(3, std::string("apples\n")));
  EXPECT_THAT(pool_.TakeOpened().paths, Contains(config_.root + "/data"));
}

TEST_F(PoolTest, TheRunOfATaskThatIsEndedIsMadeAgainAndCountsOnce) {
  std::atomic<int>& first = StartTask("1_0");
  Add("test -e begun || { touch begun; sleep 60; exit 1; }");
  ExchangeUntilThere("begun");
  first = runner::kStopNow;
  StartTask("1_1");
  EXPECT_EQ(Outcome().value().run.ending, model::Ending::kPassed);
  EXPECT_FALSE(runs_->Take());
  EXPECT_THAT(said_, ElementsAre(HasSubstr("1_0 on node node-1_0 is lost")));
  EXPECT_THAT(pool_.TakeRoll({}, Clock::now()).lost, ElementsAre("1_0"));
}

TEST_F(PoolTest, ASilentTaskLosesItsWorkAndEnds) {
  StartTask("1_0");
  Add("touch begun; sleep 60");
  ExchangeUntilThere("begun");
  for (auto now = Clock::now(); said_.empty(); now += kSilence) pool_.Exchange(now);
  EXPECT_THAT(said_, ElementsAre(HasSubstr("silent")));
  EXPECT_EQ(pool_.TakeRoll({}, Clock::now()).demand.anywhere, 1);
  tasks_.front().join();
}

TEST_F(PoolTest, TheEndOfABudgetTakesBackOnlyWhatWaits) {
  Add("exit 0");
  runs_->StopStarting();
  EXPECT_EQ(Outcome().error().code, model::Code::kInterrupted);
  StartTask("1_0");
  Add("touch begun");
  ExchangeUntilThere("begun");
  runs_->StopStarting();
  EXPECT_TRUE(Outcome());
}

TEST_F(PoolTest, WorkWithoutABudgetDoesNotWaitForEver) {
  Add("exit 0");
  pool_.Exchange(Clock::now() + 2 * kPatience);
  EXPECT_FALSE(pool_.HasFailed());
  pool_.LimitWaits();
  pool_.Exchange(Clock::now() + 2 * kPatience);
  EXPECT_THAT(Outcome().error().message, HasSubstr("no task"));
}

TEST_F(PoolTest, ATaskWithAnotherConfigurationGetsNoWork) {
  std::ofstream(config_.file, std::ios::app) << "soaks: []\n";
  StartTask("1_0");
  Add("exit 0");
  EXPECT_EQ(Outcome().error().code, model::Code::kMismatch);
}

}  // namespace
}  // namespace csnake::slurm

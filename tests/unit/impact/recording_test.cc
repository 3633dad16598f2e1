// What runs and trials used is noted, and their results count only until it changes.
#include "campaign/impact/recording.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <thread>

#include "campaign/impact/named_inputs.h"
#include "campaign/impact/stale.h"
#include "runner/intercept/keeper/mapped_code.h"
#include "tests/support/scratch.h"

namespace csnake::impact {
namespace {

namespace fs = std::filesystem;
using Names = std::set<std::string>;

class RecordingTest : public testing::Test, public runner::ProgressSink {
 protected:
  void SetUp() override {
    config_.root = scratch_.NewFolder("project");
    config_.tests = {{.adapter = "command", .name = "a", .run = {"sh", "first.sh"}},
                     {.adapter = "command", .name = "b", .run = {"sh", "second.sh"}}};
    config_.soaks = {{.name = "load", .run = {"./stress"}}};
    for (const char* file : {"first.sh", "second.sh", "stress", "data/limits", "README"}) Write(file, "true\n");
    fs::permissions(Path("stress"), fs::perms::owner_all);
    campaign_ = store::Campaign::Open(config_.root, store::OpenMode::kWrite).value();
    std::vector<store::Workload> workloads;
    workloads.reserve(config_.tests.size());
    for (const config::Test& test : config_.tests)
      workloads.push_back({.name = test.name, .adapter = "", .binary = "", .excluded = "", .arguments = test.run});
    ASSERT_TRUE(campaign_->WriteWorkloads(workloads));
  }

  std::string Path(const std::string& name) const { return config_.root + "/" + name; }
  // `age`: negative for what a run writes, whatever the clock of file times has ticked since it began.
  void Write(const std::string& name, const std::string& text, std::chrono::seconds age = std::chrono::seconds(5)) {
    fs::create_directories(fs::path(Path(name)).parent_path());
    std::ofstream(Path(name)) << text;
    fs::last_write_time(Path(name), fs::file_time_type::clock::now() - age);
  }

  // Stores a run of each test, or a trial, during which `work` is done.
  void Use(User user, const std::function<void()>& work) {
    const auto recording = Recording::Begin(config_, user, *campaign_, *this).value();
    ASSERT_TRUE(recording->Watch());
    work();
    model::Run run;
    for (const config::Test& test : config_.tests) {
      run.workload = test.name;
      ASSERT_TRUE(user == User::kTests ? campaign_->WriteRun(run)
                                       : campaign_->WriteTrial({.setup = {"load", {}}, .trigger = {}}));
    }
    ASSERT_TRUE(recording->End());
  }
  void Read(User user, const Names& names) {
    Use(user, [&] {
      for (const std::string& name : names) TextOf(Path(name));
    });
  }

  // The tests and soaks that still have results when the next campaign has begun.
  Names Kept() {
    EXPECT_TRUE(Recording::Begin(config_, User::kTests, *campaign_, *this));
    Names kept;
    for (const config::Test& test : config_.tests)
      if (campaign_->HasRun({.workload = test.name}).value()) kept.insert(test.name);
    if (!campaign_->ReadTrials().value().empty()) kept.insert("load");
    return kept;
  }
  std::string Refusal() const {
    const auto current = CheckCurrent(config_, *campaign_);
    return current ? "" : current.error().message;
  }

  void OnProgress(const runner::Progress&) override {}
  void OnMessage(runner::Severity, const std::string& text) override { said_ += text + "\n"; }

  support::Scratch scratch_;
  config::Config config_;
  std::unique_ptr<store::Campaign> campaign_;
  std::string said_;
};

TEST_F(RecordingTest, AFileThatNoCommandNamesIsAnInputOnceItIsRead) {
  Read(User::kTests, {"first.sh", "second.sh"});
  Read(User::kSoaks, {"data/limits"});
  Write("README", "nobody reads this");
  EXPECT_EQ(Refusal(), "");
  Write("data/limits", "6");
  EXPECT_TRUE(Refusal().contains("data/limits changed")) << Refusal();
  EXPECT_EQ(Kept(), (Names{"a", "b"}));
  EXPECT_EQ(said_, "soak load: data/limits changed, so its trials are forgotten\n");
  EXPECT_EQ(Refusal(), "");
}

TEST_F(RecordingTest, AScriptConcernsTheTestsThatNameIt) {
  Read(User::kTests, {"first.sh", "second.sh"});
  Write("first.sh", "false");
  EXPECT_EQ(Kept(), Names{"b"});
}

TEST_F(RecordingTest, AScriptThatAnotherNamesConcernsAllTests) {
  Write("second.sh", ". ./first.sh");
  Read(User::kTests, {"first.sh", "second.sh"});
  Write("first.sh", "false");
  EXPECT_EQ(Kept(), Names{});
}

TEST_F(RecordingTest, OurOwnOutputIsNoInputThoughSomebodyLooksAtIt) {
  Write("said", "");
  const int saved = dup(STDERR_FILENO), file = open(Path("said").c_str(), O_WRONLY | O_CLOEXEC);
  if (saved < 0 || file < 0) FAIL() << "no descriptor";
  ASSERT_EQ(dup2(file, STDERR_FILENO), STDERR_FILENO);
  Read(User::kTests, {"said"});
  dup2(saved, STDERR_FILENO);
  close(saved);
  close(file);
  Write("said", "4 findings");
  EXPECT_EQ(Kept(), (Names{"a", "b"}));
}

TEST_F(RecordingTest, WhatARunWritesIsNoInput) {
  Write("server.log", "of an earlier run");
  Use(User::kTests, [&] {
    TextOf(Path("server.log"));
    Write("server.log", "one", std::chrono::seconds(-5));
  });
  Write("server.log", "two");
  EXPECT_EQ(Refusal(), "");
}

TEST_F(RecordingTest, ACampaignWithoutARecordOfItsInputsRunsAnew) {
  const std::string build = DigestOf(Path("stress")).value();
  ASSERT_TRUE(campaign_->WriteMeta({.project = "", .binaries = {{.path = "stress", .build_id = build}}}));
  model::Run run;
  run.workload = "a";
  ASSERT_TRUE(campaign_->WriteRun(run));
  ASSERT_TRUE(campaign_->WriteTrial({.setup = {"load", {}}, .trigger = {}}));
  EXPECT_TRUE(Refusal().contains("no record of the files that it used")) << Refusal();
  EXPECT_EQ(Kept(), Names());
  Read(User::kTests, {"first.sh", "second.sh"});
  EXPECT_EQ(Refusal(), "");
  EXPECT_EQ(Kept(), (Names{"a", "b"}));
}

TEST_F(RecordingTest, AFileFromTheFutureIsAnInput) {
  Write("desk.conf", "1", std::chrono::seconds(-300));
  std::this_thread::sleep_for(std::chrono::milliseconds(30));  // The clock of file times must tick.
  Read(User::kSoaks, {"desk.conf"});
  Write("desk.conf", "6");
  EXPECT_TRUE(Refusal().contains("desk.conf changed")) << Refusal();
}

TEST_F(RecordingTest, CodeThatASoakMapsIsAnInput) {
  Use(User::kSoaks, [&] { runner::MappedCode(config_.root, Path("data"), false).Look(std::vector{getpid()}); });
  EXPECT_TRUE(StoredInputs(*campaign_).value().files[fs::canonical("/proc/self/exe")].soaks);
  EXPECT_EQ(Refusal(), "");
}

TEST_F(RecordingTest, AModuleOnThePathOfAServerIsAnInput) {
  config_.soaks[0].servers = {{.name = "db", .run = {"./stress"}}};
  config_.soaks[0].servers[0].env["PYTHONPATH"] = "../modules";
  Write("../modules/desk/policy.py", "ATTEMPTS = 1");
  Read(User::kSoaks, {"../modules/desk/policy.py"});
  Write("../modules/desk/policy.py", "ATTEMPTS = 6");
  EXPECT_TRUE(Refusal().contains("policy.py changed")) << Refusal();
}

TEST_F(RecordingTest, TrialsOutlastNewBoundsOnRecoveryButNotOnSignals) {
  config::Soak& soak = config_.soaks[0];
  soak.events.emplace_back();
  soak.signals.emplace_back();
  Read(User::kSoaks, {});
  soak.longest_timeout_ns = 1;
  soak.recovery = soak.events[0].recovery = {1, 2};
  EXPECT_EQ(Refusal(), "");
  soak.signals[0].at_least = -1;
  EXPECT_TRUE(Refusal().contains("soak load")) << Refusal();
}

TEST_F(RecordingTest, TrialsDoNotOutlastAnotherValueOfAScale) {
  config_.soaks[0].scales = {{"rows", 1}};
  Read(User::kSoaks, {});
  config_.soaks[0].scales = {{"rows", 2}};
  EXPECT_TRUE(Refusal().contains("soak load")) << Refusal();
}

TEST_F(RecordingTest, AProgramThatIsReplacedDuringTheTrialsIsNotTakenForTheirs) {
  Use(User::kSoaks, [&] { Write("stress", "false", std::chrono::seconds(-5)); });
  EXPECT_TRUE(Refusal().contains("stress changed")) << Refusal();
}

TEST_F(RecordingTest, AProgramThatTheTestsBuildDoesNotMakeTheirOwnRunsStale) {
  Write("helper", "old");
  fs::permissions(Path("helper"), fs::perms::owner_all);
  Read(User::kTests, {"helper"});
  Use(User::kTests, [&] { Write("helper", "built just now", std::chrono::seconds(-5)); });
  EXPECT_EQ(Refusal(), "");
  EXPECT_TRUE(said_.contains("helper, an input, was written")) << said_;
}

TEST_F(RecordingTest, APythonModuleCountsThoughOnlyItsCacheIsRead) {
  Write("lib/settings.py", "COPIES = 0");
  Write("lib/__pycache__/settings.cpython-311.pyc", "");
  Read(User::kTests, {"lib/__pycache__/settings.cpython-311.pyc"});
  Write("lib/settings.py", "COPIES = 4");
  EXPECT_TRUE(Refusal().contains("lib/settings.py changed")) << Refusal();
}

TEST_F(RecordingTest, ANewFolderInAFolderThatIsListedIsAChange) {
  Write("cases/a/input", "");
  fs::last_write_time(Path("cases"), fs::last_write_time(Path("cases/a/input")));
  Use(User::kTests, [&] { EXPECT_FALSE(fs::is_empty(Path("cases"))); });
  Write("cases/b/input", "");
  EXPECT_TRUE(Refusal().contains("cases changed")) << Refusal();
}

TEST_F(RecordingTest, LogsInAFolderThatIsListedAreNoChangeButTrackedFilesAre) {
  const auto track = [&] {
    const std::string command = "cd '" + config_.root + "' && git init -q && git add 'data/*.conf'";
    ASSERT_EQ(std::system(command.c_str()), 0);
  };
  Write("data/a.conf", "");
  track();
  Use(User::kTests, [&] {
    EXPECT_FALSE(fs::is_empty(Path("data")));
    Write("data/test.log", "", std::chrono::seconds(-5));
    fs::last_write_time(Path("data"), fs::file_time_type::clock::now() + std::chrono::seconds(5));
  });
  Use(User::kSoaks, [&] { Write("data/soak.log", "", std::chrono::seconds(-5)); });
  fs::remove(Path("data/test.log"));
  EXPECT_EQ(Refusal(), "");
  Write("data/b.conf", "");
  track();
  EXPECT_TRUE(Refusal().contains("data changed")) << Refusal();
}

TEST_F(RecordingTest, ATrialCountsForOneStateOfAllTrackedFilesButCsnakesOwn) {
  const auto track = [&] {
    const std::string command = "cd '" + config_.root + "' && git init -q && git add -A -- . ':!.csnake'";
    ASSERT_EQ(std::system(command.c_str()), 0);
  };
  track();
  Read(User::kTests, {});
  Read(User::kSoaks, {});
  Write("csnake-baseline.json", "{}");
  Write("csnake-guards/c-1.yml", "");
  track();
  Write("untracked.log", "");
  EXPECT_EQ(Refusal(), "");
  fs::remove(Path("untracked.log"));
  Write("server.conf", "attempts 6");
  track();
  EXPECT_TRUE(Refusal().contains("server.conf is new")) << Refusal();
  EXPECT_EQ(Kept(), (Names{"a", "b"}));
  Read(User::kSoaks, {});
  fs::remove_all(Path(".git"));
  EXPECT_EQ(Refusal(), "") << "an artifact has no repository";
  Write("README", "nobody was seen to read this");
  EXPECT_TRUE(Refusal().contains("README changed")) << Refusal();
}

TEST_F(RecordingTest, WithoutInotifyEveryFileCountsAlsoAGeneratedOne) {
  Write("build/generated.conf", "1");
  const auto recording = Recording::Begin(config_, User::kTests, *campaign_, *this).value();
  ASSERT_TRUE(recording->Watch([] { return Opened{.blind = "no watch is left"}; }));
  ASSERT_TRUE(recording->End());
  EXPECT_TRUE(said_.contains("no watch is left")) << said_;
  Write("build/generated.conf", "6");
  EXPECT_TRUE(Refusal().contains("build/generated.conf changed")) << Refusal();
}

TEST_F(RecordingTest, OtherFaultsKeepTheRunsAndAreOwed) {
  Read(User::kTests, {});
  config_.delay_max_total_ns *= 2;
  EXPECT_EQ(Kept(), (Names{"a", "b"}));
  EXPECT_TRUE(StoredInputs(*campaign_).value().owed_rest);
}

TEST_F(RecordingTest, ALinkThatLeadsElsewhereIsAChange) {
  Write("data/other", "6");
  fs::create_symlink("data/limits", Path("current"));
  Read(User::kTests, {"current"});
  fs::remove(Path("current"));
  fs::create_symlink("data/other", Path("current"));
  EXPECT_TRUE(Refusal().contains("current changed")) << Refusal();
}

TEST_F(RecordingTest, AFileOutsideOfTheProjectCountsWhenAScriptNamesIt) {
  Write("../tools/common.sh", "true");
  Write("first.sh", ". \"$(dirname \"$0\")/../tools/common.sh\"");
  Read(User::kTests, {"first.sh"});
  Write("../tools/common.sh", "false");
  EXPECT_TRUE(Refusal().contains("tools/common.sh changed")) << Refusal();
}

TEST_F(RecordingTest, EverySettingOfASoakCountsButItsValues) {
  const std::vector<std::function<void(config::Soak&)>> changes = {
      [](config::Soak& soak) { soak.run.emplace_back("--fast"); },
      [](config::Soak& soak) { soak.env["RATE"] = "9"; },
      [](config::Soak& soak) { soak.health = "ops: {number}"; },
      [](config::Soak& soak) { soak.warmup_ns = 1; },
      [](config::Soak& soak) { soak.servers.push_back({.name = "db", .run = {"./stress"}}); },
      [](config::Soak& soak) { soak.setup = {{"./stress"}}; },
      [](config::Soak& soak) { soak.rate = 5; },
      [](config::Soak& soak) { soak.health_tool = "pgbench"; },
      [](config::Soak& soak) { soak.events.push_back({"stop", "pause", {"stress"}}); }};
  for (const auto& change : changes) {
    Read(User::kSoaks, {});
    config_.soaks[0].vary = {{"replicas", {"1", "3"}}};
    EXPECT_EQ(Refusal(), "");
    change(config_.soaks[0]);
    EXPECT_TRUE(Refusal().contains("soak load")) << Refusal();
    EXPECT_FALSE(Kept().contains("load"));
  }
}

TEST_F(RecordingTest, AProgramThatIsNotBuiltGivesNoVerdictAndLosesNothing) {
  Read(User::kSoaks, {"stress"});
  fs::rename(Path("stress"), Path("away"));
  EXPECT_EQ(CheckCurrent(config_, *campaign_).error().code, model::Code::kUnavailable);
  EXPECT_EQ(Kept(), Names{"load"});
  fs::rename(Path("away"), Path("stress"));
  EXPECT_EQ(Refusal(), "");
}

TEST_F(RecordingTest, ShardsWithOtherScriptsAreNotMerged) {
  const auto all = store::Campaign::Open(scratch_.NewFolder("all"), store::OpenMode::kWrite).value();
  Read(User::kTests, {"first.sh"});
  EXPECT_EQ(MergeInputs(*campaign_, *all).value(), "");
  EXPECT_EQ(store::ReadInputs(*all).value(), store::ReadInputs(*campaign_).value());
  Write("first.sh", "false");
  Read(User::kTests, {"first.sh"});
  EXPECT_EQ(MergeInputs(*campaign_, *all).value(), "first.sh");
}

TEST_F(RecordingTest, TrialsDoNotOutlastAnotherHorizon) {
  Read(User::kSoaks, {});
  config_.soaks[0].horizon_ns = 1;
  EXPECT_TRUE(Refusal().contains("soak load")) << Refusal();
}

}  // namespace
}  // namespace csnake::impact

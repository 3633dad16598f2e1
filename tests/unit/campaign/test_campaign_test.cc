#include "campaign/tests/test_campaign.h"

#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <thread>

#include "campaign/tests/experiments.h"
#include "campaign/tests/possible.h"
#include "runner/system/soak_network.h"
#include "runner/tests/repro.h"
#include "runner/tests/session.h"
#include "store/programs/binary_catalogue.h"

namespace csnake::campaign {
namespace {

namespace fs = std::filesystem;

class Recorder : public runner::ProgressSink {
 public:
  void OnProgress(const runner::Progress& progress) override {
    last = progress;
    if (progress.phase == runner::Phase::kInjection) injection.emplace_back(progress.done, progress.total);
  }
  void OnMessage(runner::Severity, const std::string& text) override { messages += text + "\n"; }
  void OnRun(const model::Run& run) override {
    ++runs;
    if (on_run) on_run(run);
  }

  runner::Progress last;
  std::vector<std::pair<size_t, size_t>> injection;  // Done and total.
  std::string messages;
  int runs = 0;
  std::function<void(const model::Run&)> on_run;
};

class TestCampaignTest : public testing::Test {
 protected:
  TestCampaignTest() : root_(fs::path(testing::TempDir()) / ("csnake-run-" + std::to_string(getpid()))) {
    fs::remove_all(root_);
    fs::create_directories(root_);
    fs::copy_file(FAKE_TARGET, root_ / "fake");
    setenv("FAKE_STATE", root_.c_str(), 1);
    config_.root = root_.string();
    config_.timeout_min_ns = 5'000'000'000;
    config_.clock = "real";
    config::Test test;
    test.adapter = "gtest";
    test.binary = "fake";
    config_.tests = {test};
    Open(store::OpenMode::kWrite);
  }
  ~TestCampaignTest() override {
    unsetenv("FAKE_STATE");
    fs::remove_all(root_);
  }

  void Open(store::OpenMode mode) {
    campaign_.reset();
    auto campaign = store::Campaign::Open(root_.string(), mode);
    ASSERT_TRUE(campaign) << campaign.error().message;
    campaign_ = *std::move(campaign);
  }
  static void Cases(const char* names) { setenv("FAKE_CASES", names, 1); }
  model::Result<TestReport> Run() { return RunTests(config_, options_, *campaign_, sink_, stop_); }
  std::vector<model::Experiment> Planned() { return FindPossible(config_, "", {}, {}, *campaign_)->plan.experiments; }
  std::vector<std::string> Log() {
    std::vector<std::string> lines;
    std::ifstream stream(root_ / "log");
    for (std::string line; std::getline(stream, line);) lines.push_back(line);
    return lines;
  }
  // Another program with the same fault points.
  void BuildAnew(const std::string& name) {
    std::ifstream in(root_ / name, std::ios::binary);
    std::string bytes(std::istreambuf_iterator<char>(in), {});
    const auto id = store::BuildId((root_ / name).string());
    if (id->starts_with("xxh3-")) {
      bytes += 'x';
    } else {
      std::string raw;
      for (size_t i = 0; i < id->size(); i += 2) raw += static_cast<char>(std::stoi(id->substr(i, 2), nullptr, 16));
      bytes[bytes.find(raw)] ^= 1;
    }
    fs::remove(root_ / name);
    std::ofstream(root_ / name, std::ios::binary) << bytes;
    fs::permissions(root_ / name, fs::perms::owner_all);
  }
  std::string ExcludedBecause(const std::string& name) {
    const auto workloads = campaign_->ReadWorkloads();
    return std::ranges::find(*workloads, name, &store::Workload::name)->excluded;
  }

  fs::path root_;
  config::Config config_;
  TestOptions options_;
  std::unique_ptr<store::Campaign> campaign_;
  Recorder sink_;
  std::atomic<int> stop_ = 0;
};

TEST_F(TestCampaignTest, ProfilesPlansInjectsAndStores) {
  Cases("Pass,Wide,NoSite");
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_EQ(summary->runs.profile_runs, 15U);
  EXPECT_EQ(summary->outlook.faults, 4U);     // a1, a2, a3 in both, a6 in Wide.
  EXPECT_EQ(summary->outlook.possible, 12U);  // Errors once and in a row, the delay once.
  EXPECT_EQ(summary->outlook.made, 12U);
  EXPECT_EQ(summary->runs.injection_runs, 10 * 3 + 2U);  // a6 never fires: not repeated.
  ASSERT_EQ(summary->runs.unfired.size(), 2U);
  EXPECT_EQ(summary->runs.unfired.begin()->fault.site.value, 0xa6U);
  EXPECT_FALSE(summary->runs.interrupted || summary->runs.out_of_time);
  EXPECT_TRUE(summary->complete);
  EXPECT_TRUE(summary->runs.losses.empty()) << testing::PrintToString(summary->runs.losses);
  EXPECT_EQ(ExcludedBecause("Suite.NoSite"), "reaches no instrumented site");
  EXPECT_EQ(sink_.injection.back(), std::pair(size_t{12}, size_t{12}));
  EXPECT_EQ(sink_.last.done, sink_.last.total);
  const auto log = Log();
  EXPECT_EQ(std::ranges::count(log, "Suite.Pass hook - -"), 5);
  EXPECT_EQ(std::ranges::count(log, "Suite.Pass hook 00000000000000a2:1:1:1:0:0 continue"), 3);
  EXPECT_EQ(std::ranges::count(log, "Suite.Pass hook 00000000000000a3:0:1:1:20000000:300000000 continue"), 3);
  std::vector<model::Run> runs;
  ASSERT_TRUE(campaign_->ForEachRun("Suite.Pass", [&](const model::Run& run) { runs.push_back(run); }));
  EXPECT_EQ(runs.size(), 5 + 15U);
  EXPECT_EQ(runs[5].injection.fired, 1U);
  EXPECT_EQ(runs[5].start_ns, 100);
}

TEST_F(TestCampaignTest, ABudgetOfRunsIsKept) {
  Cases("Pass,Wide");
  options_.budget.runs = 5;
  const auto report = Run();
  ASSERT_TRUE(report) << report.error().message;
  EXPECT_EQ(report->runs.injection_runs, 5U);
  EXPECT_EQ(report->outlook.made, 5U) << "one run each, as there is no finding";
  EXPECT_FALSE(report->complete);
  EXPECT_TRUE(std::ranges::is_sorted(sink_.injection, {}, [](const auto& progress) { return progress.first; }));
  for (const auto& [done, total] : sink_.injection) EXPECT_LE(done, total);
  options_.budget = {};
  const auto rest = Run();
  ASSERT_TRUE(rest) << rest.error().message;
  EXPECT_TRUE(rest->complete);
  EXPECT_EQ(rest->outlook.made, 12U);
}

TEST_F(TestCampaignTest, OnlyWhatIsAimedAt) {
  Cases("Pass,Wide");
  options_.aim.kind = "negation";
  const auto report = Run();
  ASSERT_TRUE(report) << report.error().message;
  EXPECT_EQ(report->outlook.possible, 4U);
  EXPECT_EQ(std::ranges::count(Log(), "Suite.Pass hook 00000000000000a2:1:1:1:0:0 continue"), 3);
  options_.aim = {.kind = "", .file = "src/*.cc", .function = "kv::*", .faults = {"00000000000000a1"}};
  EXPECT_EQ(Run()->outlook.possible, 4U);
  options_.aim.file = "lib/**";
  EXPECT_EQ(Run().error().code, model::Code::kNothingToTest);
}

TEST_F(TestCampaignTest, APreviewTellsWhatComesNext) {
  Cases("Pass,Wide");
  EXPECT_EQ(PreviewTests(config_, options_, *campaign_).error().code, model::Code::kNothingToTest);
  ASSERT_TRUE(RunProfile(config_, options_.run, *campaign_, sink_, stop_));
  const auto reasons = [](const Preview& preview) {
    return std::ranges::count_if(preview.experiments,
                                 [](const campaign::Planned& one) { return !one.wanted.why.empty(); });
  };
  const auto before = PreviewTests(config_, options_, *campaign_);
  ASSERT_TRUE(before) << before.error().message;
  EXPECT_EQ(before->experiments.size(), 12U);
  EXPECT_EQ(reasons(*before), 12);
  EXPECT_GT(before->outlook.remaining_ns, 0);
  ASSERT_TRUE(Run());
  const auto after = PreviewTests(config_, options_, *campaign_);
  EXPECT_EQ(reasons(*after), 0);
  EXPECT_EQ(after->outlook.made, 12U);
  EXPECT_TRUE(std::ranges::all_of(after->experiments, [](const campaign::Planned& one) { return one.runs > 0; }));
}

TEST_F(TestCampaignTest, NamedExperimentsGetFurtherRuns) {
  Cases("Pass");
  ASSERT_TRUE(Run());
  const std::vector<model::Experiment> experiments = {{{{0xa2}, model::Kind::kNegation, 1}, {}, "Suite.Pass"}};
  const auto summary = RunAgain(config_, experiments, 2, *campaign_, sink_, stop_);
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_EQ(summary->injection_runs, 2U);
  EXPECT_EQ(*StoredRuns(*campaign_, experiments[0]), 5);
}

TEST_F(TestCampaignTest, AFaultWithoutEffectIsNotRepeated) {
  Cases("Quiet");
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_EQ(summary->runs.injection_runs, 5U);
  EXPECT_EQ(summary->runs.quiet.size(), 5U);
  const auto again = Run();
  ASSERT_TRUE(again) << again.error().message;
  EXPECT_EQ(again->runs.injection_runs, 0U);
}

TEST_F(TestCampaignTest, RedAndFlakyTestsTakeNoPart) {
  Cases("Pass,Red,Flaky,Crash");
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_EQ(summary->runs.excluded.size(), 3U);
  EXPECT_EQ(ExcludedBecause("Suite.Red"), "red: fails without any fault in 5 of 5 runs");
  EXPECT_EQ(ExcludedBecause("Suite.Crash"), "red: fails without any fault in 5 of 5 runs");
  EXPECT_TRUE(ExcludedBecause("Suite.Flaky").starts_with("flaky: fails without any fault in 1 of"));
  EXPECT_EQ(ExcludedBecause("Suite.Pass"), "");
  EXPECT_NE(sink_.messages.find("end of its output: .csnake/logs/Suite.Red.log"), std::string::npos);
  std::ifstream log(root_ / ".csnake/logs/Suite.Red.log");
  EXPECT_EQ(std::string(std::istreambuf_iterator<char>(log), {}), "expected 1, got 2\n");
}

TEST_F(TestCampaignTest, AFailureThatTheExitCodeHidesIsToldOnce) {
  Cases("Pass,Lenient");
  ASSERT_TRUE(RunProfile(config_, options_.run, *campaign_, sink_, stop_));
  EXPECT_TRUE(sink_.messages.contains("Suite.Lenient exits with 0, but prints")) << sink_.messages;
  EXPECT_EQ(sink_.messages.find("exits with 0"), sink_.messages.rfind("exits with 0"));
  EXPECT_EQ(ExcludedBecause("Suite.Lenient"), "");
}

TEST_F(TestCampaignTest, CrashesWithAFaultAreCounted) {
  Cases("Brittle,Crash");
  const runner::Summary runs = Run().value().runs;
  EXPECT_GT(runs.crashed_runs, 0U);
  EXPECT_EQ(runs.crashed_runs, runs.injection_runs);
}

TEST_F(TestCampaignTest, WithATimeBudgetOnlyAMeasuredEstimateIsTold) {
  Cases("Pass");
  std::vector<int64_t> told;
  options_.budget = {.runs = 1, .time_ns = 600'000'000'000};
  options_.planned = [&](const Outlook& outlook) { told.push_back(outlook.remaining_ns); };
  EXPECT_GT(Run().value().outlook.remaining_ns, 0);
  EXPECT_EQ(told, std::vector<int64_t>{0});
}

// A repaired script was still "red: 5 of 5".
TEST_F(TestCampaignTest, RunsOfAnotherCommandSayNothing) {
  Cases("Quiet");
  ASSERT_TRUE(Run());
  EXPECT_EQ(Run()->runs.profile_runs, 0U);
  config_.tests[0].env = {{"SPEED", "2"}};
  const auto anew = Run();
  ASSERT_TRUE(anew) << anew.error().message;
  EXPECT_EQ(anew->runs.profile_runs, 5U);
  EXPECT_EQ(anew->runs.injection_runs, 5U);
}

TEST_F(TestCampaignTest, AllRedAndNothingToTestAreToldApart) {
  Cases("Red,Crash");
  EXPECT_EQ(Run().error().code, model::Code::kRedTests);
  Open(store::OpenMode::kFresh);
  Cases("NoSite");
  EXPECT_EQ(Run().error().code, model::Code::kNothingToTest);
  Open(store::OpenMode::kFresh);
  Cases("Pass");
  options_.run.tests = "Nope";
  EXPECT_EQ(Run().error().code, model::Code::kNothingToTest);
  options_.run.tests = "(";
  EXPECT_EQ(Run().error().code, model::Code::kInvalidArgument);
}

TEST_F(TestCampaignTest, AHangingTestIsExcludedAfterOneRun) {
  Cases("Pass,Hang");
  config_.timeout_max_ns = config_.timeout_min_ns = 1'000'000'000;
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_TRUE(ExcludedBecause("Suite.Hang").starts_with("too slow"));
  const auto log = Log();
  // It has one on each network, since it may be waiting for a service of the machine.
  EXPECT_EQ(std::ranges::count(log, "Suite.Hang hook - -"), runner::NamespaceRefusal().empty() ? 2 : 1);
}

TEST_F(TestCampaignTest, RunsAreListedBeforeTheProfileIsComplete) {
  Cases("Pass");
  sink_.on_run = [&](const model::Run&) { EXPECT_EQ(campaign_->ReadWorkloads()->size(), 1U); };
  EXPECT_EQ(RunProfile(config_, options_.run, *campaign_, sink_, stop_)->profile_runs, 5U);
}

TEST_F(TestCampaignTest, AStoredRunThatRecordedNothingIsMadeAgain) {
  Cases("Quiet");
  ASSERT_TRUE(Run());
  model::Run run = **campaign_->ReadRun(store::KeyOf(Planned().front(), 0));
  run.observations.clear();
  run.losses["spool_full"] = 4;
  ASSERT_TRUE(campaign_->WriteRun(run));
  EXPECT_EQ(Run()->runs.injection_runs, 1U);
  EXPECT_EQ(Run()->runs.injection_runs, 0U);
}

TEST_F(TestCampaignTest, WithoutBodyHooksTheProcessIsTheBody) {
  Cases("NoHook1,NoHook2,Pass");
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_EQ(summary->runs.fell_back, (std::vector<std::string>{"Suite.NoHook1", "Suite.NoHook2"}));
  EXPECT_NE(sink_.messages.find("no body hook ran in Suite.NoHook1, Suite.NoHook2"), std::string::npos);
  const auto log = Log();
  EXPECT_EQ(std::ranges::count(log, "Suite.NoHook1 hook - -"), 1);
  EXPECT_EQ(std::ranges::count(log, "Suite.NoHook1 process - -"), 5);
  EXPECT_EQ(std::ranges::count(log, "Suite.NoHook1 process 00000000000000a1:0:1:1:0:0 continue"), 3);
  const auto repro = runner::ReproCommand(config_, *campaign_,
                                          {{model::SiteId{0xa1}, model::Kind::kThrow, 0}, {}, "Suite.NoHook1"}, "/s");
  ASSERT_TRUE(repro);
  EXPECT_EQ(runner::ToShell(*repro),
            "cd " + root_.string() +
                " && CSNAKE_SPOOL=/s CSNAKE_BODY=process CSNAKE_FAULT=00000000000000a1:0:1:1:0:0 "
                "CSNAKE_ASSERT=continue ./fake --gtest_filter=Suite.NoHook1 --gtest_color=no");
}

TEST_F(TestCampaignTest, AProgramThatDoesNotFollowItsRunIsNamed) {
  Cases("Pass,Deaf");
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_GT(summary->runs.losses.at("not_followed"), 0U);
  EXPECT_NE(sink_.messages.find("/fake has sites, but does not follow Suite.Deaf"), std::string::npos)
      << sink_.messages;
}

TEST_F(TestCampaignTest, AProcessThatIsSlowToStartFollowsAllTheSame) {
  Cases("Late");
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_FALSE(summary->runs.losses.contains("not_followed"));
}

TEST_F(TestCampaignTest, EachTestHasOneClockAndSimulatedOnesGetALongStall) {
  config_.clock = "auto";
  Cases("Pass,Flaky,Deaf");  // The second fails in its second run, which is its first in simulated time.
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_EQ(summary->runs.simulated, 2U);
  EXPECT_EQ(summary->runs.in_real_time.at("Suite.Flaky"), "it passes only in real time");
  EXPECT_GT(summary->runs.losses.at("not_followed"), 0U);
  for (const std::string name : {"Suite.Pass", "Suite.Flaky"}) {
    std::set<model::Clock> clocks;
    bool has_stall = false;
    ASSERT_TRUE(campaign_->ForEachRun(name, [&](const model::Run& run) {
      clocks.insert(run.clock);
      has_stall = has_stall || run.dose.delay_ns == config_.delay_max_total_ns;
    }));
    EXPECT_EQ(clocks, std::set{name == "Suite.Pass" ? model::Clock::kSimulated : model::Clock::kReal});
    EXPECT_EQ(has_stall, name == "Suite.Pass");
  }
}

TEST_F(TestCampaignTest, WhatIsStoredIsNotRunAgain) {
  Cases("Pass,Wide");
  ASSERT_TRUE(Run());
  const size_t runs = Log().size();
  const auto again = Run();
  ASSERT_TRUE(again);
  EXPECT_EQ(Log().size(), runs);
  EXPECT_EQ(again->runs.profile_runs + again->runs.injection_runs, 0U);
  EXPECT_EQ(again->runs.stored_before, runs);
  EXPECT_EQ(again->runs.unfired.size(), 2U);
  config_.repeat_min = 5;
  EXPECT_EQ(Run()->runs.injection_runs, 20U);
}

TEST_F(TestCampaignTest, StoppingLetsRunningOnesFinishAndResumes) {
  Cases("Slow1,Slow2,Slow3");
  options_.run.jobs = 2;
  sink_.on_run = [&](const model::Run&) {
    if (sink_.runs == 4) stop_ = 1;
  };
  const auto first = Run();
  ASSERT_TRUE(first) << first.error().message;
  EXPECT_TRUE(first->runs.interrupted);
  EXPECT_LE(first->runs.profile_runs, 5U);
  EXPECT_EQ(Log().size(), first->runs.profile_runs);
  sink_.on_run = nullptr;
  stop_ = 0;
  const auto second = Run();
  ASSERT_TRUE(second) << second.error().message;
  EXPECT_EQ(first->runs.profile_runs + second->runs.profile_runs, 15U);
  auto log = Log();
  EXPECT_EQ(log.size(), 15 + 45U);
}

TEST_F(TestCampaignTest, ATimeBudgetEndsTheWork) {
  Cases("Slow1,Slow2,Slow3");
  options_.run.jobs = 1;
  options_.budget.time_ns = 1'000'000'000;
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_FALSE(summary->complete);
  EXPECT_LT(summary->runs.profile_runs, 15U) << "a third of the time";
  EXPECT_LT(summary->runs.profile_runs + summary->runs.injection_runs, 15 + 45U);
}

TEST_F(TestCampaignTest, AKilledCsnakeLosesOnlyWhatWasRunning) {
  Cases("Slow1,Slow2");
  options_.run.jobs = 2;
  campaign_.reset();
  const pid_t csnake = fork();
  if (csnake == 0) {
    auto campaign = store::Campaign::Open(root_.string(), store::OpenMode::kWrite);
    Recorder sink;
    (void)RunTests(config_, options_, **campaign, sink, stop_);
    _exit(0);
  }
  for (int i = 0; i < 2000 && Log().size() < 14; ++i) std::this_thread::sleep_for(std::chrono::milliseconds(10));
  ASSERT_GE(Log().size(), 14U);
  kill(csnake, SIGKILL);
  waitpid(csnake, nullptr, 0);
  const size_t before = Log().size();
  Open(store::OpenMode::kWrite);
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  const size_t wanted = 10 + 2 * 15;
  EXPECT_LE(before + summary->runs.profile_runs + summary->runs.injection_runs, wanted + 2);
  EXPECT_EQ(summary->runs.stored_before + summary->runs.profile_runs + summary->runs.injection_runs, wanted);
}

TEST_F(TestCampaignTest, ARebuiltBinaryDoesNotContinueACampaign) {
  Cases("Pass");
  ASSERT_TRUE(Run());
  BuildAnew("fake");
  const auto again = Run();
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().code, model::Code::kMismatch);
  EXPECT_NE(again.error().message.find("fake was built anew"), std::string::npos);
  EXPECT_NE(again.error().message.find("csnake run --fresh"), std::string::npos);
  Open(store::OpenMode::kFresh);
  EXPECT_TRUE(Run());
}

TEST_F(TestCampaignTest, AnotherPathOutsideOfTheProjectMakesAnotherTest) {
  Cases("Pass");
  config_.tests[0].env["LIBRARIES"] = "/opt/one/lib";
  ASSERT_TRUE(Run());
  config_.tests[0].env["LIBRARIES"] = "/opt/two/lib";
  const auto again = Run();
  ASSERT_TRUE(again) << again.error().message;
  EXPECT_EQ(again->runs.changed.size(), 1U);
  EXPECT_GT(again->runs.profile_runs, 0U);
}

TEST_F(TestCampaignTest, ARebuiltSoakCostsAllTrialsAndNoRun) {
  Cases("Pass");
  fs::copy_file(FAKE_TARGET, root_ / "soak");
  config_.soaks = {{.name = "steady", .run = {"./soak", "--rate", "5"}}};
  ASSERT_TRUE(Run());
  for (const char* name : {"steady", "other"}) {
    model::Trial trial;
    trial.setup.name = name;
    ASSERT_TRUE(campaign_->WriteTrial(trial));
  }
  ASSERT_TRUE(Run());
  EXPECT_EQ(campaign_->ReadTrials()->size(), 2U);
  BuildAnew("soak");
  const auto again = Run();
  ASSERT_TRUE(again) << again.error().message;
  EXPECT_EQ(again->runs.profile_runs + again->runs.injection_runs, 0U);
  EXPECT_EQ(campaign_->ReadTrials()->size(), 0U);
  EXPECT_NE(sink_.messages.find("soak steady"), std::string::npos);
}

TEST_F(TestCampaignTest, ThePlanDoesNotDependOnJobs) {
  Cases("Pass,Wide,Pass2");
  options_.run.jobs = 1;
  ASSERT_TRUE(RunProfile(config_, options_.run, *campaign_, sink_, stop_));
  const auto one = Planned();
  Open(store::OpenMode::kFresh);
  options_.run.jobs = 8;
  ASSERT_TRUE(RunProfile(config_, options_.run, *campaign_, sink_, stop_));
  EXPECT_EQ(one, Planned());
}

TEST_F(TestCampaignTest, ControlsAreMadeAmongTheExperiments) {
  Cases("Pass");
  options_.run.jobs = 1;
  ASSERT_TRUE(RunProfile(config_, options_.run, *campaign_, sink_, stop_));
  const auto before = Planned();
  std::vector<runner::Wanted> experiments;
  for (int hit = 1; hit <= 20; ++hit)
    experiments.push_back(
        {.experiment = {{{0xa1}, model::Kind::kThrow, 0}, {.first_hit = hit, .hits = 1}, "Suite.Pass"}, .runs = 3});
  std::vector<int> controls;  // Their places among all runs.
  int place = 0;
  sink_.on_run = [&](const model::Run& run) {
    if (!run.fault && run.repeat >= model::kFirstControl) controls.push_back(place);
    ++place;
  };
  auto session = runner::Session::Begin(config_, options_.run, *campaign_, sink_, stop_);
  ASSERT_TRUE(session) << session.error().message;
  ASSERT_TRUE(session->Execute(experiments, runner::Phase::kInjection));
  EXPECT_EQ(session->summary().profile_runs, 2U);
  ASSERT_EQ(controls.size(), 2U);
  EXPECT_GT(controls[0], 2);
  EXPECT_GT(controls[1] - controls[0], 2);
  EXPECT_EQ(before, Planned()) << "only the analysis looks at them";
  auto again = runner::Session::Begin(config_, options_.run, *campaign_, sink_, stop_);
  ASSERT_TRUE(again->Execute(experiments, runner::Phase::kInjection));
  EXPECT_EQ(again->summary().profile_runs, 0U);
}

TEST_F(TestCampaignTest, ControlsComeAlsoWhenEachPhaseIsSmall) {
  Cases("Pass");
  ASSERT_TRUE(RunProfile(config_, options_.run, *campaign_, sink_, stop_));
  auto session = runner::Session::Begin(config_, options_.run, *campaign_, sink_, stop_);
  ASSERT_TRUE(session) << session.error().message;
  for (int hit = 1; hit <= 20; ++hit) {
    const runner::Wanted wanted{
        .experiment = {{{0xa1}, model::Kind::kThrow, 0}, {.first_hit = hit, .hits = 1}, "Suite.Pass"}};
    ASSERT_TRUE(session->Execute(std::span(&wanted, 1), runner::Phase::kInjection));
  }
  EXPECT_EQ(session->summary().profile_runs, 2U);
}

TEST_F(TestCampaignTest, CommandsRunWithTheirArguments) {
  config::Test test;
  test.adapter = "command";
  test.name = "failover";
  test.binary = "fake";
  test.run = {"./fake", "--gtest_filter=Suite.PassByCommand"};
  test.cpus = 100;
  config_.tests = {test};
  const auto summary = Run();
  ASSERT_TRUE(summary) << summary.error().message;
  EXPECT_EQ(summary->runs.profile_runs, 5U);
  EXPECT_EQ(summary->runs.injection_runs, 15U);
  EXPECT_EQ(ExcludedBecause("failover"), "");
}

}  // namespace
}  // namespace csnake::campaign

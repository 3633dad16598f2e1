#include "campaign/tests/test_campaign.h"

#include <algorithm>
#include <chrono>

#include "campaign/impact/recording.h"
#include "campaign/slurm/cluster.h"
#include "campaign/tests/possible.h"
#include "campaign/tuning.h"

namespace csnake::campaign {
namespace {

using model::Result;
using std::chrono::nanoseconds;
using std::chrono::steady_clock;

// How long a run with a fault takes on average, when as many run at once as may: expected, by the lengths of the tests.
double RunNs(const config::Config& config, const runner::RunOptions& options, const ExperimentPlan& plan) {
  double sum = 0;
  for (const model::Experiment& experiment : plan.experiments)
    sum += static_cast<double>(plan.length_ns.at(experiment.workload) + experiment.dose.total_ns);
  return sum / static_cast<double>(plan.experiments.size()) /
         runner::JobsOf(config, options, runner::Phase::kInjection) / (options.machines ? options.machines->count : 1);
}

Outlook Look(const Possible& possible, double run_ns) {
  const size_t all = possible.plan.experiments.size(), made = possible.runs.size();
  return {possible.plan.faults, all, made, static_cast<int64_t>(static_cast<double>(all - made) * kRunsEach * run_ns)};
}

TestStrategy StrategyFor(const config::Config& config, const Possible& possible, Explorer::Order order) {
  TestStrategy strategy(possible.plan, config, possible.seed, order);
  for (const auto& [experiment, runs] : possible.runs) strategy.Has(experiment, runs);
  return strategy;
}

// Minutes are turned into runs, by how long runs took so far.
class Purse {
 public:
  Purse(const config::Budget& budget, steady_clock::time_point deadline, double run_ns, int64_t before = 0)
      : budget_(budget), deadline_(deadline), run_ns_(run_ns), before_(before) {}

  Means Look(int64_t spent) const {
    int64_t left = budget_.runs > 0 ? budget_.runs - spent : kUnlimited;
    if (budget_.time_ns > 0)
      left =
          std::min(left, static_cast<int64_t>(
                             static_cast<double>(nanoseconds(deadline_ - steady_clock::now()).count()) / RunNs(spent)));
    return {spent, left};
  }
  double RunNs(int64_t spent) const {
    spent -= before_;
    if (spent < kLeastRound) return std::max(1.0, run_ns_);
    return static_cast<double>(nanoseconds(steady_clock::now() - begin_).count()) / static_cast<double>(spent);
  }

 private:
  const config::Budget budget_;
  const steady_clock::time_point deadline_;
  const steady_clock::time_point begin_ = steady_clock::now();
  const double run_ns_;   // Expected.
  const int64_t before_;  // Runs of earlier rounds.
};

class Processes final : public TestExecutor {
 public:
  Processes(runner::Session& session, const store::Campaign& campaign, const Purse& purse)
      : session_(session), campaign_(campaign), purse_(purse) {}

  Result<bool> Execute(const Step& step) override { return session_.Execute(step.wanted, step.phase, step.later); }
  const store::Reader& runs() const override { return campaign_; }
  Means means() const override { return purse_.Look(static_cast<int64_t>(session_.summary().injection_runs)); }

 private:
  runner::Session& session_;
  const store::Campaign& campaign_;
  const Purse& purse_;
};

// What is stored counts as asked for, so that the session knows it.
Result<bool> Recall(runner::Session& session, const Possible& possible) {
  std::vector<runner::Wanted> stored;
  for (const auto& [experiment, runs] : possible.runs) stored.push_back({.experiment = experiment, .runs = runs});
  return session.Execute(stored, runner::Phase::kInjection, possible.plan.experiments.size() - possible.runs.size());
}

Result<void> Experiments(const config::Config& config, const TestOptions& options, store::Campaign& campaign,
                         steady_clock::time_point deadline, runner::Session& session, TestReport& report) {
  auto possible = FindPossible(config, options.run.tests, options.aim, options.run.seed, campaign);
  if (!possible) return std::unexpected(possible.error());
  const double run_ns = RunNs(config, options.run, possible->plan);
  report.outlook = Look(*possible, run_ns);
  if (options.planned) {
    // A time budget already says how long it takes, and the estimate that is measured at the end may be far off this one.
    Outlook told = report.outlook;
    if (options.budget.time_ns > 0) told.remaining_ns = 0;
    options.planned(told);
  }
  if (const auto recalled = Recall(session, *possible); !recalled) return std::unexpected(recalled.error());
  const Purse purse(options.budget, deadline, run_ns, static_cast<int64_t>(session.summary().injection_runs));
  Processes executor(session, campaign, purse);
  TestStrategy strategy = StrategyFor(config, *possible, options.order);
  const auto done = RunLoop(strategy, executor, config, options.found);
  if (!done) return std::unexpected(done.error());
  const Means means = executor.means();
  report.complete = *done && strategy.left() == 0 && means.left > 0;
  if (auto good = CountRuns(campaign, *possible); !good) return good;
  report.outlook = Look(*possible, purse.RunNs(means.spent));
  return {};
}

// Runs without faults, then experiments with the tests that have them. While tests lack those runs, the two take turns,
// and each round is twice as long as the one before.
class Rounds {
 public:
  Rounds(const config::Config& config, const TestOptions& options, store::Campaign& campaign,
         runner::ProgressSink& sink, runner::Session& session)
      : config_(config), options_(options), campaign_(campaign), sink_(sink), session_(session) {
    const int64_t time_ns = options.budget.time_ns;
    if (time_ns == 0) return;
    deadline_.start_by = steady_clock::now() + nanoseconds(time_ns);
    deadline_.end_by = deadline_.start_by + runner::GraceOf(time_ns);
    patience_ns_ =
        std::clamp(std::max(time_ns, options.campaign_ns) / kPatiencePart, kLeastPatienceNs, kFirstProfileNs / 2);
  }

  Result<TestReport> Run() {
    for (bool first = true;; first = false) {
      if (auto good = first ? Profile() : SurveyAndProfile(); !good) return std::unexpected(good.error());
      const auto done = Experiment(first);
      if (!done) return std::unexpected(done.error());
      if (session_.profiled()) break;
      report_.complete = false;
      if ((!*done && !IsTurnOver()) || steady_clock::now() >= deadline_.start_by) break;
      profile_ns_ = std::min(2 * profile_ns_, options_.budget.time_ns);
      // Perhaps all tests are slow, and none hangs.
      patience_ns_ = std::min(2 * patience_ns_, runner::kNoTimeout);
    }
    report_.runs = std::move(session_.summary());
    return std::move(report_);
  }

 private:
  // The experiments have left time for another round.
  bool IsTurnOver() const { return turn_.start_by < deadline_.start_by && !session_.summary().interrupted; }

  void EndProfileAfter(int64_t length_ns) {
    runner::Deadline part = deadline_;
    if (options_.budget.time_ns > 0)
      part.start_by = std::min(part.start_by, steady_clock::now() + nanoseconds(length_ns));
    session_.EndAt(part);
  }
  int64_t ProfileNs() const { return std::min(profile_ns_, runner::LeftNs(deadline_.start_by) / kProfilePart); }

  Result<void> Profile() {
    EndProfileAfter(ProfileNs());
    return session_.Profile(patience_ns_);
  }

  // One run of each test shows where work grows, and those tests get their other runs first.
  Result<void> SurveyAndProfile() {
    EndProfileAfter(runner::LeftNs(deadline_.start_by) / kSurveyPart);
    if (auto good = session_.Survey(patience_ns_ / 2); !good || session_.summary().interrupted) return good;
    const auto first = TestsOfGrowingWork(campaign_);
    if (!first) return std::unexpected(first.error());
    EndProfileAfter(ProfileNs());
    return session_.ContinueProfile(patience_ns_, *first);
  }

  // True when the tests that have a profile leave nothing to do. The first round knows few tests, so its turn is short.
  Result<bool> Experiment(bool is_first) {
    const auto tests = campaign_.ReadWorkloads();
    if (!tests) return std::unexpected(tests.error());
    for (const std::string& test : session_.summary().changed) options_.aim.known_tests.erase(test);
    turn_ = deadline_;
    if (!session_.profiled() && options_.budget.time_ns > 0 &&
        runner::LeftNs(deadline_.start_by) > kProfilePart * profile_ns_)
      turn_.start_by = steady_clock::now() + nanoseconds(is_first ? profile_ns_ / 2 : (kProfilePart - 1) * profile_ns_);
    session_.EndAt(turn_);
    if (session_.ended()) return false;
    if (std::ranges::none_of(*tests, [](const store::Workload& test) { return test.excluded.empty(); })) return true;
    sink_.OnProgress({.phase = runner::Phase::kPlan});
    const auto good = Experiments(config_, options_, campaign_, turn_.start_by, session_, report_);
    if (good) return report_.complete;
    if (good.error().code == model::Code::kNothingToTest && !session_.profiled()) return true;
    return std::unexpected(good.error());
  }

  const config::Config& config_;
  TestOptions options_;
  store::Campaign& campaign_;
  runner::ProgressSink& sink_;
  runner::Session& session_;
  runner::Deadline deadline_;
  runner::Deadline turn_;  // Of this round's experiments.
  int64_t profile_ns_ = kFirstProfileNs;
  int64_t patience_ns_ = runner::kNoTimeout;
  TestReport report_;
};

Result<TestReport> ProfileAndExperiment(const config::Config& config, const TestOptions& options,
                                        store::Campaign& campaign, runner::ProgressSink& sink,
                                        const std::atomic<int>& stop) {
  auto session = runner::Session::Begin(config, options.run, campaign, sink, stop);
  if (!session) return std::unexpected(session.error());
  return Rounds(config, options, campaign, sink, *session).Run();
}

// Calls `work` with `options` that note what the tests use.
template <typename Work>
auto Recorded(const config::Config& config, TestOptions options, store::Campaign& campaign, runner::ProgressSink& sink,
              const Work& work) -> decltype(work(options)) {
  const auto recording = impact::Recording::Begin(config, impact::User::kTests, campaign, sink);
  if (!recording) return std::unexpected(recording.error());
  options.run.machines = slurm::ForRuns(options.cluster);
  options.run.listed = [&] { return (*recording)->Watch(slurm::OpenedIn(options.cluster)); };
  auto result = work(options);
  if (const auto good = (*recording)->End(); !good && result) return std::unexpected(good.error());
  return result;
}

}  // namespace

Result<TestReport> RunTests(const config::Config& config, const TestOptions& options, store::Campaign& campaign,
                            runner::ProgressSink& sink, const std::atomic<int>& stop) {
  return Recorded(config, options, campaign, sink, [&](const TestOptions& recorded) {
    return ProfileAndExperiment(config, recorded, campaign, sink, stop);
  });
}

Result<runner::Summary> RunProfile(const config::Config& config, const runner::RunOptions& options,
                                   store::Campaign& campaign, runner::ProgressSink& sink,
                                   const std::atomic<int>& stop) {
  return Recorded(config, {.run = options}, campaign, sink,
                  [&](const TestOptions& recorded) -> Result<runner::Summary> {
                    auto session = runner::Session::Begin(config, recorded.run, campaign, sink, stop);
                    if (!session) return std::unexpected(session.error());
                    if (auto good = session->Profile(); !good) return std::unexpected(good.error());
                    return std::move(session->summary());
                  });
}

Result<Preview> PreviewTests(const config::Config& config, const TestOptions& options,
                             const store::Campaign& campaign) {
  const auto possible = FindPossible(config, options.run.tests, options.aim, options.run.seed, campaign);
  if (!possible) return std::unexpected(possible.error());
  const auto known = Learn(campaign, config);
  if (!known) return std::unexpected(known.error());
  const double run_ns = RunNs(config, options.run, possible->plan);
  Preview preview{.outlook = Look(*possible, run_ns), .experiments = {}};
  std::set<model::Experiment> planned;
  const auto add = [&](runner::Wanted wanted) {
    const auto stored = possible->runs.find(wanted.experiment);
    preview.experiments.push_back({std::move(wanted), stored == possible->runs.end() ? 0 : stored->second});
  };
  Means means = Purse(options.budget, steady_clock::now() + nanoseconds(options.budget.time_ns), run_ns).Look(0);
  TestStrategy strategy = StrategyFor(config, *possible, options.order);
  for (Step step = strategy.Next(*known, means); step.phase == runner::Phase::kInjection && !step.wanted.empty();
       step = strategy.Next(*known, means)) {
    const auto cost = static_cast<int64_t>(step.wanted.size());
    means = {means.spent + cost, means.left - cost};
    for (runner::Wanted& wanted : step.wanted)
      if (planned.insert(wanted.experiment).second) add(std::move(wanted));
  }
  for (const model::Experiment& experiment : possible->plan.experiments)
    if (!planned.contains(experiment)) add({.experiment = experiment, .runs = 0});
  return preview;
}

}  // namespace csnake::campaign

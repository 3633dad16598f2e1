#include "campaign/soak_campaign.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <regex>
#include <set>
#include <thread>

#include "campaign/analysis.h"
#include "campaign/confirmations.h"
#include "campaign/load_check.h"
#include "campaign/sweep_log.h"
#include "campaign/tuning.h"
#include "config/processors.h"
#include "impact/recording.h"
#include "runner/deadline.h"
#include "runner/names.h"
#include "runner/origin.h"
#include "runner/process.h"
#include "runner/run_directories.h"
#include "runner/soak.h"
#include "store/trial_key.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Fail;
using model::Result;
using SteadyClock = std::chrono::steady_clock;

struct Setup {
  const config::Soak* soak;
  model::SoakSetup setup;
};

Result<std::vector<Setup>> Chosen(const config::Config& config, const std::string& expression) {
  std::vector<Setup> chosen;
  try {
    const std::regex pattern(expression);
    for (const config::Soak& soak : config.soaks)
      if (expression.empty() || std::regex_search(soak.name, pattern))
        for (model::SoakSetup& setup : runner::SetupsOf(soak)) chosen.push_back({&soak, std::move(setup)});
  } catch (const std::regex_error&) {
    return Fail(Code::kInvalidArgument, "`" + expression + "` is not a regular expression");
  }
  if (!chosen.empty()) return chosen;
  return Fail(Code::kNothingToTest, config.soaks.empty()
                                        ? "csnake.yml names no soak: a command that keeps the system under steady "
                                          "load, such as its stress test. `csnake help config` shows one"
                                        : "no soak of csnake.yml matches `" + expression + "`");
}

// The most systems that run.jobs allows at once; 0: it sets no bound.
int SystemsMax(int jobs, const std::vector<Setup>& setups) {
  int cpus = 1;
  for (const Setup& one : setups) cpus = std::max(cpus, one.soak->cpus);
  return jobs > 0 ? std::max(1, jobs / cpus) : 0;
}

void RestUntil(int64_t until_ns) {
  // CLOCK_MONOTONIC on Linux.
  std::this_thread::sleep_until(SteadyClock::time_point(std::chrono::nanoseconds(until_ns)));
}

SoakWorld WorldIn(const config::Config& config, runner::RunDirectories& directories) {
  return {.start = [&](const config::Soak& soak,
                       const model::SoakSetup& setup) { return runner::StartSoak(config, soak, setup, directories); },
          .rest_until = RestUntil};
}

// What the threads share: each runs a system of its own, and takes the next trial when it is done with one.
class SoakSession {
 public:
  SoakSession(const config::Config& config, const SoakOptions& options, const model::Catalogue& catalogue,
              store::Campaign& campaign, runner::ProgressSink& sink, const std::atomic<int>& stop,
              std::vector<Setup> setups, SweepLog log)
      : config_(config),
        options_(options),
        catalogue_(catalogue),
        campaign_(campaign),
        sink_(sink),
        stop_(stop),
        setups_(std::move(setups)),
        strategy_(options.sweep),
        log_(std::move(log)) {}

  Result<SoakReport> Run() {
    auto directories = runner::RunDirectories::Make();
    if (!directories) return std::unexpected(directories.error());
    directories_ = std::move(*directories);
    auto stored = campaign_.ReadTrials();
    if (!stored) return std::unexpected(stored.error());
    for (model::Trial& trial : *stored) known_.insert_or_assign(store::KeyOf(trial), trial);
    begin_ = SteadyClock::now();
    {
      std::vector<std::jthread> workers;
      std::unique_lock lock(mutex_);
      while (!Done()) {
        while (static_cast<int>(workers.size()) < Allowed() && !ended_) workers.emplace_back([this] { Work(); });
        changed_.wait_for(lock, std::chrono::milliseconds(200));
        if (Stopped() || OutOfTime(runner::GraceOf(options_.budget_ns).count())) halt_ = runner::kStopStarting;
        if (options_.until_confirmed && HasConfirmed()) {
          ended_ = true;
          halt_ = runner::kStopStarting;
        }
        Report();
      }
      lock.unlock();
    }
    if (const auto good = log_.End(strategy_, campaign_); !good) Fails(good.error());
    if (!cut_off_.empty() && !Stopped() && OutOfTime())
      sink_.OnMessage(runner::Severity::kWarning, "the budget cut off " + runner::Names(cut_off_));
    if (failed_) return std::unexpected(*failed_);
    return Conclude();
  }

 private:
  bool Stopped() const { return stop_.load() >= runner::kStopStarting; }
  bool OutOfTime(int64_t more_ns = 0) const {
    return options_.budget_ns > 0 &&
           SteadyClock::now() - begin_ >= std::chrono::nanoseconds(options_.budget_ns + more_ns);
  }
  int Allowed() const { return options_.jobs > 0 ? options_.jobs : jobs_.Allowed(); }
  bool Done() const { return working_ == 0 && (ended_ || failed_ || Stopped() || OutOfTime()); }

  bool HasConfirmed() const { return !announced_.empty() && !ConfirmationsOf(strategy_.trials()).empty(); }

  // One system after the other, one trial after the other.
  void Work() {
    SoakExecutor executor(config_, catalogue_, WorldIn(config_, *directories_), rates_, halt_);
    std::optional<model::SoakSetup> running;
    std::unique_lock lock(mutex_);
    while (!failed_ && !ended_ && !Stopped() && !OutOfTime()) {
      jobs_.Add(executor.TakeUsage());
      if (working_ >= Allowed()) {
        running.reset();
        lock.unlock();
        executor.EndSystem();
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        lock.lock();
        continue;
      }
      systems_ = std::max(systems_, ++working_);
      // A system that runs already has its first turn before another setup is started.
      const bool survey = surveyed_ < setups_.size() && !(running && strategy_.HasTurn(*running));
      if (!(survey ? Survey(executor, running, lock) : Try(executor, running, lock))) {
        --working_;
        changed_.wait_for(lock, std::chrono::milliseconds(100));
        continue;
      }
      --working_;
      changed_.notify_all();
    }
  }

  void Fails(const model::Error& error) {
    if (error.code == Code::kInterrupted || failed_) return;
    failed_ = error;
    if (systems_ > 1)
      failed_->message +=
          "\nSeveral systems ran at once. If they share a port or a file, give --jobs 1, or run.jobs: 1 in csnake.yml";
  }

  bool Survey(SoakExecutor& executor, std::optional<model::SoakSetup>& running, std::unique_lock<std::mutex>& lock) {
    const Setup& one = setups_[surveyed_++];
    ++surveying_;
    latest_ = {.place = "soak " + one.setup.name};
    lock.unlock();
    auto survey = executor.Learn(one.setup);
    lock.lock();
    --surveying_;
    if (!survey && survey.error().code == Code::kInterrupted) cut_off_.push_back(executor.Doing());
    if (!survey) {
      running.reset();
      if (survey.error().code != Code::kInterrupted) log_.Failed(one.setup, survey.error().message);
      if (survey.error().code != Code::kUnavailable || ++unusable_ == setups_.size())
        Fails(survey.error());
      else
        notes_.push_back("no trials here: " + survey.error().message);
      return true;
    }
    running = one.setup;
    log_.Started(one.setup, survey->notes);
    for (const std::string& note : survey->notes) notes_.push_back(one.setup.name + ": " + note);
    strategy_.Offer(one.setup, one.soak->events, *survey);
    return true;
  }

  // False when there is nothing to do now.
  bool Try(SoakExecutor& executor, std::optional<model::SoakSetup>& running, std::unique_lock<std::mutex>& lock) {
    const auto request = strategy_.Next(running ? &*running : nullptr);
    if (!request) {
      ended_ = strategy_.pending() == 0 && surveying_ == 0 && working_ == 1;
      return false;
    }
    const auto found = known_.find({request->setup, request->trigger, request->fresh, request->repeat});
    if (found != known_.end()) {
      strategy_.Learn(*request, found->second);
      return true;
    }
    latest_ = {
        .place = "soak " + request->setup.name, .fault = request->trigger.fault, .event = request->trigger.event};
    lock.unlock();
    auto trial = executor.Execute(*request);
    const auto written = trial ? campaign_.WriteTrial(*trial) : Result<void>();
    lock.lock();
    for (std::string& note : executor.TakeNotes()) {
      log_.Note(request->setup, note);
      if (std::ranges::find(notes_, note) == notes_.end()) notes_.push_back(std::move(note));
    }
    if (!trial && trial.error().code == Code::kInterrupted) cut_off_.push_back(executor.Doing());
    if (!trial || !written) {
      log_.Dropped(request->setup);
      if (!trial && trial.error().code != Code::kInterrupted) log_.Failed(request->setup, trial.error().message);
      Fails(trial ? written.error() : trial.error());
      return true;
    }
    running = request->setup;
    ++made_;
    strategy_.Learn(*request, *trial);
    known_.insert_or_assign(store::KeyOf(*trial), *trial);
    return true;
  }

  // Outages are told as they are confirmed.
  void Announce() {
    for (size_t i = 0; i < strategy_.outages().size(); ++i) {
      const Outage& outage = strategy_.outages()[i];
      const bool confirmed = outage.state == Outage::State::kTipping || outage.state == Outage::State::kConfirmed;
      if (confirmed && announced_.insert(i).second)
        sink_.OnMessage(runner::Severity::kNote,
                        "an outage of soak " + outage.setup.name + " is confirmed; `csnake cycles` lists it");
    }
  }

  void Report() {
    Announce();
    const auto elapsed = SteadyClock::now() - begin_;
    const double seconds = std::chrono::duration<double>(elapsed).count();
    runner::Progress progress{.phase = runner::Phase::kSoak,
                              .done = made_,
                              .total = made_ + strategy_.left() + strategy_.pending(),
                              .running = static_cast<size_t>(working_),
                              .latest = latest_};
    progress.runs_per_second = static_cast<double>(made_) / std::max(1.0, seconds);
    progress.elapsed_ns = std::chrono::nanoseconds(elapsed).count();
    if (made_ > 0)
      progress.remaining_ns =
          static_cast<int64_t>(static_cast<double>(progress.total - made_) / progress.runs_per_second * kSecond);
    if (options_.budget_ns > 0)
      progress.remaining_ns =
          std::min(progress.remaining_ns, std::max<int64_t>(0, options_.budget_ns - progress.elapsed_ns));
    sink_.OnProgress(progress);
  }

  SoakReport Conclude() {
    SoakReport report{.notes = std::move(notes_),
                      .made = made_,
                      .left = strategy_.left() + strategy_.pending(),
                      .elapsed_ns = std::chrono::nanoseconds(SteadyClock::now() - begin_).count(),
                      .interrupted = Stopped()};
    for (const Outage& outage : strategy_.outages()) {
      if (outage.state == Outage::State::kRefuted) report.refuted.push_back(outage);
      if (outage.state == Outage::State::kConfirming) report.unconfirmed.push_back(outage);
    }
    for (auto& [key, trial] : known_)
      if (std::ranges::any_of(setups_, [&](const Setup& one) { return one.setup == trial.setup; }))
        report.trials.push_back(std::move(trial));
    for (const Setup& one : setups_)
      if (FailsByItself(report.trials, one.setup))
        report.notes.push_back(
            one.setup.name +
            ": errors sustain themselves without any trigger, so its trials say nothing; lower its load, or "
            "give it the machine alone: csnake soak --fresh --jobs 1");
      else if (FollowsAnswers(report.trials, one.setup))
        report.notes.push_back(one.setup.name + ": " + std::string(kFollowsAnswers));
    report.confirmed = ConfirmationsOf(report.trials);
    return report;
  }

  const config::Config& config_;
  const SoakOptions& options_;
  const model::Catalogue& catalogue_;
  store::Campaign& campaign_;
  runner::ProgressSink& sink_;
  const std::atomic<int>& stop_;
  const std::vector<Setup> setups_;
  std::unique_ptr<runner::RunDirectories> directories_;
  SteadyClock::time_point begin_;
  KnownRates rates_;
  std::atomic<int> halt_ = 0;  // As `stop_`, for trials that run: also when the budget is spent for good.

  std::mutex mutex_;  // Everything below.
  std::condition_variable changed_;
  SoakStrategy strategy_;
  SweepLog log_;
  std::map<store::TrialKey, model::Trial> known_;
  std::set<size_t> announced_;  // Outages of the strategy, by their place.
  std::vector<std::string> notes_;
  std::vector<std::string> cut_off_;  // What systems were doing when they were halted.
  std::optional<model::Error> failed_;
  size_t surveyed_ = 0;     // Setups that somebody learnt, or learns.
  size_t unusable_ = 0;     // Of these, what did not even begin.
  runner::Attempt latest_;  // Trial.
  int surveying_ = 0;
  int working_ = 0;
  int systems_ = 0;  // The most that worked at once.
  Jobs jobs_{config::UsableProcessors().count, SystemsMax(config_.jobs, setups_)};
  size_t made_ = 0;
  bool ended_ = false;  // The strategy has nothing left.
};

// Of what may feed itself, the best finding first: its slow loops, which trigger most, then the errors.
std::vector<model::Fault> FaultsOfFindings(const model::Findings& findings) {
  std::vector<model::Fault> loops, errors;
  const auto add = [](const std::vector<model::Fault>& some, std::vector<model::Fault>& all) {
    for (const model::Fault& fault : some)
      if (std::ranges::find(all, fault) == all.end()) all.push_back(fault);
  };
  for (const model::Cluster& cluster : findings.clusters) {
    const model::Cycle& first = findings.cycles[cluster.cycles.front()];
    if (first.verdict != model::Verdict::kPlausible && first.verdict != model::Verdict::kConfirmed) continue;
    add(cluster.loops, loops);
    add(model::FaultsOf(findings, first), errors);
  }
  add(errors, loops);
  return loops;
}

}  // namespace

Result<SoakReport> RunSoaks(const config::Config& config, SoakOptions options, store::Campaign& campaign,
                            runner::ProgressSink& sink, const std::atomic<int>& stop) {
  auto setups = Chosen(config, options.soaks);
  if (!setups) return std::unexpected(setups.error());
  const auto recording = impact::Recording::Begin(config, impact::User::kSoaks, campaign, sink);
  if (!recording) return std::unexpected(recording.error());
  const auto catalogue = runner::JoinCampaign(config, options.seed, campaign, sink);
  if (!catalogue) return std::unexpected(catalogue.error());
  if (options.fresh)
    if (auto good = campaign.ForgetTrials(); !good) return std::unexpected(good.error());
  const auto analysis = Analyze(campaign, config, {});
  if (!analysis) return std::unexpected(analysis.error());
  options.sweep.first = FaultsOfFindings(analysis->findings);
  std::vector<model::SoakSetup> swept;
  for (const Setup& one : *setups) swept.push_back(one.setup);
  auto log = SweepLog::Begin(swept, options.sweep, campaign);
  if (!log) return std::unexpected(log.error());
  if (auto good = (*recording)->Watch(); !good) return std::unexpected(good.error());
  auto report =
      SoakSession(config, options, *catalogue, campaign, sink, stop, *std::move(setups), *std::move(log)).Run();
  if (const auto good = (*recording)->End(); !good && report) return std::unexpected(good.error());
  return report;
}

void AimAt(const model::Findings& findings, size_t finding, SweepOptions& sweep) {
  const model::Cluster& cluster = findings.clusters[finding];
  if (!sweep.only) sweep.only.emplace();
  for (const auto& faults : {cluster.loops, model::FaultsOf(findings, findings.cycles[cluster.cycles.front()])})
    for (const model::Fault& fault : faults) sweep.only->insert(fault.site);
  if (!cluster.confirmation) return;
  const model::Trigger& trigger = findings.confirmations[*cluster.confirmation].trigger;
  if (trigger.fault)
    sweep.only->insert(trigger.fault->site);
  else
    sweep.events.insert(trigger.event);
}

Result<model::Trial> Repeat(const config::Config& config, const model::Catalogue& catalogue,
                            const model::Confirmation& outage, const std::atomic<int>& stop) {
  auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  KnownRates rates;
  SoakExecutor executor(config, catalogue, WorldIn(config, **directories), rates, stop);
  return executor.Execute({.setup = outage.setup, .trigger = outage.trigger, .fresh = true});
}

}  // namespace csnake::campaign

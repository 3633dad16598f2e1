#include "campaign/soaks/session.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>

#include "campaign/soaks/diagnoses.h"
#include "campaign/soaks/trial_words.h"
#include "config/processors.h"
#include "config/soaks/find_soak.h"
#include "model/trials/configured.h"
#include "model/trials/held_test.h"
#include "runner/deadline.h"
#include "runner/names.h"
#include "runner/process/process.h"
#include "soak/follow/shrink.h"
#include "soak/judge/judge.h"
#include "soak/judge/measures.h"
#include "soak/run/diagnoser.h"
#include "soak/run/recorder.h"
#include "soak/run/relaying.h"
#include "soak/run/spare.h"
#include "soak/search/agenda.h"
#include "soak/search/clock_check.h"
#include "soak/sweep_log.h"
#include "soak/view.h"

namespace csnake::soak {
namespace {

constexpr int64_t kMinute = 60 * kSecond;

using model::Code;
using model::Result;
using model::SoakSetup;
using runner::Severity;
using SteadyClock = std::chrono::steady_clock;
using Lock = std::unique_lock<std::mutex>;

const config::Soak& SoakOf(const config::Config& config, const SoakSetup& setup) {
  return *config::FindSoak(config, setup);
}

std::vector<Subject> SubjectsOf(const config::Config& config, const std::vector<SoakSetup>& setups) {
  std::vector<Subject> subjects;
  subjects.reserve(setups.size());
  for (const SoakSetup& setup : setups) subjects.push_back(SubjectOf(SoakOf(config, setup), setup));
  return subjects;
}

Jobs JobsFor(const config::Config& config, const std::vector<SoakSetup>& setups, const SessionOptions& options) {
  int cpus = 1;
  for (const SoakSetup& setup : setups) cpus = std::max(cpus, SoakOf(config, setup).cpus);
  const int most = config.jobs > 0 ? std::max(1, config.jobs / cpus) : 0;
  const double cores = options.machines ? options.machines->cores : config::UsableProcessors().count;
  return Jobs(cores, options.jobs > 0 ? options.jobs : most, options.jobs > 0);
}

SweepOptions SweepOf(const config::Config& config, const SessionOptions& options) {
  SweepOptions sweep = options.sweep;
  sweep.clock = FirstClock(config);
  return sweep;
}

// One that is listed as a finding: its repeats are made, and no fault of a hook has caused it.
bool IsPermanentFailure(const Outage& outage) {
  return outage.state == State::kDamage && outage.missing.empty() && outage.trigger.IsFromOutside();
}

// What the threads share: each runs a system of its own, and takes the next task when it is done with one.
class Session {
 public:
  Session(const config::Config& config, const std::vector<SoakSetup>& setups, const SessionOptions& options,
          std::span<const model::Trial> stored, SweepLog log, Diagnoses diagnoses, Sites& sites,
          store::Campaign& campaign, runner::ProgressSink& sink, const std::atomic<int>& stop)
      : config_(config),
        setups_(setups),
        options_(options),
        sites_(sites),
        campaign_(campaign),
        sink_(sink),
        stop_(stop),
        agenda_(SubjectsOf(config, setups), stored, SweepOf(config, options), options.machines.has_value()),
        log_(std::move(log)),
        diagnoses_(std::move(diagnoses)),
        jobs_(JobsFor(config, setups, options)),
        machines_(options.machines ? options.machines->count : 1) {
    if (config.clock != "simulated") own_clocks_ = OwnClocksIn(stored);
    for (const SoakSetup& setup : setups)
      if (!model::IsHeldTest(setup)) RunAloneIfNeeded(SoakOf(config, setup));
    for (const SoakSetup& setup : setups) agenda_.Require(PlansToTryAgain(log_.SweepOf(setup)));
    for (const SoakSetup& setup : setups)
      for (const auto& [key, row] : agenda_.SearchIn(setup).table().rows())
        if (key.second.IsNothing()) healthy_.Learn(row.front()->setup, row);
    for (const model::Trial& trial : stored) newest_ns_ = std::max(newest_ns_, trial.made_ns);
  }

  Result<Report> Run(runner::RunDirectories& directories) {
    World world = RealWorld(config_, sites_, directories, halt_);
    traced_ = RealWorld(config_, sites_, directories, halt_diagnoses_, true);
    world.note = [&](const std::string& text) {
      const Lock lock(mutex_);
      SayOnce(Severity::kNote, text);
    };
    world.still_down = [&](model::Trial so_far) {
      const Lock lock(mutex_);
      so_far.made_ns = begun_ns_.at(model::PlanOf(so_far));
      stayed_down_.insert(model::PlanOf(so_far));
      agenda_.StillDown(std::move(so_far), *sites_.Now());
    };
    {
      std::vector<std::jthread> workers;
      Lock lock(mutex_);
      while (working_ > 0 || MayStart() || OwesDiagnosis()) {
        if (!options_.machines) spare_.Look(ElapsedNs());
        const int threads =
            std::max(std::min(Allowed(), working_ + Allowed() / machines_), MayAddSystem() ? working_ + 1 : 0);
        while (std::cmp_less(workers.size(), threads) && MayStart()) workers.emplace_back([&] { Work(world); });
        changed_.wait_for(lock, std::chrono::milliseconds(200));
        ended_ = ended_ || (found_ && owed_ == 0);
        if (Stopped() || ended_ || failed_ || OutOfTime(GraceNs())) halt_ = runner::kStopStarting;
        if (Stopped() || failed_ || begins_anew_ || OutOfTime(GraceNs()) ||
            (ended_ && urgent_diagnoses_ == 0 && !OwesDiagnosis()))
          halt_diagnoses_ = runner::kStopStarting;
        ShowProgress();
      }
      lock.unlock();
    }
    if (const auto good = log_.End(agenda_, std::clamp(systems_, 1, Allowed()), campaign_); !good) Fails(good.error());
    if (!cut_off_.empty() && !Stopped() && OutOfTime())
      sink_.OnMessage(Severity::kWarning, "the budget cut off " + runner::Names(cut_off_));
    if (failed_) return std::unexpected(*failed_);
    NoteIfBudgetIsShort();
    auto report = ReportOf(config_, *sites_.Now(), setups_, campaign_);
    if (!report) return report;
    report->notes.insert(report->notes.begin(), notes_.begin(), notes_.end());
    report->made = made_;
    report->skipped = skipped_;
    report->left = std::max(report->left, agenda_.LeftInAll().as_configured);
    report->left_conditional = std::max(report->left_conditional, agenda_.LeftInAll().conditional);
    report->elapsed_ns = ElapsedNs();
    report->interrupted = Stopped();
    return report;
  }

  // It has ended early, because a soak has a clock of its own and the simulated trials of that soak do not count.
  bool begins_anew() const { return begins_anew_; }

 private:
  // With one thread, each system has ended before the next starts.
  void RunAloneIfNeeded(const config::Soak& soak) {
    if (const auto why = runner::MustRunAlone(config_, soak)) RunAlone(*why);
  }

  void RunAlone(const std::string& why) {
    if (std::ranges::count(notes_, why) > 0) return;
    jobs_ = Jobs(1, 1, true);
    machines_ = 1;
    notes_.push_back(why);
    sink_.OnMessage(Severity::kNote, why);
  }

  bool Explores(const model::TrialPlan& plan) const { return soak::Explores(SoakOf(config_, plan.setup), plan); }

  // If it is cut off, the gate cannot pass without it. A trial that only explores is owed once its system has stayed down.
  bool IsOwed(const Task& task) const {
    return !task.is_survey && Probes(task.plan) && (!Explores(task.plan) || stayed_down_.contains(task.plan));
  }

  int64_t ElapsedNs() const { return std::chrono::nanoseconds(SteadyClock::now() - begin_).count(); }
  bool Stopped() const { return stop_.load() >= runner::kStopStarting; }
  bool OutOfTime(int64_t more_ns = 0) const {
    return options_.budget_ns > 0 && ElapsedNs() >= options_.budget_ns + more_ns;
  }
  int64_t LeftNs() const { return options_.budget_ns > 0 ? options_.budget_ns - ElapsedNs() : INT64_MAX; }
  int64_t GraceNs() const { return runner::GraceOf(options_.budget_ns).count(); }
  int Allowed() const { return machines_ * jobs_.AllowedAtMost(FirstClock(config_)); }
  int AllowedLike(const Task& task) const { return task.alone ? 1 : jobs_.Allowed(task.plan); }
  // Of a machine. What is left on several machines does not add up.
  double ShareOf(const Task& task) const {
    return 1 / (task.alone || options_.machines ? AllowedLike(task) : jobs_.Room(task.plan));
  }
  bool HasRoom(const Task& task) const {
    if (!task.alone && jobs_.Fits(task.plan, working_, spare_.cores())) return true;
    // A dozen starts at once tip each other over, and would spoil the trials that decide.
    const bool needs_spare = task.explores && task.plan.clock == model::Clock::kReal && options_.jobs == 0 &&
                             !options_.machines && working_ >= kFewFresh * config::UsableProcessors().count;
    return !needs_spare && taken_ - (task.explores ? 0 : on_spare_) + ShareOf(task) <= machines_ + kRounding;
  }
  bool MayAddSystem() const {
    return std::ranges::any_of(setups_,
                               [&](const SoakSetup& setup) { return jobs_.Fits({setup}, working_, spare_.cores()); });
  }
  bool MayStart() const { return !failed_ && !ended_ && !found_ && !Stopped() && !OutOfTime(); }
  bool MayDiagnose() const {
    return !options_.machines && !failed_ && !begins_anew_ && !Stopped() && !OutOfTime() && halt_diagnoses_ == 0;
  }
  // A search that ends at its first finding still diagnoses it, where that is quick.
  bool OwesDiagnosis() const { return MayDiagnose() && diagnoses_.HasAny(true); }

  // A diagnosis must not use up the budget that a confirmation, or the verdict of a gate, needs.
  bool NeedsBudget() const {
    const auto decides = [&](const Wanted& one) {
      return (options_.sweep.required_first && one.plan.is_required) || one.priority == Priority::kConfirm;
    };
    return options_.budget_ns > 0 && MayStart() && std::ranges::any_of(setups_, [&](const SoakSetup& setup) {
             return !unusable_.contains(setup) && std::ranges::any_of(agenda_.SearchIn(setup).wanted(), decides);
           });
  }

  // Returns whether there was an outage to diagnose. One that is not urgent waits until no trial is missing.
  bool DiagnoseNext(bool is_urgent, Executor& recorder, Lock& lock) {
    const bool has_room =
        working_ == 0 || (working_ < Allowed() && taken_ + kRounding < machines_ && (is_urgent || diagnosing_ == 0));
    const auto outage = MayDiagnose() && has_room ? diagnoses_.Take(is_urgent) : std::nullopt;
    if (!outage) return false;
    const bool in_parallel = Allowed() > 1 && HasRoomForSeveral(config_, *outage, options_.jobs);
    const double share = (in_parallel ? kInstancesAtOnce : 1) * ShareOf({.plan = model::PlanOf(outage->shown)});
    const std::string words = doing_ = WordsFor(*sites_.Now(), *outage);
    ++working_, ++diagnosing_, taken_ += share, urgent_diagnoses_ += is_urgent ? 1 : 0;
    lock.unlock();
    recorder.EndSystem();
    const auto keep = [&](const model::Diagnosis& diagnosis) {
      const Lock own(mutex_);
      if (auto good = diagnoses_.Store(diagnosis); !good) Fails(good.error());
    };
    const model::Diagnosis whole = Diagnose(config_, traced_, halt_diagnoses_, *outage, in_parallel, keep);
    if (whole.shape != model::Shape::kUnknown || halt_diagnoses_ == 0) keep(whole);
    lock.lock();
    sink_.OnMessage(Severity::kNote,
                    words + (whole.is_complete ? " is made" : " is not complete: " + whole.limits.back()));
    ended_ = ended_ || (options_.is_decided && options_.is_decided());
    --working_, --diagnosing_, taken_ -= share, urgent_diagnoses_ -= is_urgent ? 1 : 0;
    changed_.notify_all();
    return true;
  }

  void Work(const World& world) {
    const auto executor = options_.machines ? options_.machines->executor(sites_, healthy_, halt_)
                                            : std::make_unique<Recorder>(config_, world, healthy_, halt_);
    Executor& recorder = *executor;
    Lock lock(mutex_);
    while (MayStart() || OwesDiagnosis()) {
      if (!NeedsBudget() && DiagnoseNext(true, recorder, lock)) continue;
      if (!MayStart()) {
        changed_.wait_for(lock, std::chrono::milliseconds(100));
        continue;
      }
      const auto task =
          agenda_.Take(recorder.running(), LeftNs(), GraceNs(), [&](const Task& next) { return HasRoom(next); });
      if (!task) {
        if (agenda_.IsDone() && DiagnoseNext(false, recorder, lock)) continue;
        ended_ = ended_ || (agenda_.IsDone() && diagnosing_ == 0 && !(MayDiagnose() && diagnoses_.HasAny(false)));
        // A system that nobody looks at would go on with a gap in its counts, and take processors.
        lock.unlock();
        recorder.EndSystem();
        lock.lock();
        changed_.wait_for(lock, std::chrono::milliseconds(100));
        continue;
      }
      systems_ = std::max(systems_, ++working_);
      const int allowed = AllowedLike(*task);
      const double share = ShareOf(*task);
      taken_ += share;
      const double beyond = std::clamp(taken_ - machines_, 0.0, task->explores ? share : 0);
      on_spare_ += beyond;
      spare_.Started(ElapsedNs());
      recorder.ShareAmong(allowed);
      const model::Trigger& trigger = task->plan.trigger;
      latest_ = {.place = "soak " + task->plan.setup.name, .fault = trigger.fault, .event = trigger.event};
      doing_ = task->is_survey ? "the start of " + NameOf(task->plan.setup)
                               : WordsFor(*sites_.Now(), task->plan, setups_.size() > 1);
      const int owed = IsOwed(*task) ? 1 : 0;
      owed_ += owed;
      const auto good = task->is_survey ? Survey(task->plan, recorder, lock) : Try(*task, allowed, recorder, lock);
      if (!good) Drop(*task, good.error(), recorder);
      if (const Usage usage = recorder.TakeUsage(); !task->alone) jobs_.Add(AsMade(task->plan), usage);
      --working_;
      owed_ -= owed;
      taken_ -= share;
      on_spare_ -= beyond;
      changed_.notify_all();
    }
    lock.unlock();  // Ending its system may take seconds.
  }

  // A soak may turn out to need real time while its task is carried out.
  model::TrialPlan AsMade(model::TrialPlan plan) const {
    if (in_real_time_.contains(AsConfigured(plan.setup))) plan.clock = model::Clock::kReal;
    return plan;
  }

  Result<void> Survey(const model::TrialPlan& plan, Executor& recorder, Lock& lock) {
    const SoakSetup& setup = plan.setup;
    lock.unlock();
    const int64_t begin_ns = ElapsedNs();
    const bool has_own_clock = own_clocks_.contains(setup);
    auto survey = recorder.TakeSurvey(setup, has_own_clock ? model::Clock::kReal : plan.clock);
    const int64_t start_ns = ElapsedNs() - begin_ns;
    lock.lock();
    if (!survey) return std::unexpected(survey.error());
    for (const std::string& note : survey->notes) notes_.push_back(setup.name + ": " + note);
    SayIfReal(setup, has_own_clock ? own_clocks_.at(setup) : survey->needs_real_time);
    agenda_.Surveyed(setup, *survey, *sites_.Now(), start_ns);
    if (const auto good = log_.Started(setup, *survey, start_ns, agenda_, campaign_); !good) Fails(good.error());
    Learn(setup);
    return {};
  }

  Result<void> Try(const Task& task, int allowed, Executor& recorder, Lock& lock) {
    // Controls count only for what is older (confirm.h), and a cached campaign may come from a clock that is ahead.
    const int64_t now_ns = std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
    const int64_t made_ns = newest_ns_ = std::max(now_ns, newest_ns_ + 1);
    SayIfLong(task.plan);
    begun_ns_[task.plan] = made_ns;
    lock.unlock();
    auto record = recorder.Record(task.plan);
    if (task.alone) recorder.EndSystem();
    if (record) record->made_ns = made_ns;
    model::Trial trial = record ? Judge(*record) : model::Trial();
    lock.lock();
    begun_ns_.erase(task.plan);
    agenda_.Withdraw(task.plan, *sites_.Now());
    if (!record) return std::unexpected(record.error());
    // A load with a fixed count ends sooner at a higher rate, which says nothing about the soak as configured.
    if (record->ended_well && record->fresh && !Explores(task.plan) && model::IsAsConfigured(trial))
      return model::Fail(Code::kUnavailable, NameOf(task.plan.setup) +
                                                 " ended by itself (exit 0) before one trial was over. Let its load "
                                                 "run without an end, or name its `servers`: then CSnake starts the "
                                                 "load again");
    if (!Explores(task.plan) && SayIfReal(task.plan.setup, record->needs_real_time))
      agenda_.KeepRealTime(task.plan.setup, *sites_.Now());
    if (std::string how = HowClocksDiffer(trial, agenda_.SearchIn(task.plan.setup).table());
        !how.empty() && config_.clock != "simulated") {
      record->needs_real_time = record->own_clocks.difference = std::move(how);
      trial = Judge(*record);
      ended_ = begins_anew_ = true;
    }
    if (!record->shared.empty()) RunAlone("one system runs at a time from now on: " + record->shared);
    if (trial.is_void && Measures(*record).IsStarved({record->trigger_begin, record->looks.size()}))
      jobs_.Starved(record->plan, allowed, static_cast<int>(std::lround(taken_ * allowed)));
    if (trial.is_void && IsRepeated(task, trial)) return {};
    if (auto good = campaign_.WriteTrial(trial, &*record); !good) {
      Fails(good.error());
      return good;
    }
    ++(trial.outcome == model::Outcome::kNotMade ? skipped_ : made_);
    sink_.OnTrial(WordsFor(*sites_.Now(), task.plan, setups_.size() > 1) + ": " + ResultInWords(trial));
    system_ns_ += trial.clock == model::Clock::kSimulated ? trial.simulated_ns : trial.real_ns;
    real_ns_ += trial.real_ns;
    log_.Reached(*record);
    agenda_.Made(std::move(trial), *sites_.Now());
    Learn(task.plan.setup);
    return JudgeExcusedAgain(task.plan.setup);
  }

  // A trial may have been judged before the controls that explain it. Its record then gets their dips and failures, and
  // so tells the times of the recovery. A record that ends too soon for that keeps its outcome, and only view.h excuses it.
  Result<void> JudgeExcusedAgain(const SoakSetup& setup) {
    const Table& table = agenda_.SearchIn(setup).table();
    const Background& background = table.Ordinary(setup.condition);
    for (const auto& [key, row] : table.rows())
      for (const model::Trial* trial : key.first == setup.condition && !key.second.IsNothing() ? row : Trials()) {
        if (agenda_.IsUnderWay(*trial) || Review(*trial, background) == trial->outcome) continue;
        auto again = WithNewBackground(Reviewed(*trial, background));
        if (!again) {
          Fails(again.error());
          return std::unexpected(again.error());
        }
        agenda_.Replace(*trial, *std::move(again), *sites_.Now());
      }
    return {};
  }

  Result<model::Trial> WithNewBackground(const model::Trial& reviewed) {
    auto stored = campaign_.ReadTrialRecord(reviewed);
    if (!stored) return std::unexpected(stored.error());
    std::optional<model::TrialRecord>& record = *stored;
    if (!record) return reviewed;
    healthy_.Fill(*record);
    model::Trial again = Judge(*record);
    if (again.outcome != reviewed.outcome) return reviewed;
    return campaign_.WriteTrial(again, &*record).transform([&] { return again; });
  }

  void SayOnce(Severity severity, const std::string& text) {
    if (warned_.insert(text).second) sink_.OnMessage(severity, text);
  }

  bool SayIfReal(const SoakSetup& setup, const std::string& why) {
    if (why.empty() || !in_real_time_.insert(AsConfigured(setup)).second) return false;
    notes_.push_back(NameOf(setup) + " runs in real time: " + why);
    sink_.OnMessage(Severity::kNote, notes_.back());
    return true;
  }

  void NoteIfBudgetIsShort() {
    if (const int64_t needed_ns = agenda_.BudgetToConfirmNs(); options_.budget_ns > 0 && needed_ns > options_.budget_ns)
      notes_.push_back(fmt::format(
          "the confirmation of an outage in real time waits for a larger budget: run `csnake soak --budget {}m`",
          (needed_ns / kMinute) + 1));
  }

  void SayIfLong(const model::TrialPlan& plan) {
    const int64_t length_ns = std::max(plan.trigger.length_ns, plan.setup.condition.recovery_ns);
    const bool begins = plan.role == model::TrialRole::kSweep || model::Repeats(plan.role);
    if (!begins || !IsLongInRealTime(plan)) return;
    const std::string told = fmt::format(
        "{}: the trial \"{}\" runs in real time, and lasts {} s to outlast the system's timeouts; it takes about {} "
        "min "
        "if the system stays down",
        plan.setup.name, WordsFor(*sites_.Now(), plan, false), length_ns / kSecond,
        ExpectedNs(plan, AllowanceOf(SoakOf(config_, plan.setup))) / kMinute + 1);
    SayOnce(Severity::kNote, told);
  }

  // Puts a void trial back, unless it has been void too often.
  bool IsRepeated(const Task& task, const model::Trial& trial) {
    SayOnce(Severity::kWarning, task.plan.setup.name + ": trials were invalid and made again: " + trial.note);
    if (++voids_[task.plan] >= kAttempts) return false;
    agenda_.Dropped(task);
    return true;
  }

  // Real time takes a minute or more to reproduce what simulated time has shown in seconds, so the user hears of it first.
  void Announce(const Outage& outage) {
    const SoakSetup& setup = outage.first().setup;
    const auto after = [&] { return " after " + WordsFor(*sites_.Now(), {setup, outage.trigger}, false); };
    if (outage.state == State::kUnconfirmed && outage.series.awaits_real_time)
      SayOnce(Severity::kNote, NameOf(setup) + " stays down" + after() + " in simulated time; real time checks that");
    if (IsPermanentFailure(outage))
      SayOnce(Severity::kNote, NameOf(setup) + " has a permanent failure" + after() + "; `csnake cycles` lists it");
  }

  // Outages are announced when their ablations are made.
  void Learn(const SoakSetup& setup) {
    const SoakSearch& search = agenda_.SearchIn(setup);
    healthy_.Learn(setup, search.table().Controls(setup.condition));
    diagnoses_.Update(search.table(), search.outages());
    int whole = 0;
    for (const Distinct& one : search.outages()) {
      const Outage& outage = *one.outage;
      const bool as_configured = outage.condition.IsNone();
      if (as_configured && !outage.missing.empty()) SayIfLong(outage.missing.front());  // The budget may not allow it.
      if (as_configured && !model::IsHeldTest(setup)) {
        Announce(outage);
        ended_ = ended_ || (options_.until_found && IsPermanentFailure(outage));
      }
      if (outage.state != State::kConfirmed || !outage.search.missing.empty()) continue;
      whole += outage.condition == setup.condition ? 1 : 0;
      ended_ = ended_ || (as_configured && (options_.until_confirmed || options_.until_found));
      if (ended_ || !options_.until_found) continue;
      const auto level = ShrinkStress(search.table(), outage.scenario()).vulnerability.value_or(model::Vulnerability());
      const Sized size = search.SizeOf(outage);
      // A finding in a held test needs a line, but no search for the level: its headroom has given the tipping point.
      found_ = found_ || (model::IsHeldTest(setup)
                              ? !outage.search.prevented_by.empty()
                              : !level.rough && !level.IsNearCapacity() && !size.next && !size.check.needs_rare_device);
    }
    if (whole <= std::exchange(announced_[setup], whole)) return;
    ended_ = ended_ || (options_.is_decided && options_.is_decided());
    if (model::IsHeldTest(setup)) return;
    sink_.OnMessage(Severity::kNote, "an outage of soak " + setup.name + " is confirmed" +
                                         (setup.condition.IsNone() ? "" : " under a stress setting") +
                                         "; `csnake cycles` lists it");
  }

  void Drop(const Task& task, const model::Error& error, const Executor& recorder) {
    const SoakSetup setup = AsConfigured(task.plan.setup);
    agenda_.Dropped(task);
    if (error.code == Code::kInterrupted) cut_off_.push_back(recorder.unfinished());
    if (error.code == Code::kInterrupted && IsOwed(task)) log_.CutOff(task.plan);
    if (error.code != Code::kInterrupted && recorder.IsBroken()) Fails(error);
    if (error.code == Code::kInterrupted || failed_ || !unusable_.insert(setup).second) return;
    log_.Failed(setup, error.message);
    agenda_.LeaveOut(setup);
    if (error.code == Code::kUnavailable && unusable_.size() < setups_.size())
      notes_.push_back((task.is_survey ? "no trials here: " : "no further trials here: ") + error.message);
    else
      Fails(error);
    if (failed_ && systems_ > 1 && error.code == Code::kUnavailable)
      failed_->message +=
          "\nSeveral systems ran at once. If they share a port or a file, give --jobs 1, or run.jobs: 1 in csnake.yml";
  }

  void Fails(const model::Error& error) {
    if (!failed_) failed_ = error;
  }

  void ShowProgress() {
    const Agenda::Left left = agenda_.LeftInAll();
    runner::Progress progress{.phase = runner::Phase::kSoak,
                              .done = made_,
                              .total = made_ + left.as_configured + left.conditional,
                              .running = static_cast<size_t>(working_),
                              .latest = latest_};
    progress.elapsed_ns = ElapsedNs();
    progress.runs_per_second =
        static_cast<double>(made_) / std::max(1.0, static_cast<double>(progress.elapsed_ns) / kSecond);
    progress.skipped = skipped_;
    progress.speed = real_ns_ > 0 ? static_cast<double>(system_ns_) / static_cast<double>(real_ns_) : 0;
    progress.has_budget = options_.budget_ns > 0;
    progress.doing = doing_;
    // Each trial may plan further ones, so only a budget bounds the time.
    if (progress.has_budget)
      progress.remaining_ns = std::max<int64_t>(0, options_.budget_ns - progress.elapsed_ns);
    else if (made_ > 0)
      progress.remaining_ns =
          progress.elapsed_ns / static_cast<int64_t>(made_ + skipped_) * static_cast<int64_t>(progress.total - made_);
    sink_.OnProgress(progress);
  }

  const config::Config& config_;
  const std::vector<SoakSetup>& setups_;
  const SessionOptions& options_;
  Sites& sites_;
  store::Campaign& campaign_;
  runner::ProgressSink& sink_;
  const std::atomic<int>& stop_;
  const SteadyClock::time_point begin_ = SteadyClock::now();
  Healthy healthy_;
  std::atomic<int> halt_ = 0;            // As `stop_`, for trials that run: also when the budget is spent for good.
  std::atomic<int> halt_diagnoses_ = 0;  // The same for diagnoses.
  World traced_;

  std::mutex mutex_;  // Everything below.
  std::condition_variable changed_;
  Agenda agenda_;
  SweepLog log_;
  Diagnoses diagnoses_;
  Jobs jobs_;  // Of one machine.
  Spare spare_{config::UsableProcessors().count};
  int machines_;
  std::map<model::TrialPlan, int64_t> begun_ns_;  // Of the trials under way: their `made_ns`.
  std::set<model::TrialPlan> stayed_down_;        // While they were under way.
  std::map<model::TrialPlan, int> voids_;
  std::map<SoakSetup, int> announced_;
  std::set<SoakSetup> unusable_;
  std::set<SoakSetup> in_real_time_;             // Although simulated time was tried.
  std::map<SoakSetup, std::string> own_clocks_;  // As OwnClocksIn() the stored trials. It never changes.
  std::set<std::string> warned_;
  std::vector<std::string> notes_;
  std::vector<std::string> cut_off_;  // What systems were doing when they were halted.
  std::optional<model::Error> failed_;
  runner::Attempt latest_;
  int64_t newest_ns_ = 0;  // Of all trials.
  int working_ = 0;
  int diagnosing_ = 0, urgent_diagnoses_ = 0;  // Of those that work.
  double taken_ = 0;                           // Machines, by these.
  double on_spare_ = 0;  // Of that: by exploring trials on spare cores. Other trials do not wait for them.
  int systems_ = 0;      // The most that worked at once.
  size_t made_ = 0;
  size_t skipped_ = 0;
  int64_t system_ns_ = 0;  // Of their triggers and watches, on the systems' clocks
  int64_t real_ns_ = 0;    // and on the machine's.
  std::string doing_;
  bool ended_ = false;  // Nothing is left to do.
  bool begins_anew_ = false;
  // A conditional finding ends the search. It decides no gate, so the trials that a gate would miss may finish.
  bool found_ = false;
  int owed_ = 0;  // So many of them are under way.
};

}  // namespace

Result<Report> RunSession(const config::Config& config, const std::vector<SoakSetup>& setups,
                          const SessionOptions& options, Sites& sites, store::Campaign& campaign,
                          runner::ProgressSink& sink, const std::atomic<int>& stop) {
  auto log = SweepLog::Begin(setups, options.sweep, campaign);
  if (!log) return std::unexpected(log.error());
  const auto stored = ValidTrials(config, campaign);
  if (!stored) return std::unexpected(stored.error());
  auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  auto diagnoses = Diagnoses::Read(campaign, *stored);
  if (!diagnoses) return std::unexpected(diagnoses.error());
  Session session(config, setups, options, *stored, *std::move(log), *std::move(diagnoses), sites, campaign, sink,
                  stop);
  auto first = session.Run(**directories);
  if (!first || first->interrupted || !session.begins_anew()) return first;
  SessionOptions rest = options;
  if (rest.budget_ns > 0) rest.budget_ns = std::max<int64_t>(1, rest.budget_ns - first->elapsed_ns);
  auto all = RunSession(config, setups, rest, sites, campaign, sink, stop);
  if (!all) return all;
  all->made += first->made;
  all->skipped += first->skipped;
  all->elapsed_ns += first->elapsed_ns;
  return all;
}

}  // namespace csnake::soak

#include "runner/tests/session.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "config/processors.h"
#include "runner/names.h"
#include "runner/process/process.h"
#include "runner/recording.h"
#include "store/spool/losses.h"

namespace csnake::runner {
namespace {

using std::chrono::duration;
using std::chrono::duration_cast;
using std::chrono::nanoseconds;
using std::chrono::steady_clock;

// One runs while the other is being started or read. A run without a fault has a core to itself, because the budget cuts it
// off by its real time.
int SimulatedEachCore(Phase phase) { return phase == Phase::kProfile ? 1 : 2; }

// In real time, experiments mostly wait for what their fault delays.
int RunsEachCore(Phase phase) { return phase == Phase::kProfile ? 2 : 8; }

}  // namespace

void Tracker::Begin(size_t stored, size_t total, size_t later) {
  stored_ += stored;
  total_ += total;
  later_ = later;
  begin_ = steady_clock::now();
}

steady_clock::duration Tracker::End() {
  const auto earlier = std::exchange(before_, Elapsed());
  return before_ - earlier;
}

void Tracker::Report(size_t running, steady_clock::time_point deadline) const {
  Progress progress{
      .phase = phase_, .done = stored_ + made_, .total = total_ + later_, .running = running, .latest = latest_};
  const auto elapsed = Elapsed();
  progress.elapsed_ns = duration_cast<nanoseconds>(elapsed).count();
  if (made_ > 0) {
    progress.runs_per_second = static_cast<double>(made_) / duration<double>(elapsed).count();
    progress.remaining_ns =
        static_cast<int64_t>(static_cast<double>(progress.total - progress.done) / progress.runs_per_second * 1e9);
  }
  if (deadline != steady_clock::time_point::max() && progress.remaining_ns > 0)
    progress.remaining_ns = std::clamp<int64_t>(duration_cast<nanoseconds>(deadline - steady_clock::now()).count(), 1,
                                                progress.remaining_ns);
  sink_.OnProgress(progress);
}

int JobsOf(const config::Config& config, const RunOptions& options, Phase phase) {
  if (options.jobs > 0) return options.jobs;
  if (config.jobs > 0) return config.jobs;
  const int each = RunsEachCore(phase);
  if (options.machines) return each * options.machines->cores;
  return static_cast<int>(std::ceil(each * config::UsableProcessors().count));
}

int64_t TimeoutOf(const config::Config& config, const WorkloadProfile& profile, const model::Dose& dose) {
  const double limit = config.timeout_factor * static_cast<double>(profile.duration_ns);
  const double bounded =
      std::clamp(limit, static_cast<double>(config.timeout_min_ns), static_cast<double>(config.timeout_max_ns));
  return static_cast<int64_t>(bounded) + dose.total_ns;
}

int64_t RealTimeoutOf(const config::Config& config, const WorkloadProfile& profile, const model::Dose& dose) {
  constexpr int64_t kLeastNs = 20'000'000'000;
  constexpr double kBusyMachine = 2;
  // Without a real duration there is no pace.
  if (profile.clock != model::Clock::kSimulated || profile.real_ns == 0) return kNoTimeout;
  const double real_ns = kBusyMachine * profile.Pace() * static_cast<double>(TimeoutOf(config, profile, dose));
  return std::max(kLeastNs, static_cast<int64_t>(real_ns));
}

Session::Session(const config::Config& config, const RunOptions& options, store::Campaign& campaign, ProgressSink& sink,
                 const std::atomic<int>& stop, std::unique_ptr<RunDirectories> directories)
    : config_(config),
      options_(options),
      campaign_(campaign),
      sink_(sink),
      stop_(stop),
      directories_(std::move(directories)) {}

void Session::EndAt(Deadline deadline) {
  deadline_ = deadline;
  summary_.out_of_time = false;
}

model::Result<Session> Session::Begin(const config::Config& config, const RunOptions& options,
                                      store::Campaign& campaign, ProgressSink& sink, const std::atomic<int>& stop) {
  auto directories = RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  return Session(config, options, campaign, sink, stop, *std::move(directories));
}

model::Result<void> Session::Run(std::vector<Series>& series, Phase phase,
                                 model::Result<Verdict> (Session::*judge)(Series&, RunOutcome)) {
  size_t total = stored_in_phase_;
  for (const Series& one : series) total += one.repeats.size();
  tracker_ = &trackers_.try_emplace(phase, phase, sink_).first->second;
  tracker_->Begin(stored_in_phase_, total, later_);
  summary_.stored_before += stored_in_phase_;
  std::set<std::string> cut;
  std::set<std::string> without_folder;
  const Batch batch{
      .jobs = JobsOf(config_, options_, phase),
      .root = config_.root,
      .directories = *directories_,
      .stop = stop_,
      .deadline = deadline_,
      .judge = [&](Series& one, RunOutcome outcome) { return (this->*judge)(one, std::move(outcome)); },
      .started =
          [&](const RunRequest& run) { tracker_->Start({.place = run.target->workload.name, .fault = run.fault}); },
      .tick = [&](size_t running) { tracker_->Report(running, deadline_.start_by); },
      .cut_off = [&](const RunRequest& run) { cut.insert(run.target->workload.name); },
      .excused =
          [&](const RunRequest& run) {
            const bool lost = LostItsFolder(run.target->workload);
            if (lost && phase != Phase::kProfile) without_folder.insert(run.target->workload.name);
            return lost;
          },
      .machines = options_.machines,
      .jobs_of_simulated = options_.jobs > 0 || config_.jobs > 0 ? 1 : RunsEachCore(phase) / SimulatedEachCore(phase),
      .jobs_when_idle = options_.machines ? 0 : JobsOf(config_, options_, Phase::kInjection),
      .completes_series = phase == Phase::kProfile};
  const size_t before = summary_.profile_runs + summary_.injection_runs;
  const auto complete = RunAll(series, batch);
  const auto spent = tracker_->End();
  if (!complete) return std::unexpected(complete.error());
  if (!cut.empty()) Warn("the budget cut off runs of " + Names({cut.begin(), cut.end()}) + "; they are not stored");
  if (phase == Phase::kProfile) cut_off_.merge(cut);
  if (!without_folder.empty())
    if (auto good = LeaveOut(without_folder); !good) return good;
  if (summary_.profile_runs + summary_.injection_runs > before)
    if (auto good = NoteTime(spent); !good) return good;
  if (*complete) return {};
  if (stop_.load() >= kStopStarting)
    summary_.interrupted = true;
  else
    summary_.out_of_time = true;
  return {};
}

void Session::Warn(const std::string& text) {
  if (told_.insert(text).second) sink_.OnMessage(Severity::kWarning, text);
}

model::Result<void> Session::Store(const RunOutcome& outcome) {
  if (auto good = campaign_.WriteRun(outcome.run, outcome.output); !good) return good;
  for (const auto& [name, count] : outcome.run.losses) summary_.losses[name] += count;
  if (!outcome.lost_program.empty() && lost_programs_.insert(outcome.lost_program).second)
    sink_.OnMessage(Severity::kWarning,
                    outcome.lost_program + " has sites, but does not follow " + outcome.run.workload +
                        ", which starts it: nothing is recorded or injected there. Does it run as another user, or "
                        "in a container? CSNAKE_SPOOL and its folder have to reach it");
  if (outcome.run.processes == 0 && outcome.run.losses.contains(std::string(store::kNotRecorded)))
    Warn(outcome.run.workload + ": " + std::string(store::FindLoss(store::kNotRecorded)->sentence));
  tracker_->Add();
  sink_.OnRun(outcome.run);
  return {};
}

model::Result<void> Session::NoteTime(steady_clock::duration spent) {
  auto meta = campaign_.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (!*meta) return {};
  (*meta)->wall_ms += duration_cast<std::chrono::milliseconds>(spent).count();
  return campaign_.WriteMeta(**meta);
}

model::Result<const WorkloadProfile*> Session::ProfileOf(const std::string& workload) {
  const auto found = profiles_.find(workload);
  if (found != profiles_.end()) return &found->second;
  const auto sum = sums_.extract(workload);
  auto profile = sum ? sum.mapped().Profile() : SummariseProfile(campaign_, catalogue_, workload);
  if (!profile) return std::unexpected(profile.error());
  return &profiles_.emplace(workload, *std::move(profile)).first->second;
}

model::Result<const Target*> Session::TargetNamed(const std::string& workload) {
  if (targets_.empty()) {
    const auto workloads = campaign_.ReadWorkloads();
    if (!workloads) return std::unexpected(workloads.error());
    for (const store::Workload& known : *workloads) {
      auto target = TargetOf(known);
      if (target) targets_.emplace(known.name, *std::move(target));
    }
  }
  const auto found = targets_.find(workload);
  if (found != targets_.end()) return &found->second;
  return model::Fail(model::Code::kNotFound, "the campaign has no profile of " + workload + "; run `csnake profile`");
}

model::Result<RunRequest> Session::RequestFor(const std::string& workload, const model::Dose& dose) {
  const auto target = TargetNamed(workload);
  if (!target) return std::unexpected(target.error());
  const auto profile = ProfileOf(workload);
  if (!profile) return std::unexpected(profile.error());
  return RunRequest{.target = *target,
                    .dose = dose,
                    .body = (*profile)->body,
                    .timeout_ns = TimeoutOf(config_, **profile, dose),
                    .old_wrappers = (*profile)->old_wrappers,
                    .records = true,
                    .clock = (*profile)->clock,
                    .real_timeout_ns = RealTimeoutOf(config_, **profile, dose)};
}

model::Result<bool> Session::IsDull(const model::Experiment& experiment, const model::Run& first) {
  if (first.processes == 0) return false;
  const auto profile = ProfileOf(experiment.workload);
  if (!profile) return std::unexpected(profile.error());
  if (first.injection.fired == 0)
    summary_.unfired.insert(experiment);
  else if (!(*profile)->extent.IsExceededBy(first))
    summary_.quiet.insert(experiment);
  else
    return false;
  return true;
}

model::Result<Series> Session::InjectionSeries(const Wanted& wanted, int begin) {
  const model::Experiment& experiment = wanted.experiment;
  auto request = RequestFor(experiment.workload, experiment.dose);
  if (!request) return std::unexpected(request.error());
  Series series{.request = *std::move(request)};
  series.request.fault = experiment.fault;
  series.judged = wanted.always || begin > 0;
  if (!wanted.always && WasDull(experiment)) return series;
  bool doubt = false;  // Older versions stored runs that recorded nothing, and then seldom only the first.
  for (int repeat = begin; repeat < wanted.runs; ++repeat) {
    const auto has = campaign_.HasRun(store::KeyOf(experiment, repeat));
    if (!has) return std::unexpected(has.error());
    model::Result<std::optional<model::Run>> run;
    if (*has && (repeat == 0 || doubt)) run = campaign_.ReadRun(store::KeyOf(experiment, repeat));
    if (!run) return std::unexpected(run.error());
    const bool empty = *run && RecordedNothing(**run);
    doubt = doubt || empty;
    if (!*has || empty) {
      series.repeats.push_back(repeat);
      continue;
    }
    ++stored_in_phase_;
    if (repeat != 0 || wanted.always) continue;
    const auto dull = IsDull(experiment, **run);
    if (!dull) return std::unexpected(dull.error());
    if (*dull) return series;  // Nothing to repeat.
    series.judged = true;
  }
  return series;
}

model::Result<Verdict> Session::JudgeInjection(Series& series, RunOutcome outcome) {
  if (!outcome.misbehaviour.empty())
    Warn("an experiment with " + outcome.run.workload + " counts as a failed run: " + outcome.misbehaviour);
  else if (RecordedNothing(outcome.run))
    return Verdict::kEmpty;
  for (const auto& [key, seen] : outcome.run.observations)
    if (!catalogue_.Find(key.site)) ++outcome.run.losses[std::string(store::kSpoolDamaged)];
  if (auto good = Store(outcome); !good) return std::unexpected(good.error());
  // An injected failure of bind() says the same.
  if (!outcome.run.fault || outcome.run.fault->kind != model::Kind::kLibraryError)
    WarnOfCollision(series.request.target->workload, outcome);
  ++(outcome.run.fault ? summary_.injection_runs : summary_.profile_runs);
  if (outcome.run.fault && outcome.run.ending == model::Ending::kCrashed) ++summary_.crashed_runs;
  if (!outcome.run.fault || outcome.run.repeat != 0 || series.judged) return Verdict::kContinue;
  const auto dull = IsDull(model::ExperimentOf(outcome.run), outcome.run);
  if (!dull) return std::unexpected(dull.error());
  if (!*dull) return Verdict::kContinue;
  tracker_->Shrink(series.repeats.size() - 1);
  return Verdict::kEndSeries;
}

model::Result<void> Session::AddControls(std::vector<Series>& series) {
  constexpr int kExperimentsEach = 10;
  constexpr int kMost = 5;
  if (series.empty()) return {};
  std::vector<Series> controls;
  for (int i = 0; i < kMost; ++i) {
    for (const auto& [name, count] : experiments_of_) {
      const int repeat = model::kFirstControl + i;
      if (count < kExperimentsEach * (i + 1)) continue;
      const auto has = campaign_.HasRun({.workload = name, .repeat = repeat});
      if (!has) return std::unexpected(has.error());
      if (*has) continue;
      auto request = RequestFor(name, {});
      if (!request) return std::unexpected(request.error());
      controls.push_back({.request = *std::move(request), .repeats = {repeat}});
    }
  }
  std::vector<Series> mixed;
  const size_t all = series.size() + controls.size();
  for (size_t control = 0, i = 0; i < all; ++i) {
    const bool due = control < controls.size() && (i + 1) * controls.size() >= (control + 1) * all;
    mixed.push_back(std::move(due ? controls[control++] : series[i - control]));
  }
  series = std::move(mixed);
  return {};
}

model::Result<bool> Session::Execute(std::span<const Wanted> wanted, Phase phase, size_t later) {
  const auto meta = campaign_.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (*meta)
    if (auto good = CheckBelongs(**meta, config_.root); !good) return std::unexpected(good.error());
  auto catalogue = campaign_.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  catalogue_ = *std::move(catalogue);
  stored_in_phase_ = 0;
  later_ = later;
  std::vector<Series> all;
  for (const Wanted& one : wanted) {
    int& seen_to = seen_to_[one.experiment];
    if (seen_to == 0) ++experiments_of_[one.experiment.workload];
    auto series = InjectionSeries(one, WasDull(one.experiment) ? 1 : seen_to);
    seen_to = std::max(seen_to, one.runs);
    if (!series) return std::unexpected(series.error());
    if (!series->repeats.empty()) all.push_back(*std::move(series));
  }
  if (phase == Phase::kInjection)
    if (auto good = AddControls(all); !good) return std::unexpected(good.error());
  if (auto good = Run(all, phase, &Session::JudgeInjection); !good) return std::unexpected(good.error());
  return !ended();
}

}  // namespace csnake::runner

#include "runner/tests/batch.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "config/processors.h"
#include "runner/process/pressure.h"
#include "runner/process/process.h"
#include "runner/recording.h"

namespace csnake::runner {
namespace {

using model::Result;

// A run that waited for a machine has begun too late for its shortened time limit to end it in time.
constexpr auto kLate = std::chrono::seconds(10);
constexpr int kAttempts = 3;  // Of a run that records nothing.

struct Job {
  size_t series;
  RunRequest request;
  int attempt = 1;
  bool shortened = false;  // Its time limit is that of the budget, not its own.
};

bool IsSimulated(const RunRequest& request) { return request.clock == model::Clock::kSimulated; }

// How many jobs run beside the usual ones. Each look that finds the processors half idle adds one for each of them.
class Overlap {
 public:
  explicit Overlap(int most) : most_(most) {}

  int Jobs() {
    constexpr auto kLook = std::chrono::milliseconds(180);
    const auto now = std::chrono::steady_clock::now();
    if (most_ <= 0 || now - looked_ < kLook) return jobs_;
    const int64_t busy_ns = meter_.Look({}).busy_ns;
    const auto passed_ns = static_cast<double>(std::chrono::nanoseconds(now - std::exchange(looked_, now)).count());
    const bool idle = static_cast<double>(busy_ns - std::exchange(busy_ns_, busy_ns)) < passed_ns * processors_ / 2;
    return jobs_ = std::clamp(jobs_ + static_cast<int>(std::ceil(processors_)) * (idle ? 1 : -1), 0, most_);
  }

 private:
  const int most_;
  const double processors_ = config::UsableProcessors().count;
  PressureMeter meter_;
  int64_t busy_ns_ = meter_.Look({}).busy_ns;
  std::chrono::steady_clock::time_point looked_ = std::chrono::steady_clock::now();
  int jobs_ = 0;
};

class Scheduler {
 public:
  Scheduler(std::vector<Series>& series, const Batch& batch)
      : series_(series),
        state_(series.size()),
        batch_(batch),
        jobs_(batch.machines ? batch.machines->count * batch.jobs : batch.jobs),
        executor_(batch.machines
                      ? batch.machines->executor(batch.jobs)
                      : LocalExecutor(std::max(batch.jobs, batch.jobs_when_idle), batch.root, batch.directories)) {
    for (size_t i = 0; i < series.size(); ++i) {
      state_[i].judged = series[i].judged;
      Offer(i);
    }
  }

  Result<bool> Run() {
    while (true) {
      while (StartNext()) {
      }
      if (!MayStart()) executor_->StopStarting();
      if (failed_ || batch_.stop.load() >= kStopNow || IsLate()) executor_->KillAll();
      batch_.tick(running_.size());
      if (running_.empty()) break;
      if (auto done = executor_->Take()) Finish(*std::move(done));
    }
    if (failed_) return std::unexpected(*failed_);
    return ready_.empty() && !dropped_;
  }

 private:
  struct State {
    size_t started = 0;  // Of repeats.
    bool judged = false;
    bool ended = false;  // It starts no further repeat.
  };

  int WeightOf(const RunRequest& request) const {
    return std::max(request.target->cpus, IsSimulated(request) || request.tries_both ? batch_.jobs_of_simulated : 1);
  }

  bool MayStart() const {
    return !failed_ && batch_.stop.load() < kStopStarting &&
           std::chrono::steady_clock::now() < batch_.deadline.start_by;
  }

  bool IsLate() const { return batch_.machines && std::chrono::steady_clock::now() - kLate > batch_.deadline.end_by; }

  std::pair<size_t, size_t> TurnOf(size_t index) const {
    return {batch_.completes_series ? 0 : state_[index].started, index};
  }

  // Queues the next repeat of a series, if it may start.
  void Offer(size_t index) {
    const State& state = state_[index];
    if (!state.ended && state.started < series_[index].repeats.size() && (state.started == 0 || state.judged))
      ready_.insert(TurnOf(index));
  }

  void End(size_t index) {
    ready_.erase(TurnOf(index));
    state_[index].ended = true;
  }

  // False when nothing can start now.
  bool StartNext() {
    if (ready_.empty() || !MayStart()) return false;
    const size_t index = ready_.begin()->second;
    if (busy_ > 0 && busy_ + WeightOf(series_[index].request) > jobs_ + overlap_.Jobs())
      return false;  // It keeps its turn.
    ready_.erase(ready_.begin());
    Start(index, series_[index].repeats[state_[index].started++], 1);
    Offer(index);
    return true;
  }

  void Start(size_t index, int repeat, int attempt) {
    Job job{index, series_[index].request, attempt};
    job.request.repeat = repeat;
    const int64_t limit_ns = std::min(series_[index].patience_ns, LeftNs(batch_.deadline.end_by));
    RunRequest& request = job.request;
    job.shortened = limit_ns < (IsSimulated(request) ? request.real_timeout_ns : request.timeout_ns);
    if (job.shortened)
      (IsSimulated(request) || request.tries_both ? request.real_timeout_ns : request.timeout_ns) = limit_ns;
    busy_ += WeightOf(job.request);
    batch_.started(job.request);
    executor_->Add(++started_, job.request);
    running_.emplace(started_, std::move(job));
  }

  void Finish(Executor::Done done) {
    const Job job = running_.extract(done.id).mapped();
    busy_ -= WeightOf(job.request);
    if (failed_) return;
    if (!done.outcome) return Fails(job, done.outcome.error());
    if (job.shortened && done.outcome->run.ending == model::Ending::kTimedOut && done.outcome->misbehaviour.empty() &&
        (!IsSimulated(job.request) || done.outcome->wall_ns >= job.request.real_timeout_ns))
      return CutOff(job);
    Judge(job, *std::move(done.outcome));
  }

  void CutOff(const Job& job) {
    dropped_ = true;
    End(job.series);
    batch_.cut_off(job.request);
  }

  void Fails(const Job& job, const model::Error& error) {
    if (error.code == model::Code::kInterrupted && IsLate())
      CutOff(job);
    else if (error.code == model::Code::kInterrupted)
      dropped_ = true;
    else if (batch_.excused(job.request))
      End(job.series);
    else
      failed_ = error;
  }

  void Retry(const Job& job, const model::Run& run) {
    if (job.attempt == kAttempts)
      failed_ = NothingRecorded(run);
    else if (MayStart())
      Start(job.series, job.request.repeat, job.attempt + 1);
    else
      dropped_ = true;
  }

  void Judge(const Job& job, RunOutcome outcome) {
    const size_t index = job.series;
    model::Run lost;  // All that Retry() needs. A copy of the whole run would cost as much as reading it.
    lost.workload = outcome.run.workload;
    lost.losses = outcome.run.losses;
    const auto verdict = batch_.judge(series_[index], std::move(outcome));
    if (!verdict) {
      failed_ = verdict.error();
      return;
    }
    if (*verdict == Verdict::kEmpty) return Retry(job, lost);
    if (*verdict == Verdict::kAgain)
      --state_[index].started;  // Only ever the first: later ones wait for its verdict.
    else
      state_[index].judged = true;
    if (*verdict == Verdict::kEndSeries) End(index);
    Offer(index);
  }

  std::vector<Series>& series_;
  std::vector<State> state_;
  const Batch& batch_;
  const int jobs_;  // Of all machines.
  Overlap overlap_{batch_.jobs_when_idle - batch_.jobs};
  std::set<std::pair<size_t, size_t>> ready_;  // Round and series of the repeats that may start, in their order.
  std::map<uint64_t, Job> running_;
  uint64_t started_ = 0;
  int busy_ = 0;
  bool dropped_ = false;  // A run began and was not judged.
  std::optional<model::Error> failed_;
  std::unique_ptr<Executor> executor_;
};

}  // namespace

Result<bool> RunAll(std::vector<Series>& series, const Batch& batch) { return Scheduler(series, batch).Run(); }

}  // namespace csnake::runner

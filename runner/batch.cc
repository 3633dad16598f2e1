#include "runner/batch.h"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <set>
#include <thread>
#include <utility>

#include "runner/process.h"
#include "runner/recording.h"

namespace csnake::runner {
namespace {

using model::Result;

constexpr auto kTick = std::chrono::milliseconds(200);
constexpr int kAttempts = 3;  // Of a run that records nothing.

struct Job {
  size_t series;
  RunRequest request;
  int attempt = 1;
  bool shortened = false;  // Its time limit is that of the budget, not its own.
};

struct Done {
  Job job;
  Result<RunOutcome> outcome;
};

// Threads that execute jobs.
class Workers {
 public:
  Workers(int count, const Batch& batch) : batch_(batch) {
    for (int i = 0; i < count; ++i) threads_.emplace_back([this] { Work(); });
  }
  ~Workers() {
    {
      const std::lock_guard lock(mutex_);
      closed_ = true;
    }
    jobs_changed_.notify_all();
  }

  void KillAll() { stop_ = kStopNow; }

  void Add(Job job) {
    {
      const std::lock_guard lock(mutex_);
      jobs_.push_back(std::move(job));
    }
    jobs_changed_.notify_one();
  }

  std::optional<Done> Take() {
    std::unique_lock lock(mutex_);
    if (!done_changed_.wait_for(lock, kTick, [this] { return !done_.empty(); })) return std::nullopt;
    Done done = std::move(done_.front());
    done_.pop_front();
    return done;
  }

 private:
  void Work() {
    std::unique_lock lock(mutex_);
    while (true) {
      jobs_changed_.wait(lock, [this] { return closed_ || !jobs_.empty(); });
      if (jobs_.empty()) return;
      Job job = std::move(jobs_.front());
      jobs_.pop_front();
      lock.unlock();
      auto outcome = ExecuteRun(job.request, batch_.root, batch_.directories, stop_);
      lock.lock();
      done_.push_back({std::move(job), std::move(outcome)});
      done_changed_.notify_one();
    }
  }

  const Batch& batch_;
  std::atomic<int> stop_ = 0;
  std::mutex mutex_;
  std::condition_variable jobs_changed_;
  std::condition_variable done_changed_;
  std::deque<Job> jobs_;
  std::deque<Done> done_;
  bool closed_ = false;
  std::vector<std::jthread> threads_;  // Last: joined before the rest is destroyed.
};

class Scheduler {
 public:
  Scheduler(std::vector<Series>& series, const Batch& batch)
      : series_(series), state_(series.size()), batch_(batch), workers_(batch.jobs, batch) {
    for (size_t i = 0; i < series.size(); ++i) {
      state_[i].judged = series[i].judged;
      Offer(i);
    }
  }

  Result<bool> Run() {
    while (true) {
      while (StartNext()) {
      }
      if (failed_ || batch_.stop.load() >= kStopNow) workers_.KillAll();
      batch_.tick(running_);
      if (running_ == 0) break;
      if (auto done = workers_.Take()) Finish(*std::move(done));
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

  bool MayStart() const {
    return !failed_ && batch_.stop.load() < kStopStarting &&
           std::chrono::steady_clock::now() < batch_.deadline.start_by;
  }

  // Queues the next repeat of a series, if it may start.
  void Offer(size_t index) {
    const State& state = state_[index];
    if (!state.ended && state.started < series_[index].repeats.size() && (state.started == 0 || state.judged))
      ready_.emplace(state.started, index);
  }

  void End(size_t index) {
    ready_.erase({state_[index].started, index});
    state_[index].ended = true;
  }

  // False when nothing can start now.
  bool StartNext() {
    if (ready_.empty() || !MayStart()) return false;
    const size_t index = ready_.begin()->second;
    if (busy_ > 0 && busy_ + series_[index].request.target->cpus > batch_.jobs) return false;  // It keeps its turn.
    ready_.erase(ready_.begin());
    Start(index, series_[index].repeats[state_[index].started++], 1);
    Offer(index);
    return true;
  }

  void Start(size_t index, int repeat, int attempt) {
    Job job{index, series_[index].request, attempt};
    job.request.repeat = repeat;
    const int64_t limit_ns = std::min(series_[index].patience_ns, LeftNs(batch_.deadline.end_by));
    job.shortened = limit_ns < job.request.timeout_ns;
    if (job.shortened) job.request.timeout_ns = limit_ns;
    busy_ += job.request.target->cpus;
    ++running_;
    batch_.started(job.request);
    workers_.Add(std::move(job));
  }

  void Finish(Done done) {
    const Job& job = done.job;
    busy_ -= job.request.target->cpus;
    --running_;
    if (failed_) return;
    if (!done.outcome) return Fails(job, done.outcome.error());
    if (job.shortened && done.outcome->run.ending == model::Ending::kTimedOut && done.outcome->misbehaviour.empty()) {
      dropped_ = true;
      End(job.series);
      return batch_.cut_off(job.request);
    }
    Judge(job, *done.outcome);
  }

  void Fails(const Job& job, const model::Error& error) {
    if (error.code == model::Code::kInterrupted)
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

  void Judge(const Job& job, const RunOutcome& outcome) {
    const size_t index = job.series;
    const auto verdict = batch_.judge(series_[index], outcome);
    if (!verdict) {
      failed_ = verdict.error();
      return;
    }
    if (*verdict == Verdict::kEmpty) return Retry(job, outcome.run);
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
  std::set<std::pair<size_t, size_t>> ready_;  // Round and series of the repeats that may start, in their order.
  size_t running_ = 0;
  int busy_ = 0;
  bool dropped_ = false;  // A run began and was not judged.
  std::optional<model::Error> failed_;
  Workers workers_;
};

}  // namespace

Result<bool> RunAll(std::vector<Series>& series, const Batch& batch) { return Scheduler(series, batch).Run(); }

}  // namespace csnake::runner

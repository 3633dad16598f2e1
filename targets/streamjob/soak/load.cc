#include "load.h"

#include <algorithm>

#include "error.h"

namespace streamjob::soak {
namespace {

constexpr uint32_t kKeys = 8;
constexpr int kReaders = 4;          // Threads, so that one who waits holds up a few others only.
constexpr int kReadsPerSecond = 60;  // By each of them.
constexpr int kAuditsPerSecond = 10;
constexpr int kTablesPerSecond = 2;  // New versions of lookup tables.
constexpr Millis kFresh{3000};       // Records come all the time: a result that stays the same for so long is old.
constexpr Millis kPatience{1000};    // Who comes so much too late has missed his turn.
constexpr Millis kNap{100};          // A thread sleeps no longer before it looks whether to stop.

// An ordinary load.
constexpr double kOrdinaryAuditsPerSecond = 1;
constexpr double kOrdinaryTablesPerSecond = 0.2;

// At a low rate it takes a while until the key that readers ask for has its next record.
Clock::duration FreshFor(const Settings& settings) {
  return kFresh + Millis(settings.ordinary ? static_cast<int64_t>(1000 * kKeys / settings.rate) : 0);
}

}  // namespace

Load::Job::Job(Kind of, size_t heads, const Options& options)
    : kind(of),
      cluster({.heads = heads,
               .chain = {of == Kind::kCount ? Role::kWorker
                         : of == Kind::kSum ? Role::kAggregate
                                            : Role::kLookup}},
              options, 2) {
  cluster.job().Start();
}

// The jobs begin one after the other, so that their checkpoints do, too.
Load::Load(const Settings& settings) : heads_(settings.ordinary ? 2 : 1), fresh_(FreshFor(settings)) {
  constexpr Kind kMix[] = {Kind::kEnrich, Kind::kCount, Kind::kSum, Kind::kCount, Kind::kSum, Kind::kCount, Kind::kSum};
  for (int i = 0; i < settings.jobs; ++i) {
    const Kind kind = kMix[static_cast<size_t>(i) % std::size(kMix)];
    Options options = settings.options;
    if (kind == Kind::kEnrich) options.guarantee = Guarantee::kAtLeastOnce;
    jobs_.emplace_back(kind, heads_, options);
    std::this_thread::sleep_for(options.checkpoint_interval / settings.jobs);
  }
  Repeat(settings.rate, [this](uint64_t turn) { Write(turn); });
  const double reads = settings.ordinary ? settings.rate : kReadsPerSecond;
  for (int i = 0; i < kReaders; ++i) Repeat(reads, [this](uint64_t turn) { Read(turn); });
  RepeatWith(Kind::kCount, settings.ordinary ? kOrdinaryAuditsPerSecond : kAuditsPerSecond,
             [](MiniCluster& cluster) { cluster.results().RequestAudit(); });
  RepeatWith(Kind::kEnrich, settings.ordinary ? kOrdinaryTablesPerSecond : kTablesPerSecond,
             [](MiniCluster& cluster) { cluster.job().RequestRestart("a new version of the table"); });
}

Load::~Load() {
  stop_ = true;
  for (std::thread& thread : threads_) thread.join();
}

void Load::Repeat(double per_second, std::function<void(uint64_t)> work) {
  threads_.emplace_back([this, per_second, work = std::move(work)] {
    const TimePoint begin = Clock::now();
    for (uint64_t turn = 0; !stop_; ++turn) {
      const TimePoint due = begin + Micros(static_cast<int64_t>(static_cast<double>(turn) * 1e6 / per_second));
      while (!stop_ && Clock::now() < due) std::this_thread::sleep_until(std::min(due, Clock::now() + kNap));
      if (stop_) return;
      if (Clock::now() > due + kPatience) {
        ++errors_;
      } else {
        work(turn);
      }
    }
  });
}

void Load::RepeatWith(Kind kind, double per_second, std::function<void(MiniCluster&)> work) {
  std::vector<MiniCluster*> clusters;
  for (Job& job : jobs_) {
    if (job.kind == kind) clusters.push_back(&job.cluster);
  }
  if (clusters.empty()) return;
  Repeat(per_second, [clusters, work = std::move(work)](uint64_t turn) { work(*clusters[turn % clusters.size()]); });
}

// The values of a key rise, and so do all results that are made of them.
void Load::Write(uint64_t turn) {
  for (Job& job : jobs_) {
    job.cluster.log(turn % heads_).Append(static_cast<uint32_t>(turn % kKeys), static_cast<int64_t>(turn));
  }
}

void Load::Read(uint64_t turn) {
  Job& job = jobs_[turn % jobs_.size()];
  try {
    job.cluster.job().progress().WaitForWatermark();
    const int64_t result = ResultReader(job.cluster.results(), job.cluster.options()).Query(0);
    std::lock_guard lock(job.mutex);
    if (result > job.result) {
      job.result = result;
      job.changed = Clock::now();
    }
    ++(Clock::now() < job.changed + fresh_ ? served_ : errors_);
  } catch (const Error&) {
    ++errors_;
  }
}

}  // namespace streamjob::soak

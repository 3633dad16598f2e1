// load.h: jobs under steady load, and the people who use their results.
//
//   records => logs => jobs => results <= readers
//
// Everything happens by the clock, whether the jobs keep up or not.
#pragma once

#include <atomic>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

#include "mini_cluster.h"
#include "settings.h"

namespace streamjob::soak {

class Load {
 public:
  explicit Load(const Settings& settings);
  ~Load();

  // Readers who got a result that was new enough, and all others.
  uint64_t served() const { return served_; }
  uint64_t errors() const { return errors_; }

 private:
  enum class Kind : uint8_t { kCount, kSum, kEnrich };  // What a job does with its records.

  struct Job {
    Job(Kind of, size_t heads, const Options& options);
    const Kind kind;
    MiniCluster cluster;
    std::mutex mutex;  // Guards what follows.
    int64_t result = 0;
    TimePoint changed = Clock::now();  // When the result was last another one.
  };

  // A thread that calls `work` so often, with 0, 1, 2, ...
  void Repeat(double per_second, std::function<void(uint64_t)> work);
  // The same with the jobs of a kind, one after the other.
  void RepeatWith(Kind kind, double per_second, std::function<void(MiniCluster&)> work);
  void Write(uint64_t turn);
  void Read(uint64_t turn);

  const size_t heads_;           // Of each job.
  const Clock::duration fresh_;  // A result that stays the same for so long is old.
  std::deque<Job> jobs_;
  std::atomic<bool> stop_{false};
  std::atomic<uint64_t> served_{0};
  std::atomic<uint64_t> errors_{0};
  std::vector<std::thread> threads_;
};

}  // namespace streamjob::soak

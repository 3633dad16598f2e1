// load.h: a cluster under steady load, with everything that happens to one in the course of a day.
//
//   objects are stored, and looked up later       operators replace pipelines
//   disks damage a container now and then         containers are deleted when they are old
//
// Everything happens by the clock, whether the cluster keeps up or not.
#pragma once

#include <atomic>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "mini_cluster.h"
#include "settings.h"

namespace containerstore::soak {

class Load {
 public:
  explicit Load(const Settings& settings);
  ~Load();

  Expected<void> Start();

  // What users asked for: so much was done, and so much was not.
  uint64_t served() const { return served_; }
  uint64_t errors() const { return errors_; }

 private:
  using Work = std::function<bool(Client&)>;  // Returns whether it went well.

  // Threads that do `work` so often, in turn, each with a client of its own. Only what users do is counted.
  void Repeat(double per_second, bool is_user, const Work& work, int threads = 1);
  void StartOrdinary(double rate);

  bool Store(Client& client);
  bool StoreAndLookUp(Client& client);
  bool Damage();
  bool DeleteOld(Client& client, size_t at_once);

  const Settings settings_;
  MiniCluster cluster_;
  std::atomic<bool> stop_{false};
  std::atomic<uint64_t> served_{0};
  std::atomic<uint64_t> errors_{0};
  std::atomic<uint64_t> newest_{0};  // Containers are numbered from 1.

  std::mutex closed_mutex_;
  std::deque<std::pair<TimePoint, ContainerId>> closed_;  // To look up.

  // Each only for the thread that does this.
  size_t next_disk_ = 0;                                  // To damage.
  std::deque<std::pair<TimePoint, uint64_t>> history_;    // To delete: which container was the newest when.
  uint64_t old_ = 0;
  uint64_t deleted_ = 0;

  std::vector<std::thread> threads_;
};

}  // namespace containerstore::soak

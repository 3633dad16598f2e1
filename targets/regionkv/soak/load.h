// load.h: clients that write to a cluster at a fixed rate. Always the same rows, so that the data does not grow.
#pragma once

#include <atomic>
#include <thread>
#include <vector>

#include "mini_cluster.h"
#include "pace.h"
#include "settings.h"

namespace regionkv::soak {

class Load {
 public:
  explicit Load(const Settings& settings);
  ~Load();
  // Starts the cluster, makes its tables, and begins.
  Status Start();

  uint64_t done() const { return done_; }
  // Batches that failed or that nobody took in time, and what servers noticed.
  uint64_t errors();

 private:
  void Write(size_t writer);
  void CreateTables();
  // Of an all-round load.
  void AskAll();
  Status Ask(Client& client, uint64_t number);
  void Maintain();
  Status LoadFile(Client& client);

  const Settings settings_;
  MiniCluster cluster_;
  Pace batches_;
  Pace new_tables_;
  Pace chores_;
  std::atomic<uint64_t> next_request_{0};
  std::atomic<uint64_t> done_{0};
  std::atomic<uint64_t> errors_{0};
  std::vector<std::jthread> threads_;
};

}  // namespace regionkv::soak

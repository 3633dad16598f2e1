#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <thread>

#include "cluster.h"

namespace shardmeta {

struct LoadOptions {
  double rate = 200;          // operations per second
  double write_percent = 50;  // the others read
  std::size_t keys = 500;     // written once before the load begins
  double erase_percent = 0;   // of all operations; they are among the writes
  std::optional<ClientOptions> leader_reader;  // of a further client, which gets every third operation
  std::optional<Duration> move_interval;       // between two moves of a region to another store
};

/// Sends operations at a fixed rate and does not wait for their answers.
class Load {
 public:
  struct Counters {
    std::atomic<std::uint64_t> ok{0};
    std::atomic<std::uint64_t> errors{0};
  };

  Load(Cluster& cluster, const LoadOptions& options);
  ~Load();

  /// Writes all keys, some at a time. False if that takes too long.
  bool fill();
  void start();

  const Counters& counters() const { return *counters_; }

 private:
  void run();
  void send(std::uint64_t number);
  void move_regions();
  void move_region(const Route& route);

  Cluster& cluster_;
  const LoadOptions options_;
  const std::shared_ptr<Counters> counters_ = std::make_shared<Counters>();
  std::unique_ptr<Client> leader_reader_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
  std::thread mover_;
};

}  // namespace shardmeta

#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "client.h"
#include "cluster.h"
#include "consumer.h"
#include "producer.h"

namespace logbroker {

struct WorkloadOptions {
  double rate = 400;  // records a second
  int partitions = 1;
  int replication = 1;
  int consumers = 0;                // members of one group
  microseconds handler_cost{0};     // what a consumer does with a record
  int idle_partitions = 0;          // of a second topic, which gets no records
  int metadata_clients = 0;         // clients that only keep their metadata fresh
  bool all_round = false;           // also the other kind of producer and of group, and leaders that move
  ClusterConfig cluster;
  ProducerConfig producer;
  ConsumerConfig consumer;
  ClientConfig client;
};

/// Reads options such as `--rate=400`. Throws std::invalid_argument if there is no such option.
WorkloadOptions parse_options(const std::vector<std::string>& arguments);

/// All options with their defaults.
std::string describe_options();

/// A cluster under a steady load, which does not wait for answers.
class Workload {
 public:
  explicit Workload(WorkloadOptions options);
  ~Workload();

  /// Records that were committed by the group; without consumers, records that were acknowledged.
  /// In an all-round load: records that were acknowledged and that both groups have handled, each counted once.
  std::int64_t succeeded() const;

  /// Records that could not be sent, and all kinds of failed requests.
  std::int64_t failed() const;

  const Cluster& cluster() const { return *cluster_; }

 private:
  /// The steps that a record of an all-round load has to pass.
  enum Step : std::uint8_t { kAcknowledged = 1, kFirstGroup = 2, kSecondGroup = 4, kAllSteps = 7 };

  void add_group(ConsumerConfig config, Step step);
  void pass(std::int64_t record, Step step);
  void generate();
  void move_leaders();

  const WorkloadOptions options_;
  std::unique_ptr<Cluster> cluster_;
  std::unique_ptr<Client> client_;
  std::vector<std::unique_ptr<Client>> metadata_clients_;
  std::mutex steps_mutex_;
  std::deque<std::uint8_t> steps_;  // by the number of the record
  std::atomic<std::int64_t> completed_{0};
  std::vector<std::unique_ptr<Consumer>> consumers_;
  std::atomic<std::int64_t> acknowledged_{0};
  std::atomic<std::int64_t> refused_{0};
  std::vector<std::unique_ptr<Producer>> producers_;
  std::atomic<bool> stopping_{false};
  std::thread generator_;
  std::thread mover_;
};

}  // namespace logbroker

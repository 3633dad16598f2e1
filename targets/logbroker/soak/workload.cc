#include "workload.h"

#include <functional>
#include <map>
#include <sstream>
#include <stdexcept>

namespace logbroker {

namespace {

constexpr milliseconds kMoveInterval{5'000};

struct Option {
  std::function<void(long)> set;
  std::function<long()> get;
};

template <class T>
Option number(T& value) {
  return {[&value](long n) { value = static_cast<T>(n); }, [&value] { return static_cast<long>(value); }};
}

template <class Duration>
Option duration(Duration& value) {
  return {[&value](long n) { value = Duration(n); }, [&value] { return static_cast<long>(value.count()); }};
}

Option acks(Acks& value) {
  return {[&value](long n) { value = n == 0 ? Acks::kLeader : Acks::kAll; },
          [&value] { return value == Acks::kLeader ? 0L : 1L; }};
}

std::map<std::string, Option> options_of(WorkloadOptions& o) {
  return {
      {"rate", number(o.rate)},
      {"partitions", number(o.partitions)},
      {"replication", number(o.replication)},
      {"consumers", number(o.consumers)},
      {"handler-us", duration(o.handler_cost)},
      {"idle-partitions", number(o.idle_partitions)},
      {"metadata-clients", number(o.metadata_clients)},
      {"brokers", number(o.cluster.brokers)},
      {"inbox", number(o.cluster.broker.inbox_capacity)},
      {"cached-records", number(o.cluster.broker.cached_records)},
      {"append-us", duration(o.cluster.broker.append_cost)},
      {"read-us", duration(o.cluster.broker.read_cost)},
      {"cold-read-us", duration(o.cluster.broker.cold_read_cost)},
      {"min-in-sync", number(o.cluster.broker.min_in_sync)},
      {"replica-fetch-records", number(o.cluster.broker.replica_fetch_records)},
      {"replica-lag-max-ms", duration(o.cluster.broker.replica_lag_max)},
      {"resync-records", number(o.cluster.broker.resync_records)},
      {"report-interval-ms", duration(o.cluster.broker.report_interval)},
      {"report-timeout-ms", duration(o.cluster.broker.report_timeout)},
      {"describe-us", duration(o.cluster.controller.describe_cost)},
      {"store-us", duration(o.cluster.controller.store_cost)},
      {"join-window-ms", duration(o.cluster.coordinator.join_window)},
      {"rebalance-timeout-ms", duration(o.cluster.coordinator.rebalance_timeout)},
      {"acks-all", acks(o.producer.acks)},
      {"idempotent", number(o.producer.idempotent)},
      {"request-timeout-ms", duration(o.producer.request_timeout)},
      {"retries", number(o.producer.retries)},
      {"retry-backoff-ms", duration(o.producer.retry_backoff)},
      {"max-poll-records", number(o.consumer.max_poll_records)},
      {"heartbeat-interval-ms", duration(o.consumer.heartbeat_interval)},
      {"session-timeout-ms", duration(o.consumer.session_timeout)},
      {"fetch-timeout-ms", duration(o.consumer.fetch_timeout)},
      {"fetch-pause-ms", duration(o.consumer.fetch_pause)},
      {"metadata-max-age-ms", duration(o.client.metadata_max_age)},
      {"metadata-timeout-ms", duration(o.client.metadata_timeout)},
  };
}

/// Every feature in use. Time-outs, limits and costs stay as they are shipped.
WorkloadOptions ordinary(const std::string& rate) {
  WorkloadOptions options;
  std::size_t end = 0;
  options.rate = std::stod(rate, &end);
  if (end != rate.size() || !(options.rate > 0 && options.rate <= 1e7)) throw std::invalid_argument("--ordinary=" + rate);
  options.all_round = true;
  options.cluster.brokers = 3;
  options.replication = 3;
  options.partitions = 3;
  options.consumers = 2;
  options.metadata_clients = 1;
  return options;
}

}  // namespace

WorkloadOptions parse_options(const std::vector<std::string>& arguments) {
  WorkloadOptions parsed;
  const auto options = options_of(parsed);
  for (const std::string& argument : arguments) {
    const std::size_t equals = argument.find('=');
    if (argument.rfind("--", 0) != 0 || equals == std::string::npos) throw std::invalid_argument(argument);
    if (argument.starts_with("--ordinary=")) {
      parsed = ordinary(argument.substr(equals + 1));
      continue;
    }
    const auto option = options.find(argument.substr(2, equals - 2));
    if (option == options.end()) throw std::invalid_argument(argument);
    option->second.set(std::stol(argument.substr(equals + 1)));
  }
  return parsed;
}

std::string describe_options() {
  WorkloadOptions defaults;
  std::ostringstream out;
  out << "  --ordinary=RATE (every feature in use, with the shipped settings; it goes before other options)\n";
  for (const auto& [name, option] : options_of(defaults)) out << "  --" << name << '=' << option.get() << '\n';
  return out.str();
}

Workload::Workload(WorkloadOptions options)
    : options_(std::move(options)), cluster_(std::make_unique<Cluster>(options_.cluster)) {
  if (!cluster_->create_topic("events", options_.partitions, options_.replication).ok()) {
    throw std::invalid_argument("cannot create the topic");
  }
  std::vector<std::string> topics{"events"};
  if (options_.idle_partitions > 0 && cluster_->create_topic("idle", options_.idle_partitions).ok()) {
    topics.push_back("idle");
  }

  client_ = std::make_unique<Client>(cluster_->network(), std::vector<std::string>{"events"}, options_.client);
  for (int i = 0; i < options_.metadata_clients; ++i) {
    metadata_clients_.push_back(std::make_unique<Client>(cluster_->network(), topics, options_.client));
  }
  add_group(options_.consumer, kFirstGroup);
  if (options_.all_round) {
    ConsumerConfig second = options_.consumer;
    second.group = "second-group";
    second.delivery = Delivery::kAtMostOnce;
    add_group(second, kSecondGroup);
  }
  for (const auto& consumer : consumers_) {
    while (consumer->stats().joins == 0) std::this_thread::sleep_for(milliseconds(5));
  }
  if (!consumers_.empty()) {
    // A member that came late makes the others join once more.
    std::this_thread::sleep_for(options_.cluster.coordinator.join_window + milliseconds(200));
  }

  producers_.push_back(std::make_unique<Producer>(*client_, options_.producer));
  if (options_.all_round) {
    ProducerConfig second = options_.producer;
    second.acks = Acks::kAll;
    second.batch_records = 10;
    second.linger = milliseconds(10);
    producers_.push_back(std::make_unique<Producer>(*client_, second));
    mover_ = std::thread([this] { move_leaders(); });
  }
  generator_ = std::thread([this] { generate(); });
}

Workload::~Workload() {
  stopping_ = true;
  generator_.join();
  if (mover_.joinable()) mover_.join();
  producers_.clear();
  consumers_.clear();
}

void Workload::add_group(ConsumerConfig config, Step step) {
  config.topic = "events";
  for (int i = 0; i < options_.consumers; ++i) {
    config.member = "member-" + std::to_string(i);
    auto work = std::make_shared<Device>();  // takes its time, like the application's own storage
    auto handler = [this, work, step](const PartitionId&, const Record& record) {
      work->access(options_.handler_cost);
      if (options_.all_round) pass(std::stoll(record.key), step);
    };
    consumers_.push_back(std::make_unique<Consumer>(*client_, config, handler));
  }
}

/// A record that was appended twice, or is delivered again, is no further success.
void Workload::pass(std::int64_t record, Step step) {
  const auto index = static_cast<std::size_t>(record);
  std::lock_guard lock(steps_mutex_);
  if (index >= steps_.size()) steps_.resize(index + 1);
  if (steps_[index] == kAllSteps) return;
  steps_[index] |= step;
  if (steps_[index] == kAllSteps) ++completed_;
}

/// One partition after the other goes to the next broker.
void Workload::move_leaders() {
  TimePoint due = Clock::now() + kMoveInterval;
  for (int move = 0; !stopping_; std::this_thread::sleep_for(milliseconds(50))) {
    if (Clock::now() < due) continue;
    const PartitionId partition{"events", move++ % options_.partitions};
    const int next = (client_->leader(partition).value_or(0) + 1) % options_.cluster.brokers;
    if (!cluster_->move_leader(partition, next).ok()) ++refused_;
    due = Clock::now() + kMoveInterval;
  }
}

void Workload::generate() {
  const TimePoint start = Clock::now();
  std::int64_t sent = 0;
  while (!stopping_) {
    const auto elapsed = std::chrono::duration_cast<microseconds>(Clock::now() - start).count();
    const auto due = static_cast<std::int64_t>(static_cast<double>(elapsed) * options_.rate / 1e6);
    for (; sent < due; ++sent) {
      const PartitionId partition{"events", static_cast<int>(sent % options_.partitions)};
      Producer& producer = *producers_[static_cast<std::size_t>(sent) % producers_.size()];
      producer.send(partition, {std::to_string(sent), "event"}, [this, sent](Result<std::int64_t> result) {
        ++(result.ok() ? acknowledged_ : refused_);
        if (options_.all_round && result.ok()) pass(sent, kAcknowledged);
      });
    }
    std::this_thread::sleep_for(milliseconds(2));
  }
}

std::int64_t Workload::succeeded() const {
  if (options_.all_round) return completed_;
  if (consumers_.empty()) return acknowledged_;
  std::int64_t committed = 0;
  for (const auto& consumer : consumers_) committed += consumer->stats().committed;
  return committed;
}

std::int64_t Workload::failed() const {
  std::int64_t failures = refused_ + client_->stats().refresh_failures;
  for (const auto& consumer : consumers_) failures += consumer->stats().commit_failures + consumer->stats().fetch_timeouts;
  for (const auto& client : metadata_clients_) failures += client->stats().refresh_failures;
  for (int id = 0; id < options_.cluster.brokers; ++id) failures += cluster_->broker(id).stats().report_timeouts;
  return failures;
}

}  // namespace logbroker

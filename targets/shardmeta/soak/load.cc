#include "load.h"

#include <algorithm>
#include <string>

namespace shardmeta {

using std::chrono::milliseconds;

Load::Load(Cluster& cluster, const LoadOptions& options) : cluster_(cluster), options_(options) {
  constexpr NodeId kLeaderReaderId = 3000;
  if (!options.leader_reader) return;
  leader_reader_ =
      std::make_unique<Client>(kLeaderReaderId, Cluster::kMetaId, *options.leader_reader, cluster.transport());
}

Load::~Load() {
  stopping_ = true;
  if (thread_.joinable()) thread_.join();
  if (mover_.joinable()) mover_.join();
}

bool Load::fill() {
  constexpr std::size_t kWindow = 8;
  const auto open = std::make_shared<std::atomic<std::size_t>>(0);
  const auto failed = std::make_shared<std::atomic<std::size_t>>(0);
  const TimePoint end = Clock::now() + std::chrono::seconds(20);
  for (std::size_t key = 0; key < options_.keys; ++key) {
    ++*open;
    cluster_.client().put("key" + std::to_string(key), "first", [open, failed](ErrorCode code) {
      if (code != ErrorCode::kOk) ++*failed;
      --*open;
    });
    const std::size_t allowed = key + 1 == options_.keys ? 0 : kWindow - 1;
    while (*open > allowed && Clock::now() < end) std::this_thread::sleep_for(milliseconds(1));
  }
  return *open == 0 && *failed == 0;
}

void Load::start() {
  thread_ = std::thread([this] { run(); });
  if (options_.move_interval) mover_ = std::thread([this] { move_regions(); });
}

void Load::run() {
  const auto interval = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(1 / options_.rate));
  TimePoint next = Clock::now();
  for (std::uint64_t number = 0; !stopping_; ++number) {
    std::this_thread::sleep_until(next);
    const TimePoint now = Clock::now();
    next += interval;
    if (now - next > milliseconds(50)) next = now;  // this process has not run: that is no reason for a burst
    send(number);
  }
}

void Load::send(std::uint64_t number) {
  Client& client =
      leader_reader_ && number % 3 == 0 ? *leader_reader_ : cluster_.client(number % cluster_.client_count());
  const std::string key = "key" + std::to_string(number * 7919 % options_.keys);
  const double percent = static_cast<double>(number * 37 % 100);
  const auto count = [counters = counters_, erases = options_.erase_percent > 0](ErrorCode code) {
    ++(code == ErrorCode::kOk || (erases && code == ErrorCode::kNoSuchKey) ? counters->ok : counters->errors);
  };
  if (percent < options_.erase_percent) {
    client.erase(key, count);
  } else if (percent < options_.write_percent) {
    client.put(key, "value" + std::to_string(number), count);
  } else {
    client.get(key, [count](const Result<std::string>& value) { count(value.ok() ? ErrorCode::kOk : value.code()); });
  }
}

void Load::move_regions() {
  TimePoint due = Clock::now() + *options_.move_interval;
  for (std::size_t turn = 0; !stopping_; std::this_thread::sleep_for(milliseconds(50))) {
    if (Clock::now() < due) continue;
    const std::vector<Route> routes = cluster_.routes();
    if (!routes.empty()) move_region(routes[turn++ % routes.size()]);
    due = Clock::now() + *options_.move_interval;
  }
}

/// From the store that has had it longest to the first that does not have it.
void Load::move_region(const Route& route) {
  NodeId to = 1;
  while (std::ranges::count(route.voters, to) + std::ranges::count(route.learners, to) > 0) ++to;
  cluster_.meta().move_region(route.region, route.voters.front(), to, [counters = counters_](ErrorCode code) {
    if (code != ErrorCode::kOk) ++counters->errors;
  });
}

}  // namespace shardmeta

#include "settings.h"

#include <cstdio>
#include <cstdlib>
#include <functional>
#include <map>

namespace shardmeta {

namespace {

using Setter = std::function<void(Settings&, double)>;

Duration ms(double value) {
  return std::chrono::duration_cast<Duration>(std::chrono::duration<double, std::milli>(value));
}

/// Every feature in use. Time-outs, limits and costs stay as they are shipped.
void make_ordinary(Settings& settings, double rate) {
  settings = {};
  settings.cluster.learners = 1;
  settings.cluster.stores = settings.cluster.replicas + settings.cluster.learners + 1;  // one for a region to move to
  settings.cluster.client.speculative_delay = settings.cluster.client.write_retry_delay;
  settings.cluster.client.route_lease = std::chrono::seconds(5);
  settings.load.rate = rate;
  settings.load.leader_reader = settings.cluster.client;
  settings.load.leader_reader->leader_reads = true;
  settings.load.keys = 499;  // a prime, so that each key meets each kind of operation
  settings.load.erase_percent = 5;
  settings.load.move_interval = std::chrono::seconds(5);
}

// clang-format off
const std::map<std::string, Setter> kOptions = {
    {"--ordinary", make_ordinary},  // takes the rate, and goes before other options
    {"--stores", [](Settings& s, double v) { s.cluster.stores = static_cast<std::size_t>(v); }},
    {"--regions", [](Settings& s, double v) { s.cluster.regions = static_cast<RegionId>(v); }},
    {"--replicas", [](Settings& s, double v) { s.cluster.replicas = static_cast<std::size_t>(v); }},
    {"--learners", [](Settings& s, double v) { s.cluster.learners = static_cast<std::size_t>(v); }},
    {"--clients", [](Settings& s, double v) { s.cluster.clients = static_cast<std::size_t>(v); }},
    {"--queue-limit", [](Settings& s, double v) { s.cluster.store.queue_limit = static_cast<std::size_t>(v); }},
    {"--read-cost-ms", [](Settings& s, double v) { s.cluster.store.engine.read_cost = ms(v); }},
    {"--write-cost-ms", [](Settings& s, double v) { s.cluster.store.engine.write_cost = ms(v); }},
    {"--burst-ms", [](Settings& s, double v) { s.cluster.store.engine.burst = ms(v); }},
    {"--tick-ms", [](Settings& s, double v) { s.cluster.store.replica.tick = ms(v); }},
    {"--heartbeat-ticks", [](Settings& s, double v) { s.cluster.store.replica.heartbeat_ticks = static_cast<int>(v); }},
    {"--election-ticks", [](Settings& s, double v) { s.cluster.store.replica.election_ticks = static_cast<int>(v); }},
    {"--append-ticks", [](Settings& s, double v) { s.cluster.store.replica.append_ticks = static_cast<int>(v); }},
    {"--refresh-ticks", [](Settings& s, double v) { s.cluster.store.replica.refresh_ticks = static_cast<int>(v); }},
    {"--copy-ticks", [](Settings& s, double v) { s.cluster.store.replica.copy_ticks = static_cast<int>(v); }},
    {"--log-retention", [](Settings& s, double v) { s.cluster.store.replica.log_retention = static_cast<std::size_t>(v); }},
    {"--row-cost-ms", [](Settings& s, double v) { s.cluster.meta.row_cost = ms(v); }},
    {"--leader-reads", [](Settings& s, double v) { s.cluster.client.leader_reads = v != 0; }},
    {"--read-timeout-ms", [](Settings& s, double v) { s.cluster.client.read_timeout = ms(v); }},
    {"--speculative-delay-ms", [](Settings& s, double v) { s.cluster.client.speculative_delay = ms(v); }},
    {"--write-timeout-ms", [](Settings& s, double v) { s.cluster.client.write_timeout = ms(v); }},
    {"--write-retry-delay-ms", [](Settings& s, double v) { s.cluster.client.write_retry_delay = ms(v); }},
    {"--route-ttl-ms", [](Settings& s, double v) { s.cluster.client.route_ttl = ms(v); }},
    {"--route-lease-ms", [](Settings& s, double v) { s.cluster.client.route_lease = ms(v); }},
    {"--route-timeout-ms", [](Settings& s, double v) { s.cluster.client.route_timeout = ms(v); }},
    {"--rate", [](Settings& s, double v) { s.load.rate = v; }},
    {"--write-percent", [](Settings& s, double v) { s.load.write_percent = v; }},
    {"--keys", [](Settings& s, double v) { s.load.keys = static_cast<std::size_t>(v); }},
};
// clang-format on

}  // namespace

ErrorCode parse(const std::vector<std::string>& arguments, Settings& settings) {
  for (std::size_t i = 0; i < arguments.size(); i += 2) {
    const auto option = kOptions.find(arguments[i]);
    if (option == kOptions.end() || i + 1 == arguments.size()) {
      std::fprintf(stderr, "%s: not understood. Options, each with a number:\n", arguments[i].c_str());
      for (const auto& [name, setter] : kOptions) std::fprintf(stderr, "  %s\n", name.c_str());
      return ErrorCode::kInvalidArgument;
    }
    option->second(settings, std::atof(arguments[i + 1].c_str()));
  }
  if (!(settings.load.rate > 0)) {
    std::fprintf(stderr, "the rate must be a number above 0\n");
    return ErrorCode::kInvalidArgument;
  }
  return ErrorCode::kOk;
}

}  // namespace shardmeta

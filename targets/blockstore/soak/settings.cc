#include "settings.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <iterator>

namespace blockstore::soak {
namespace {

struct Setting {
  const char* name;
  const char* help;
  int least;
  int most;
  void (*set)(Settings& settings, int value);
};

constexpr Setting kSettings[] = {
    {"--nodes", "data nodes", 1, 32, [](Settings& s, int value) { s.nodes = static_cast<size_t>(value); }},
    {"--files", "files written per second", 1, 1000, [](Settings& s, int value) { s.files_per_s = value; }},
    {"--blocks", "blocks of a file", 1, 1000, [](Settings& s, int value) { s.blocks = static_cast<size_t>(value); }},
    {"--block-pause-ms", "between two blocks of a file", 0, 10'000, [](Settings& s, int value) { s.block_pause = Millis(value); }},
    {"--file-attempts", "times that a file is written until it succeeds", 1, 1000, [](Settings& s, int value) { s.file_attempts = value; }},
    {"--cached", "keep a replica of each block in memory: 1 or 0", 0, 1, [](Settings& s, int value) { s.cached = value == 1; }},
    {"--files-kept", "files that are there at a time", 1, 10'000, [](Settings& s, int value) { s.files_kept = static_cast<size_t>(value); }},
    {"--log-writers", "writers that append to streams", 0, 100, [](Settings& s, int value) { s.log_writers = static_cast<size_t>(value); }},
    {"--streams", "of a log writer", 1, 1000, [](Settings& s, int value) { s.streams = static_cast<size_t>(value); }},
    {"--records", "appended per second by each log writer", 1, 10'000, [](Settings& s, int value) { s.records_per_s = value; }},
    {"--record-bytes", "size of a record", 1, 1'000'000, [](Settings& s, int value) { s.record_bytes = static_cast<size_t>(value); }},
    {"--crashes", "writers per second that vanish with files open", 0, 100, [](Settings& s, int value) { s.crashes_per_s = value; }},
    {"--left-open", "files that each of them leaves open", 1, 100, [](Settings& s, int value) { s.left_open = value; }},
    {"--replication", "replicas of a block", 1, 3, [](Settings& s, int value) { s.cluster.replication = static_cast<uint32_t>(value); }},
    {"--fence", "data nodes refuse new replicas while their reports fail: 1 or 0", 0, 1, [](Settings& s, int value) { s.cluster.fence_unreported = value == 1; }},
    {"--pipeline-retries", "other targets tried for one block", 0, 100, [](Settings& s, int value) { s.cluster.pipeline_retries = value; }},
    {"--client-timeout-ms", "calls of clients to the name node", 1, 60'000, [](Settings& s, int value) { s.cluster.client_rpc_timeout = Millis(value); }},
    {"--heartbeat-ms", "between two heartbeats of a data node", 1, 60'000, [](Settings& s, int value) { s.cluster.heartbeat_interval = Millis(value); }},
    {"--stale-after-ms", "a silent data node is not trusted with the only copy", 1, 60'000, [](Settings& s, int value) { s.cluster.stale_after = Millis(value); }},
    {"--attempts", "times that the name node asks for one new replica or recovery", 1, 10'000, [](Settings& s, int value) { s.cluster.replication_attempts = value; }},
    {"--one-connection", "heartbeats and reports share a connection: 1 or 0", 0, 1, [](Settings& s, int value) { s.cluster.one_connection = value == 1; }},
    {"--node-timeout-ms", "calls of data nodes to the name node", 1, 60'000, [](Settings& s, int value) { s.cluster.node_rpc_timeout = Millis(value); }},
    {"--report-interval-ms", "block reports are collected for so long", 0, 60'000, [](Settings& s, int value) { s.cluster.report_interval = Millis(value); }},
    {"--dead-after-ms", "a silent data node is given up", 1, 60'000, [](Settings& s, int value) { s.cluster.dead_after = Millis(value); }},
    {"--failover-after-ms", "a name node with a late edit log is replaced", 0, 60'000, [](Settings& s, int value) { s.cluster.failover_after = Millis(value); }},
    {"--lease-timeout-ms", "files of vanished writers are recovered", 1, 60'000, [](Settings& s, int value) { s.cluster.lease_timeout = Millis(value); }},
    {"--block-update-us", "what it costs to update a block in the block map", 0, 100'000, [](Settings& s, int value) { s.cluster.cost.block_update = Micros(value); }},
    {"--disk-load-us", "... to load a replica into memory, or to delete it", 0, 100'000, [](Settings& s, int value) { s.cluster.cost.disk_load = Micros(value); }},
    {"--disk-write-us", "... to write a packet to disk", 0, 100'000, [](Settings& s, int value) { s.cluster.cost.disk_write = Micros(value); }},
    {"--block-recovery-us", "... to compare the replicas of a block", 0, 100'000, [](Settings& s, int value) { s.cluster.cost.block_recovery = Micros(value); }},
    {"--edit-flush-us", "... to write an edit", 0, 100'000, [](Settings& s, int value) { s.cluster.cost.edit_flush = Micros(value); }},
    {"--edit-sync-us", "... to make a lease change durable", 0, 100'000, [](Settings& s, int value) { s.cluster.cost.edit_sync = Micros(value); }},
};

bool ToNumber(const char* text, int* value) {
  const char* end = text + std::strlen(text);
  const auto [at, error] = std::from_chars(text, end, *value);
  return error == std::errc() && at == end;
}

// 0 if the text is no rate.
double ToRate(const char* text) {
  double rate = 0;
  const char* end = text + std::strlen(text);
  const auto [at, error] = std::from_chars(text, end, rate);
  return error == std::errc() && at == end && rate >= 0.01 && rate <= 1e6 ? rate : 0;
}

// Every feature in use. Time-outs, limits and costs are as they are shipped.
void MakeOrdinary(Settings& settings, double rate) {
  settings.cluster = Options();
  settings.cluster.failover_after = settings.cluster.node_rpc_timeout;
  settings.cluster.scrub_interval = Millis(1000);
  settings.all_modes = true;
  settings.log_writers = 2;
  settings.files_per_s = 0.2 * rate;
  settings.reads_per_s = 0.4 * rate;
  settings.records_per_s = 0.4 * rate / static_cast<double>(settings.log_writers);
  settings.crashes_per_s = 0.02 * rate;
}

}  // namespace

Settings::Settings() {
  cluster.fence_unreported = false;
  cluster.write_attempts = 1;  // Of the library; the load has its own.
  cluster.transfer_timeout = Millis(100);
  cluster.replication_retry = Millis(200);
}

std::string Usage() {
  std::string text =
      "usage: soak [OPTION NUMBER]...\n"
      "Keeps a cluster under steady load until it is ended, and prints each second what was done and what failed.\n"
      "  --ordinary              requests per second, with every feature in use and the shipped settings; it goes first\n";
  for (const Setting& setting : kSettings)
    text += std::string("  ") + setting.name + std::string(24 - std::strlen(setting.name), ' ') + setting.help + "\n";
  return text + "example: soak --nodes 4 --files 20\n";
}

std::string Parse(int argc, char** argv, Settings* settings) {
  for (int i = 1; i < argc; i += 2) {
    const std::string name = argv[i];
    if (name == "--ordinary") {
      const double rate = ToRate(i + 1 < argc ? argv[i + 1] : "");
      if (rate == 0) return name + " needs a rate from 0.01 to 1000000";
      MakeOrdinary(*settings, rate);
      continue;
    }
    const auto setting = std::ranges::find(kSettings, name, [](const Setting& s) { return std::string(s.name); });
    if (setting == std::end(kSettings)) return "there is no option " + name;
    int value = 0;
    if (i + 1 == argc || !ToNumber(argv[i + 1], &value) || value < setting->least || value > setting->most)
      return name + " needs a number from " + std::to_string(setting->least) + " to " + std::to_string(setting->most);
    setting->set(*settings, value);
  }
  return "";
}

}  // namespace blockstore::soak

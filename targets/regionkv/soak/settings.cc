#include "settings.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <iterator>

namespace regionkv::soak {
namespace {

struct Setting {
  const char* name;
  const char* help;
  int least;
  int most;
  void (*set)(Settings& settings, int value);
};

constexpr Setting kSettings[] = {
    {"--servers", "region servers", 1, 16, [](Settings& s, int value) { s.servers = static_cast<size_t>(value); }},
    {"--tables", "tables", 1, 100, [](Settings& s, int value) { s.tables = value; }},
    {"--regions", "regions of a table", 1, 100, [](Settings& s, int value) { s.regions = static_cast<uint32_t>(value); }},
    {"--batches", "batches written per second", 1, 1000, [](Settings& s, int value) { s.batches_per_s = value; }},
    {"--batch", "rows of a batch", 1, 1000, [](Settings& s, int value) { s.batch = static_cast<size_t>(value); }},
    {"--new-table-s", "a small table is created each so many seconds; 0: never", 0, 3600, [](Settings& s, int value) { s.new_table_s = value; }},
    {"--favored-nodes", "the balancer prefers the nodes that a region was made for: 1 or 0", 0, 1,
     [](Settings& s, int value) { s.cluster.balancer = value == 1 ? BalancerKind::kFavoredNodes : BalancerKind::kSimple; }},
    {"--balance-ms", "between two rounds of the balancer", 1, 3'600'000, [](Settings& s, int value) { s.cluster.balance_interval = Millis(value); }},
    {"--assign-timeout-ms", "calls that open regions", 1, 60'000, [](Settings& s, int value) { s.cluster.assign_rpc_timeout = Millis(value); }},
    {"--region-open-us", "what it costs to open a region", 0, 1'000'000, [](Settings& s, int value) { s.cluster.cost.region_open = Micros(value); }},
    {"--peers", "clusters that edits are sent to", 0, 1, [](Settings& s, int value) { s.cluster.peers = static_cast<uint32_t>(value); }},
    {"--tail-timeout-ms", "a reader of the log waits so long for the rest of a group", 1, 60'000, [](Settings& s, int value) { s.cluster.wal_tail_timeout = Millis(value); }},
    {"--log-append-us", "what it costs to write an edit to the log", 0, 100'000, [](Settings& s, int value) { s.cluster.cost.wal_append = Micros(value); }},
    {"--flush-size", "cells of a region that are flushed together", 1, 1'000'000, [](Settings& s, int value) { s.cluster.memstore_flush_size = static_cast<size_t>(value); }},
    {"--blocking-size", "cells of a region beyond which writes are refused", 1, 1'000'000, [](Settings& s, int value) { s.cluster.memstore_blocking = static_cast<size_t>(value); }},
    {"--flush-cell-us", "what it costs to flush a cell", 0, 100'000, [](Settings& s, int value) { s.cluster.cost.flush_cell = Micros(value); }},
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
  settings.cluster.peers = 1;
  settings.cluster.balancer = BalancerKind::kFavoredNodes;
  settings.cluster.balance_interval = Millis(1000);
  settings.cluster.flush_check_interval = Millis(1000);
  settings.cluster.flush_age = Millis(5000);
  settings.servers = 3;  // As many as a region has favored nodes.
  settings.all_round = true;
  settings.batches_per_s = rate;
  settings.new_table_s = 5;
}

}  // namespace

Settings::Settings() {
  cluster.exclusion = Millis(200);
  cluster.put_attempts = 2;
  cluster.put_pause = Millis(20);
  cluster.compact_files = 8;
}

std::string Usage() {
  std::string text =
      "usage: soak [OPTION NUMBER]...\n"
      "Keeps a cluster under steady load until it is ended, and prints each second what was done and what failed.\n"
      "  --ordinary              requests per second, with every feature in use and the shipped settings; it goes first\n";
  for (const Setting& setting : kSettings)
    text += std::string("  ") + setting.name + std::string(24 - std::strlen(setting.name), ' ') + setting.help + "\n";
  return text + "example: soak --servers 3 --batches 100\n";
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

}  // namespace regionkv::soak

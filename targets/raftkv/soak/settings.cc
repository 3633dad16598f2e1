#include "settings.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <iterator>

namespace raftkv::soak {
namespace {

struct Setting {
  const char* name;
  const char* help;
  int least;
  int most;
  void (*set)(Settings& settings, int value);
};

constexpr Setting kSettings[] = {
    {"--nodes", "nodes of the cluster; the 4th and 5th are restarted time and again", 1, 5,
     [](Settings& s, int value) { s.nodes = static_cast<size_t>(value); }},
    {"--writes", "writes per second", 1, 1000, [](Settings& s, int value) { s.writes_per_s = value; }},
    {"--batch", "pairs per write", 1, 400, [](Settings& s, int value) { s.batch = static_cast<size_t>(value); }},
    {"--reads", "reads per second, from the nearest node", 1, 1000,
     [](Settings& s, int value) { s.reads_per_s = value; }},
    {"--safeguards", "pre-vote, flow control and log checks: 1 on, 0 off", 0, 1,
     [](Settings& s, int value) { s.SetSafeguards(value == 1); }},
    {"--apply-us", "what it costs to apply a pair", 0, 100'000,
     [](Settings& s, int value) { s.options.cost.apply_us = value; }},
    {"--sync-us", "what it costs a follower to store one", 0, 100'000,
     [](Settings& s, int value) { s.options.cost.sync_us = value; }},
    {"--queue-capacity", "requests that may wait at a node", 1, 10'000,
     [](Settings& s, int value) { s.options.queue_capacity = static_cast<size_t>(value); }},
    {"--election-ms", "a follower that hears nothing for so long campaigns", 50, 60'000,
     [](Settings& s, int value) { s.options.election_ms = value; }},
    {"--chunk-us", "what it costs to send a chunk of a snapshot", 0, 1'000'000,
     [](Settings& s, int value) { s.options.cost.chunk_us = value; }},
    {"--log-max", "entries that a node keeps for those who are behind", 50, 1'000'000,
     [](Settings& s, int value) { s.options.log_max = static_cast<size_t>(value); }},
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
  Options& options = settings.options = Options();
  options.pre_vote = true;
  options.verify_interval_ms = 5000;
  options.verify_deposed = true;
  options.lag_ttl_ms = options.rpc_timeout_ms;
  options.read_bound_ms = options.rpc_timeout_ms;
  settings.writes_per_s = rate / 3;
  settings.reads_per_s = 2 * rate / 3;
  settings.readers = 60;  // Reads find a client while others wait for a time-out.
  settings.leader_reads = true;
  settings.strict = false;
}

}  // namespace

Settings::Settings() {
  options.election_ms = 300;
  options.election_spread_ms = 40;
  options.rpc_timeout_ms = 150;
  options.busy_pause_ms = 450;
  options.give_up_ms = 3000;
  options.log_max = 2000;
  options.chunk_pairs = 40;
  options.cost.chunk_us = 20'000;
  SetSafeguards(true);
}

void Settings::SetSafeguards(bool on) {
  options.pre_vote = on;
  options.verify_interval_ms = on ? 500 : 0;
  options.verify_deposed = on;
  options.lag_ttl_ms = on ? 100 : 0;
}

std::string Usage() {
  std::string text =
      "usage: soak [OPTION NUMBER]...\n"
      "Keeps a cluster under steady load until it is ended, and prints each second what was done and what failed.\n"
      "  --ordinary        requests per second, with every feature in use and the shipped settings; it goes first\n";
  for (const Setting& setting : kSettings) {
    text += std::string("  ") + setting.name + std::string(18 - std::strlen(setting.name), ' ') + setting.help + "\n";
  }
  return text + "example: soak --nodes 5 --writes 20\n";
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
    if (i + 1 == argc || !ToNumber(argv[i + 1], &value) || value < setting->least || value > setting->most) {
      return name + " needs a number from " + std::to_string(setting->least) + " to " + std::to_string(setting->most);
    }
    setting->set(*settings, value);
  }
  return "";
}

}  // namespace raftkv::soak

#include "settings.h"

#include <cstdio>
#include <cstdlib>

namespace containerstore::soak {
namespace {

constexpr long kLargest = 3'600'000;

struct Flag {
  const char* name;
  const char* help;
  long (*get)(const Settings&);
  void (*set)(Settings&, long);
};

constexpr Flag kFlags[] = {
    {"--rate", "objects that are stored in a second", [](const Settings& s) { return long{s.rate}; },
     [](Settings& s, long value) { s.rate = static_cast<int>(value); }},
    {"--report-queue", "container reports that may wait in the storage container manager",
     [](const Settings& s) { return static_cast<long>(s.options.report_queue_limit); },
     [](Settings& s, long value) { s.options.report_queue_limit = static_cast<size_t>(value); }},
    {"--join-timeout-ms", "the leader of a new pipeline waits so long for each member",
     [](const Settings& s) { return static_cast<long>(s.options.join_timeout.count()); },
     [](Settings& s, long value) { s.options.join_timeout = Millis(value); }},
    {"--replication-deadline-ms", "a replication command is void after this",
     [](const Settings& s) { return static_cast<long>(s.options.replication_deadline.count()); },
     [](Settings& s, long value) { s.options.replication_deadline = Millis(value); }},
};

const Flag* Find(const std::string& name) {
  for (const Flag& flag : kFlags) {
    if (name == flag.name) return &flag;
  }
  return nullptr;
}

// Every feature in use. Time-outs, limits and costs are as they are shipped.
Expected<Settings> Ordinary(const std::string& text) {
  Settings settings;
  char* end = nullptr;
  settings.ordinary = std::strtod(text.c_str(), &end);
  if (*end != '\0' || !(settings.ordinary >= 0.01 && settings.ordinary <= 1e6)) {
    return Fail(ErrorCode::kMalformed, "--ordinary wants a rate from 0.01 to 1000000, not '" + text + "'");
  }
  settings.options = Options();
  settings.options.scan_interval = Millis(1000);
  return settings;
}

}  // namespace

// A cluster on slow disks, with generous time-outs. All nodes take part in each pipeline.
Options Settings::Defaults() {
  Options options;
  options.pipelines = 12;
  options.pipeline_size = 5;
  options.containers_per_pipeline = 3;
  options.heartbeat_interval = Millis(100);
  options.health_interval = Millis(50);
  options.pipeline_interval = Millis(20);
  options.peer_retry_after = Millis(1000);
  options.replication_interval = Millis(50);
  options.replication_settle = Millis(500);
  options.replication_deadline = Millis(5000);
  options.scan_interval = Millis(1000);
  options.cost.replica_update = Micros(1500);
  options.cost.pipeline_close = Millis(100);
  options.cost.container_copy = Millis(130);
  options.cost.container_scan = Millis(2);
  return options;
}

std::string Help() {
  std::string text =
      "soak: keeps a cluster under steady load until it is ended, and tells once a second how its users fare.\n\n"
      "  build/soak --rate 20 --join-timeout-ms 5000\n\n"
      "  --ordinary RATE              every feature in use, with the shipped settings; it goes before other options\n";
  for (const Flag& flag : kFlags) {
    char line[160];
    std::snprintf(line, sizeof line, "  %-28s %s (%ld)\n", (std::string(flag.name) + " N").c_str(), flag.help,
                  flag.get(Settings()));
    text += line;
  }
  return text;
}

Expected<Settings> Parse(int argc, char** argv) {
  Settings settings;
  for (int i = 1; i < argc; i += 2) {
    const std::string name = argv[i];
    if (name == "--ordinary") {
      const Expected<Settings> ordinary = Ordinary(i + 1 < argc ? argv[i + 1] : "");
      if (!ordinary) return ordinary;
      settings = *ordinary;
      continue;
    }
    const Flag* const flag = Find(name);
    if (flag == nullptr)
      return Fail(ErrorCode::kMalformed, "unknown option " + name + "; --help tells which there are");
    const std::string text = i + 1 < argc ? argv[i + 1] : "";
    char* end = nullptr;
    const long value = std::strtol(text.c_str(), &end, 10);
    if (text.empty() || *end != '\0' || value < 1 || value > kLargest) {
      return Fail(ErrorCode::kMalformed,
                  name + " wants a number from 1 to " + std::to_string(kLargest) + ", not '" + text + "'");
    }
    flag->set(settings, value);
  }
  return settings;
}

}  // namespace containerstore::soak

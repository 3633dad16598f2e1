#include "settings.h"

#include <charconv>
#include <cstring>
#include <functional>
#include <vector>

namespace streamjob::soak {
namespace {

constexpr int kLargest = 3'600'000;

struct Flag {
  const char* name;
  int least;
  const char* help;
  std::function<void(Settings&, int)> set;
  std::function<int(const Settings&)> get;
};

template <typename Unit>
Flag Duration(const char* name, Unit& (*of)(Options&), const char* help) {
  return {name, 0, help, [of](Settings& s, int value) { of(s.options) = Unit(value); },
          [of](Settings s) { return static_cast<int>(of(s.options).count()); }};
}

const std::vector<Flag>& Flags() {
  static const std::vector<Flag> flags = {
      {"--jobs", 1, "jobs; each does one of three things with its records",
       [](Settings& s, int value) { s.jobs = value; }, [](const Settings& s) { return s.jobs; }},
      {"--rate", 1, "records a second for each job", [](Settings& s, int value) { s.rate = value; },
       [](const Settings& s) { return static_cast<int>(s.rate); }},
      Duration<Micros>(
          "--function-us", [](Options& o) -> Micros& { return o.cost.map; },
          "the user's function takes so long for a record"),
      Duration<Micros>(
          "--storage-us", [](Options& o) -> Micros& { return o.cost.entry_write; },
          "the checkpoint storage takes so long for a change"),
      Duration<Millis>(
          "--buffer-timeout-ms", [](Options& o) -> Millis& { return o.buffer_timeout; },
          "a head waits so long for room in its queue"),
      Duration<Millis>(
          "--transition-timeout-ms", [](Options& o) -> Millis& { return o.transition_timeout; },
          "a task has so long to get ready for a checkpoint"),
      Duration<Millis>(
          "--checkpoint-timeout-ms", [](Options& o) -> Millis& { return o.checkpoint_timeout; },
          "a checkpoint expires after this"),
      {"--tolerable-failures", 0, "checkpoints in a row that may expire before a job begins again",
       [](Settings& s, int value) { s.options.tolerable_failures = value; },
       [](const Settings& s) { return s.options.tolerable_failures; }},
  };
  return flags;
}

std::string Help() {
  std::string text =
      "soak: keeps a cluster under steady load until it is ended, and tells once a second how users fare.\n\n"
      "  build/soak --function-us 2000 --checkpoint-timeout-ms 5000\n\n"
      "  --ordinary RATE             every feature in use, with the shipped settings; it goes before other options\n";
  for (const Flag& flag : Flags()) {
    std::string line = "  " + std::string(flag.name) + " N";
    line.resize(30, ' ');
    text += line + flag.help + " (" + std::to_string(flag.get(Settings())) + ")\n";
  }
  return text;
}

// Every feature in use. Time-outs, limits and costs are as they are shipped. False if the text is no rate.
bool MakeOrdinary(Settings& settings, const char* text) {
  const auto [end, error] = std::from_chars(text, text + std::strlen(text), settings.rate);
  settings.ordinary = true;
  settings.jobs = 3;  // One of each kind.
  settings.options = Options();
  settings.options.checkpoint_interval = Millis(1000);
  settings.options.segments_kept = 2;
  settings.options.results_kept = 100;
  return error == std::errc() && *end == '\0' && settings.rate >= 0.01 && settings.rate <= 1e6;
}

}  // namespace

// Data stay bounded, so that a test can go on for days. Time-outs are generous.
Options Settings::Defaults() {
  Options options;
  options.buffer_records = 32;
  options.fetch_interval = Millis(10);
  options.checkpoint_interval = Millis(250);
  options.checkpoint_timeout = Millis(60'000);
  options.segments_kept = 2;
  options.results_kept = 100;
  options.read_attempts = 2;
  options.watermark_interval = Millis(50);
  options.cost.map = Micros(7000);
  options.cost.merge = Micros(6000);
  options.cost.entry_write = Micros(500);
  options.cost.table_row = Millis(10);
  return options;
}

Parsed Parse(int argc, char** argv, Settings& settings, std::string& message) {
  for (int i = 1; i < argc; ++i) {
    const std::string name = argv[i];
    if (name == "--help") {
      message = Help();
      return Parsed::kHelp;
    }
    if (name == "--ordinary") {
      if (MakeOrdinary(settings, i + 1 < argc ? argv[++i] : "")) continue;
      message = name + " wants a rate from 0.01 to 1000000";
      return Parsed::kWrong;
    }
    const Flag* flag = nullptr;
    for (const Flag& known : Flags()) {
      if (name == known.name) flag = &known;
    }
    if (flag == nullptr) {
      message = "unknown option " + name + "; --help tells which there are";
      return Parsed::kWrong;
    }
    const char* text = i + 1 < argc ? argv[++i] : "";
    int value = 0;
    const auto [end, error] = std::from_chars(text, text + std::strlen(text), value);
    if (error != std::errc() || *end != '\0' || value < flag->least || value > kLargest) {
      message = name + " wants a number from " + std::to_string(flag->least) + " to " + std::to_string(kLargest) +
                ", not '" + text + "'";
      return Parsed::kWrong;
    }
    flag->set(settings, value);
  }
  return Parsed::kRun;
}

}  // namespace streamjob::soak

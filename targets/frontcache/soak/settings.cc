#include "settings.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <iterator>

namespace frontcache::soak {
namespace {

constexpr Load kLoads[] = {
    {.name = "mixed", .pages = 60, .feeds = 10, .reports = 3, .commits = 6},
    {.name = "pages", .pages = 200, .feeds = 0, .reports = 0, .commits = 20},
    {.name = "feeds", .pages = 0, .feeds = 25, .reports = 0, .commits = 0},
};

struct Setting {
  const char* name;
  const char* help;  // Empty: for the programs that `soak` starts.
  int least;
  int most;
  void (*set)(Settings& settings, int value);
};

constexpr int kPortMax = 65'535;

constexpr Setting kSettings[] = {
    {"--followers", "caches that follow the first one", 0, 20, [](Settings& s, int value) { s.followers = value; }},
    {"--coalesce", "1: of the threads that miss an object one reads it; 0: each does", 0, 1,
     [](Settings& s, int value) { s.options.coalesce = value == 1; }},
    {"--partial-pages", "1: a page may lack objects", 0, 1,
     [](Settings& s, int value) { s.options.partial_pages = value == 1; }},
    {"--feed-attempts", "how often a front-end asks for a feed", 1, 20,
     [](Settings& s, int value) { s.options.feed_attempts = value; }},
    {"--keep-sessions", "0: a session with the database for each request", 0, 1,
     [](Settings& s, int value) { s.keep_sessions = value == 1; }},
    {"--max-sessions", "sessions that the database takes", 1, 100'000,
     [](Settings& s, int value) { s.options.max_sessions = static_cast<size_t>(value); }},
    {"--grant-us", "what it costs the database to read one grant of a user who logs in", 0, 100'000,
     [](Settings& s, int value) { s.options.cost.grant = Micros(value); }},
    {"--read-us", "what it costs the database to read one row of an object", 0, 100'000,
     [](Settings& s, int value) { s.options.cost.row_read = Micros(value); }},
    {"--shipped", "1: the time-outs and limits of src/options.h, and no costs; it goes before other options", 1, 1,
     [](Settings& s, int) { s.options = Options(); }},
    {"--follower-port", "", 1, kPortMax,
     [](Settings& s, int value) { s.follower_port = static_cast<uint16_t>(value); }},
    {"--port", "", 1, kPortMax, [](Settings& s, int value) { s.port = static_cast<uint16_t>(value); }},
    {"--cache-port", "", 1, kPortMax, [](Settings& s, int value) { s.cache_port = static_cast<uint16_t>(value); }},
    {"--database-port", "", 1, kPortMax,
     [](Settings& s, int value) { s.database_port = static_cast<uint16_t>(value); }},
};

int ToNumber(const Setting& setting, const char* text) {
  int value = 0;
  const char* end = text + std::strlen(text);
  const auto [at, error] = std::from_chars(text, end, value);
  if (error == std::errc() && at == end && value >= setting.least && value <= setting.most) return value;
  throw UsageError(std::string(setting.name) + " needs a number from " + std::to_string(setting.least) + " to " +
                   std::to_string(setting.most));
}

Load LoadOf(const std::string& name) {
  const auto load = std::ranges::find(kLoads, name, [](const Load& one) { return std::string(one.name); });
  if (load == std::end(kLoads)) throw UsageError("--load is mixed, pages or feeds");
  return *load;
}

// Every feature in use. Time-outs, limits and costs are as they are shipped.
void MakeOrdinary(Settings& settings, const char* text) {
  double rate = 0;
  const char* end = text + std::strlen(text);
  const auto [at, error] = std::from_chars(text, end, rate);
  if (error != std::errc() || at != end || !(rate >= 0.01 && rate <= 1e6)) {
    throw UsageError("--ordinary needs a rate from 0.01 to 1000000");
  }
  settings.rate = rate;
  settings.all_round = true;
  settings.options = Options();
  settings.threads = 64;  // Requests find a thread while others wait for a time-out; all fit into max_sessions.
  settings.patience.reset();
}

}  // namespace

// A fleet whose database is busy, but not too much.
Settings::Settings() : load(kLoads[0]) {
  options.item_ttl = std::chrono::hours(1);
  options.get_timeout = Millis(250);
  options.link_timeout = Millis(350);
  options.coalesce = true;
  options.coalesce_timeout = Millis(250);
  options.fill_timeout = Millis(250);
  options.feed_timeout = Millis(250);
  options.report_timeout = Millis(100);
  options.report_queue_max = 4;
  options.commit_timeout = Millis(1000);
  options.workers = 1;
  options.dial_timeout = Millis(200);
  options.dial_pause = Millis(10);
  options.cost = {.row_read = Micros(300),
                  .row_scan = Micros(1500),
                  .row_report = Micros(500),
                  .row_write = Micros(1000),
                  .grant = Micros(0),
                  .item_copy = Micros(15'000)};
}

std::string UsageOfFleet() {
  std::string text = "  --load            mixed, pages or feeds: what users ask for\n";
  text += "  --ordinary        requests per second, with --shipped 1 and front-ends of all kinds\n";
  for (const Setting& setting : kSettings) {
    if (*setting.help == '\0') continue;
    text += std::string("  ") + setting.name + std::string(18 - std::strlen(setting.name), ' ') + setting.help + "\n";
  }
  return text;
}

Settings Parse(int argc, char** argv) {
  Settings settings;
  for (int i = 1; i < argc; i += 2) {
    const std::string name = argv[i];
    const char* value = i + 1 < argc ? argv[i + 1] : "";
    if (name == "--load") {
      settings.load = LoadOf(value);
    } else if (name == "--ordinary") {
      MakeOrdinary(settings, value);
    } else if (name == "--table") {
      settings.table = value;
    } else {
      const auto setting = std::ranges::find(kSettings, name, [](const Setting& one) { return std::string(one.name); });
      if (setting == std::end(kSettings)) throw UsageError("there is no option " + name);
      setting->set(settings, ToNumber(*setting, value));
    }
  }
  return settings;
}

}  // namespace frontcache::soak

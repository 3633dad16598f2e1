#include "config/soaks/timeouts.h"

#include <algorithm>
#include <array>

#include "config/entry.h"
#include "config/input/limits.h"

namespace csnake::config {
namespace {

constexpr std::array<TimeoutKey, 9> kKeys = {{{"setup", &Timeouts::setup_ns},
                                              {"ready", &Timeouts::ready_ns},
                                              {"ready_command", &Timeouts::ready_command_ns},
                                              {"load", &Timeouts::load_ns},
                                              {"health_command", &Timeouts::health_command_ns},
                                              {"event", &Timeouts::event_ns},
                                              {"reach", &Timeouts::reach_ns},
                                              {"stop", &Timeouts::stop_ns},
                                              {"frozen", &Timeouts::frozen_ns}}};
constexpr int64_t kLongestNs = int64_t{7} * 24 * 3600 * 1'000'000'000;  // Its milliseconds must fit an int.

}  // namespace

std::span<const TimeoutKey> TimeoutKeys() { return kKeys; }

std::string LimitText(const Timeouts& timeouts, int64_t Timeouts::* limit) {
  return FormatDuration(timeouts.*limit) + " (the soak's timeouts." +
         std::ranges::find(kKeys, limit, &TimeoutKey::limit)->name + ")";
}

void ReadTimeouts(const Config& config, Entry& entry, Soak& soak) {
  if (!entry.Has("timeouts")) return;
  std::array<std::string_view, kKeys.size()> names;
  std::ranges::transform(kKeys, names.begin(), &TimeoutKey::name);
  Entry timeouts(config, entry.At("timeouts"), "timeouts", names);
  for (const TimeoutKey& key : kKeys) {
    if (!timeouts.Has(key.name)) continue;
    std::string text;
    timeouts.Text(key.name, text);
    const int64_t limit_ns = soak.timeouts.*key.limit = ParseDuration(text).value_or(0);
    if (timeouts.End() && (limit_ns <= 0 || limit_ns > kLongestNs))
      timeouts.Complain(key.name, "expected a duration above 0 and up to 7d, such as 500ms, 30s or 2m, not \"" +
                                      input::Excerpt(text) + "\"");
  }
  entry.Take(timeouts);
}

}  // namespace csnake::config

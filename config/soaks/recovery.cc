#include "config/soaks/recovery.h"

#include <algorithm>
#include <array>
#include <functional>

#include "config/entry.h"
#include "config/input/limits.h"
#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"

namespace csnake::config {
namespace {

constexpr std::array<std::string_view, 2> kKeys = {"unavailable", "back"};

int64_t ReadBound(Entry& bounds, const char* key) {
  if (!bounds.Has(key)) return 0;
  std::string text;
  bounds.Text(key, text);
  const int64_t bound_ns = ParseDuration(text).value_or(0);
  if (bounds.End() && bound_ns <= 0)
    bounds.Complain(key, "expected a duration above 0, such as 45s or 2m, not \"" + input::Excerpt(text) + "\"");
  return bound_ns;
}

// Empty when the bounds can be measured for some of `events`.
std::string WhyUnmeasured(const RecoveryBounds& bounds, const Soak& soak, std::span<const SoakEvent> events) {
  if (bounds == RecoveryBounds()) return "";
  if (events.empty()) return "it bounds events, and the soak has none";
  if (bounds.unavailable_ns > 0 && !soak.ReportsHealth()) return "unavailable needs the soak's `health`";
  if (bounds.back_ns > 0 && std::ranges::none_of(events, std::bind_front(MeasuresBack, std::cref(soak))))
    return "back cannot be measured: a killed server never comes back, and a pause or a command needs `signals`";
  return "";
}

}  // namespace

RecoveryBounds ReadRecovery(const Config& config, Entry& entry) {
  if (!entry.Has("recovery")) return {};
  Entry bounds(config, entry.At("recovery"), "recovery", kKeys);
  const RecoveryBounds read{.unavailable_ns = ReadBound(bounds, "unavailable"), .back_ns = ReadBound(bounds, "back")};
  entry.Take(bounds);
  return read;
}

void CheckRecovery(Entry& entry, const Soak& soak) {
  if (const std::string why = WhyUnmeasured(soak.recovery, soak, soak.events); entry.End() && !why.empty())
    entry.Complain("recovery", why);
  for (size_t i = 0; i < soak.events.size() && entry.End(); ++i)
    if (const std::string why = WhyUnmeasured(soak.events[i].recovery, soak, {&soak.events[i], 1}); !why.empty())
      entry.Complain(entry.At("events").Items()[i]["recovery"], "events: recovery: " + why);
}

bool MeasuresBack(const Soak& soak, const SoakEvent& event) {
  return !Kills(event) && (Restarts(event) || !soak.signals.empty());
}

}  // namespace csnake::config

#include "config/asked.h"

#include <algorithm>

#include "disturb/stress.h"

namespace csnake::config {

const SoakEvent* FindEvent(const Soak& soak, std::string_view name) {
  for (const auto* events : {&soak.events, &soak.unasked_events, &soak.double_events})
    if (const auto found = std::ranges::find(*events, name, &SoakEvent::name); found != events->end()) return &*found;
  return nullptr;
}

std::vector<SoakEvent> AllEventsOf(const Soak& soak) {
  std::vector<SoakEvent> all = soak.events;
  all.insert(all.end(), soak.unasked_events.begin(), soak.unasked_events.end());
  return all;
}

bool IsLengthened(const Soak& soak, const SoakEvent& event, int64_t length_ns) {
  constexpr int64_t kLongestAskedNs = 600'000'000'000, kTimeouts = 3;
  return event.length_ns == 0 && length_ns > std::max(kLongestAskedNs, kTimeouts * soak.longest_timeout_ns);
}

bool Asks(const Soak& soak, const model::Condition& condition, const model::Trigger& trigger, bool is_unseen) {
  for (const std::string_view name : disturb::ConditionsOf(disturb::SlowedSite(condition, trigger), is_unseen))
    if (name != disturb::kCost && !(soak.names_conditions && std::ranges::count(soak.conditions, name) > 0))
      return false;
  if (const auto named = std::ranges::find(soak.events, trigger.event, &SoakEvent::name); named != soak.events.end())
    return !IsLengthened(soak, *named, trigger.length_ns);
  return FindEvent(soak, trigger.event) == nullptr;
}

}  // namespace csnake::config

#include "config/soaks/find_event.h"

#include <algorithm>

#include "model/disturb/trigger.h"

namespace csnake::config {

const SoakEvent* FindEvent(const Soak& soak, std::string_view name) {
  for (const auto* events : {&soak.events, &soak.searched_events, &soak.double_events})
    if (const auto found = std::ranges::find(*events, name, &SoakEvent::name); found != events->end()) return &*found;
  return nullptr;
}

std::vector<SoakEvent> AllEventsOf(const Soak& soak) {
  std::vector<SoakEvent> all = soak.events;
  all.insert(all.end(), soak.searched_events.begin(), soak.searched_events.end());
  const auto kinds = disturb::Triggers();
  std::ranges::stable_sort(all, {}, [&](const SoakEvent& event) {
    return event.automatic ? std::ranges::find(kinds, disturb::TriggerNamed(event.kind)) - kinds.begin() : -1;
  });
  return all;
}

bool IsLengthened(const Soak& soak, const SoakEvent& event, int64_t length_ns) {
  constexpr int64_t kLongestRequiredNs = 600'000'000'000, kTimeouts = 3;
  return event.length_ns == 0 && length_ns > std::max(kLongestRequiredNs, kTimeouts * soak.longest_timeout_ns);
}

bool IsSearched(const Soak& soak, const model::Trigger& trigger) {
  if (const auto required = std::ranges::find(soak.events, trigger.event, &SoakEvent::name);
      required != soak.events.end())
    return IsLengthened(soak, *required, trigger.length_ns);
  return FindEvent(soak, trigger.event) != nullptr;
}

}  // namespace csnake::config

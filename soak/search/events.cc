#include "soak/search/events.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "config/victims.h"
#include "model/activity.h"
#include "soak/judge/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {

using model::Trigger;

Trigger FirstTrigger(const config::SoakEvent& event) {
  return {.event = event.name,
          .length_ns = event.length_ns > 0 ? event.length_ns : config::KindOf(event).length.count()};
}

Trigger LongTrigger(const config::SoakEvent& event, int64_t timeout_ns) {
  Trigger trigger = FirstTrigger(event);
  if (trigger.length_ns > 0 && event.length_ns == 0)
    trigger.length_ns = std::max(trigger.length_ns, LongPauseNs(timeout_ns));
  return trigger;
}

bool MayTryUnasked(const Subject& subject, const SweepOptions& options, const Trigger& trigger) {
  return options.events.contains(trigger.event) || (!subject.conditions.empty() && !options.as_configured);
}

// Each kind is tried on one member before any kind on a second member, and its second length comes two rounds later.
// With hooks, stalls and costs tell more.
void WantUnaskedEvents(const Searched& soak, std::vector<Wanted>& wanted) {
  std::map<std::string, int> members;  // By kind.
  std::multimap<int, Trigger> by_round;
  for (const config::SoakEvent& event : soak.subject.unasked_events) {
    const Trigger first = FirstTrigger(event);
    if (!IsChosen(first, soak.options) || !MayTryUnasked(soak.subject, soak.options, first)) continue;
    // Simulated time takes hardly longer for the long event. In real time the short event ends minutes sooner.
    std::array lengths = {LongTrigger(event, soak.subject.longest_timeout_ns), first};
    if (soak.clock() == model::Clock::kReal) std::ranges::reverse(lengths);
    const int round = members[event.kind]++;
    by_round.emplace(round, lengths.front());
    by_round.emplace(round + 2, lengths.back());
  }
  const int likely_rounds = soak.subject.LacksHooks(model::kAllServers) ? kLikelyRounds : 0;
  for (const auto& [round, trigger] : by_round)
    if (SweepIn(soak.table.Row({}, trigger), trigger.length_ns) == nullptr)
      wanted.push_back(
          soak.Explore({soak.subject.setup, trigger}, round < likely_rounds ? Priority::kLikely : Priority::kRest));
}

}  // namespace csnake::soak

#include "soak/search/events.h"

#include <algorithm>
#include <map>
#include <string>

#include "config/soaks/victims.h"
#include "model/runs/activity.h"
#include "soak/judge/levels.h"
#include "soak/tolerance.h"
#include "soak/tuning.h"

namespace csnake::soak {

using model::Trigger;

namespace {

// A system without a failover stays down as long as a server is away, so a kill would tell the same again as an outage.
// A kill therefore waits until the automatic events of the required set have shown a failover.
bool MayKill(const Searched& soak) {
  return std::ranges::all_of(soak.subject.events, [&](const config::SoakEvent& event) {
    const Trigger trigger{.event = event.name};
    return !event.automatic || !event.of_server || config::KindOf(event).is_rare ||
           (!soak.table.Row({}, trigger).empty() &&
            std::ranges::none_of(ResultsOf(soak.table, trigger), &model::EventResult::no_failover));
  });
}

bool MayTry(const Searched& soak, const config::SoakEvent& event) {
  if (!IsChosen({.event = event.name}, soak.options)) return false;
  if (soak.options.events.contains(event.name)) return true;
  return !soak.subject.conditions.empty() && !soak.options.as_configured &&
         (config::KindOf(event).fate != disturb::Fate::kStaysAway || MayKill(soak));
}

bool IsFurtherAbsence(const Subject& subject, const std::string& name) {
  const auto is_absence = [](const config::SoakEvent& one) {
    return one.by_default && config::KindOf(one).length.count() > 0;
  };
  const auto event = std::ranges::find(subject.events, name, &config::SoakEvent::name);
  return event != subject.events.end() && is_absence(*event) &&
         std::any_of(subject.events.begin(), event,
                     [&](const config::SoakEvent& one) { return is_absence(one) && one.victims == event->victims; });
}

// Each kind is tried once on each role. Identical replicas and the second length come last, and with hooks all of them do,
// because stalls and costs tell more.
Priority PriorityOf(const Searched& soak, const Trigger& trigger, bool is_long) {
  // Simulated time takes hardly longer for the long event. In real time the short event ends minutes sooner.
  const bool is_simulated = soak.clock() == model::Clock::kSimulated;
  if (is_long != is_simulated || !soak.subject.LacksHooks(model::kAllServers) || !soak.IsOfRole(trigger))
    return Priority::kRest;
  // An absence of minutes shows the largest recovery and what grows.
  return is_simulated && trigger.length_ns > kSimulatedPatientNs && !soak.subject.IsRare(trigger) ? Priority::kNext
                                                                                                  : Priority::kLikely;
}

// Leases, logs and backoffs that last for minutes give no sign of that in a shorter absence.
void WantAbsencesOfAnHour(const Searched& soak, std::vector<Wanted>& wanted) {
  if (soak.subject.survey.speed * kCheapAbsenceNs < kLongestAbsenceNs) return;
  for (const auto events : {soak.subject.events, soak.subject.searched_events})
    for (const config::SoakEvent& event : events) {
      const Trigger trigger{.event = event.name, .length_ns = kLongestAbsenceNs};
      const Trials& row = soak.table.Row({}, trigger);
      const auto has_recovered = [](const model::Trial* one) { return one->outcome == model::Outcome::kRecovered; };
      if (config::KindOf(event).is_absence && event.length_ns == 0 && event.automatic && !row.empty() &&
          std::ranges::all_of(row, has_recovered) && SweepIn(row, trigger.length_ns) == nullptr &&
          soak.IsOfRole(trigger) && IsChosen(trigger, soak.options))
        wanted.push_back(soak.Explore({soak.subject.setup, trigger}, Priority::kRest));
    }
}

}  // namespace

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

void WantSearchedEvents(const Searched& soak, std::vector<Wanted>& wanted) {
  for (const bool is_first_length : {true, false})
    for (const config::SoakEvent& event : soak.subject.searched_events) {
      const bool is_long = is_first_length == (soak.clock() == model::Clock::kSimulated);
      const Trigger trigger = is_long ? LongTrigger(event, soak.subject.longest_timeout_ns) : FirstTrigger(event);
      if (SweepIn(soak.table.Row({}, trigger), trigger.length_ns) == nullptr && MayTry(soak, event))
        wanted.push_back(soak.Explore({soak.subject.setup, trigger}, PriorityOf(soak, trigger, is_long)));
    }
}

void PostponeFurtherAbsences(const Searched& soak, std::span<Wanted> wanted) {
  if (soak.options.required_first) return;
  for (Wanted& one : wanted)
    if (const Trigger& trigger = one.plan.trigger; soak.subject.IsRare(trigger)) {
      one.priority = std::max(one.priority, Priority::kLikely);
    } else if (IsFurtherAbsence(soak.subject, trigger.event)) {
      const bool is_long = trigger.length_ns > FirstTrigger(*soak.subject.FindEvent(trigger.event)).length_ns;
      one.priority = std::max(one.priority, PriorityOf(soak, trigger, is_long));
    }
}

void WantLongerAbsences(const Searched& soak, std::vector<Wanted>& wanted) {
  if (soak.clock() != model::Clock::kSimulated) return;
  std::map<std::vector<std::string>, const model::Trial*> longest;  // By its victims.
  for (const auto& [key, row] : soak.table.rows())
    if (const config::SoakEvent* event = soak.subject.FindEvent(key.second.event);
        key.first.IsNone() && event != nullptr && event->of_server && event->length_ns == 0 &&
        !soak.subject.IsRare(key.second))
      for (const model::Trial* trial : row)
        if (const model::Trial*& known = longest[event->victims];
            known == nullptr || trial->trigger.length_ns > known->trigger.length_ns)
          known = trial;
  for (const auto& [victims, trial] : longest) {
    const int64_t length_ns = trial->trigger.length_ns;
    if (trial->outcome != model::Outcome::kRecovered || !trial->grows || length_ns <= kSimulatedPatientNs ||
        length_ns >= kLongestAbsenceNs || !IsChosen(trial->trigger, soak.options))
      continue;
    const int64_t longer_ns = std::min(kLongestAbsenceNs, static_cast<int64_t>(kLeap) * length_ns);
    // It goes before the stresses only if it will take no longer than one of their trials.
    const Priority of_role =
        kLeap * static_cast<double>(trial->real_ns) <= kQuickTrialNs ? Priority::kNext : Priority::kLikely;
    wanted.push_back(soak.Explore({soak.subject.setup, WithLength(trial->trigger, longer_ns)},
                                  soak.IsOfRole(trial->trigger) ? of_role : Priority::kRest));
  }
  WantAbsencesOfAnHour(soak, wanted);
}

}  // namespace csnake::soak

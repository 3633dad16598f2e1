#include "soak/search/stalls.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "model/runs/activity.h"
#include "soak/judge/levels.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Trial;
using model::Trigger;

bool IsUnreached(const Trials& row) {
  return std::ranges::any_of(row, [](const Trial* trial) {
    return trial->role == model::TrialRole::kSweep && trial->outcome == model::Outcome::kNotMade && !trial->is_void &&
           trial->effect != 0U;
  });
}

// Counts differ from survey to survey, so a loop that has had a first stall stands for its thread in the next call too.
std::vector<const Reached*> LoopsOf(const Subject& subject, const Table& table, const SweepOptions& options) {
  std::vector<const Reached*> loops;
  std::map<const Reached*, int64_t> first_ns;
  for (const Reached& loop : subject.survey.reached) {
    const Trials& row = table.Row({}, loop.trigger);
    if (loop.roles.empty() || IsUnreached(row) || !IsChosen(loop.trigger, options)) continue;
    const Trial* first = SweepIn(row, kStallNs.front());
    first_ns[loops.emplace_back(&loop)] = first != nullptr ? first->made_ns : INT64_MAX;
  }
  std::ranges::stable_sort(loops, {}, [&](const Reached* loop) { return first_ns.at(loop); });
  return loops;
}

}  // namespace

// The time-out that a pause fires is in another server, or in the load. Real time is too dear for the latter alone.
std::vector<Trigger> BlindPauses(const Subject& subject, const SweepOptions& options) {
  const std::vector<Reached>& reached = subject.survey.reached;
  const bool lacks_hooks = subject.LacksHooks(model::kAllServers);
  const bool load_lacks_them =
      subject.survey.clock == model::Clock::kSimulated && std::ranges::none_of(reached, &Reached::of_load);
  std::vector<Trigger> pauses;
  for (const config::SoakEvent& event : subject.events)
    if (LongTrigger(event, 0) != FirstTrigger(event) && subject.longest_timeout_ns == 0 &&
        (lacks_hooks || (event.of_server && load_lacks_them)) && IsChosen({.event = event.name}, options))
      pauses.push_back(LongTrigger(event, 0));
  return pauses;
}

// The loops of findings in their busiest process; then, for each kind of thread, the busiest loop that fewest others
// run. A stall in code that clients share would stop them too, and so take the load away.
std::vector<const Reached*> FirstLoops(const Subject& subject, const Table& table, const SweepOptions& options) {
  std::vector<const Reached*> loops = LoopsOf(subject, table, options), chosen;
  std::set<size_t> roles;
  for (const model::Fault& fault : options.first) {
    const auto loop = std::ranges::find_if(loops, [&](const Reached* one) { return one->trigger.fault == fault; });
    if (loop == loops.end() || std::ranges::any_of(chosen, [&](auto* one) { return one->roles == (*loop)->roles; }))
      continue;
    chosen.push_back(*loop);
    if ((*loop)->roles.size() == 1) roles.insert(*(*loop)->roles.begin());
  }
  std::ranges::stable_sort(loops, {}, [](const Reached* loop) { return loop->roles.size(); });
  for (const Reached* loop : loops) {
    if (std::ranges::includes(roles, loop->roles) || std::ranges::count(chosen, loop) > 0) continue;
    chosen.push_back(loop);
    roles.insert(loop->roles.begin(), loop->roles.end());
  }
  return chosen;
}

HeadroomOfThreads HeadroomOfFirst(std::span<const Reached* const> first, const Table& table) {
  HeadroomOfThreads margins;
  for (const Reached* loop : first)
    if (const Trial* stall = SweepIn(table.Row({}, loop->trigger), kStallNs.front()))
      for (const size_t role : loop->roles)
        std::ranges::copy_if(stall->margins, std::back_inserter(margins[role]),
                             [](const model::Margin& margin) { return margin.fires_after_ns > 0; });
  return margins;
}

int64_t BeyondTimeOutsNs(const Reached& loop, const HeadroomOfThreads& margins, model::Clock clock) {
  int64_t length_ns = kStallNs.front();
  for (const size_t role : loop.roles)
    if (const auto some = margins.find(role); some != margins.end())
      length_ns = std::max(length_ns, OutlastingAll(some->second, clock));
  return length_ns;
}

void WantStalls(const Subject& subject, const Table& table, const SweepOptions& options,
                std::span<const Reached* const> first, std::vector<Wanted>& wanted) {
  const auto want = [&](Priority priority, const Trigger& trigger, int64_t length_ns) {
    const Trials& row = table.Row({}, trigger);
    if (!IsUnreached(row) && SweepIn(row, length_ns) == nullptr)
      wanted.push_back(
          {{.setup = subject.setup, .trigger = WithLength(trigger, length_ns), .clock = subject.survey.clock},
           priority});
  };

  std::vector<Trigger> triggers;
  for (const config::SoakEvent& event : subject.events)
    if (IsChosen({.event = event.name}, options)) triggers.push_back(FirstTrigger(event));
  for (const Reached* loop : first) triggers.push_back(WithLength(loop->trigger, kStallNs.front()));
  for (const Trigger& trigger : triggers) {
    want(Priority::kFirst, trigger, trigger.length_ns);
    const Trial* made = SweepIn(table.Row({}, trigger), trigger.length_ns);
    if (made == nullptr || trigger.length_ns == 0 || made->fixed_length) continue;
    // A longer stall is not always worse: it may end in a clean restart where a short one tips the system over.
    for (const int64_t length_ns : ShorterLengths(*made, false) | std::views::reverse)
      want(Priority::kRest, trigger, length_ns);
    for (const int64_t length_ns : LengthsFor(NotFired(*made)))
      if (length_ns <= PatientNs(made->clock))
        want(Priority::kLikely, trigger, length_ns);
      else if (subject.May("clocks") && !options.as_configured)
        want(Priority::kLast, trigger, length_ns);
  }

  // In real time the shorter one runs beside the longer, whose confirmation would have to wait for it.
  for (const Trigger& pause : BlindPauses(subject, options)) {
    want(Priority::kNext, pause, kBlindNs.back());
    want(subject.survey.clock == model::Clock::kReal ? Priority::kNext : Priority::kRest, pause, kBlindNs.front());
  }
  const HeadroomOfThreads margins = HeadroomOfFirst(first, table);
  const auto is_long = [](const Trial* trial) { return trial->trigger.length_ns >= kStallNs.front(); };
  for (const Reached& one : subject.survey.reached) {
    if (model::IsActivity(one.trigger.fault.value_or(model::Fault())) || !IsChosen(one.trigger, options) ||
        std::ranges::any_of(table.Row({}, one.trigger), is_long))
      continue;
    // An error that the code decides on without its reason confirms nothing, but it puts a stitched cycle to the test.
    const Priority priority = one.trigger.IsFromOutside() ? Priority::kRest : Priority::kLast;
    if (one.roles.empty())
      want(options.IsFirst(one.trigger.fault) ? Priority::kLikely : priority, one.trigger, kStallNs.back());
    else if (std::ranges::count(first, &one) == 0)
      want(Priority::kRest, one.trigger, BeyondTimeOutsNs(one, margins, subject.survey.clock));
  }
}

}  // namespace csnake::soak

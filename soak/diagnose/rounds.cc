#include "soak/diagnose/rounds.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <ranges>
#include <set>
#include <utility>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Action;
using model::Occurrence;
using model::Step;
using model::StepKind;
using Steps = std::vector<Step>;
using Repeats = std::map<size_t, Repeat>;

constexpr int64_t kMomentNs = kSecond;             // A node logs, closes and cleans up within this time.
constexpr int64_t kInstantNs = 20 * kMillisecond;  // The same where many rounds are under way.
constexpr size_t kStepsShown = 24, kLinesShown = 3;

bool Opens(const Action& action) { return action.kind == StepKind::kConnect || action.kind == StepKind::kStart; }

bool Closes(const Action& action) {
  return IsEnding(action) || action.kind == StepKind::kClosed || action.kind == StepKind::kError;
}

// It ends what began before its round.
bool IsLeftOver(const Step& step) { return !IsTraffic(ActionOf(step)) && step.age_ns > step.at_ns + kMomentNs; }

// Each action stands once, where it first occurs. Traffic has its sum.
Steps Gather(const Observed& instance, Period period, const std::function<bool(const Occurrence&)>& belongs) {
  Steps steps = {};
  std::map<size_t, size_t> places;
  for (const Occurrence& one : instance.In(period)) {
    if (!belongs(one)) continue;
    const auto [place, is_new] = places.try_emplace(one.action, steps.size());
    if (is_new) {
      steps.push_back(StepOf(instance.trace, one, period.begin_ns));
    } else if (Step& step = steps[place->second]; IsTraffic(ActionOf(step))) {
      step.sent += one.sent;
      step.received += one.received;
    } else {
      step.times += one.times;
      if (!one.line.empty() && step.lines.size() < kLinesShown) step.lines.push_back(one.line);
    }
  }
  return steps;
}

// The steps on one connection or of one process, and the lines and errors that come with them.
Steps Follow(const Observed& instance, Period period, uint64_t subject, const std::function<bool(size_t)>& is_telling) {
  std::vector<const Occurrence*> own;
  for (const Occurrence& one : instance.In(period))
    if (one.subject == subject) own.push_back(&one);
  const model::Trace& trace = instance.trace;
  Steps steps = Gather(instance, period, [&](const Occurrence& one) {
    const auto is_beside = [&](const Occurrence* step) {
      return std::abs(step->at_ns - one.at_ns) <= kInstantNs &&
             trace.ActionOf(*step).node == trace.ActionOf(one).node && !IsTraffic(trace.ActionOf(*step));
    };
    return one.subject == subject ||
           (one.subject == 0 && is_telling(one.action) && std::ranges::any_of(own, is_beside));
  });
  for (Step& step : steps) step.times = 1;
  return steps;
}

// The end of a connection or a process that belongs to an occurrence of the marker. Null: there is none.
const Occurrence* EndingBeside(const Observed& failed, const Repeats& repeats, const Occurrence& marker) {
  const Action& own = failed.trace.ActionOf(marker);
  if (marker.subject != 0 && Closes(own)) return &marker;
  const Occurrence* best = nullptr;
  const auto place = [&](const Occurrence& one) {
    const Action& action = failed.trace.ActionOf(one);
    return std::tuple(action.node != own.node, InvolvesLoad(action), std::abs(one.at_ns - marker.at_ns));
  };
  for (const Occurrence& one : failed.In({marker.at_ns - kMomentNs, marker.at_ns + kMomentNs})) {
    const Action& action = failed.trace.ActionOf(one);
    if (one.subject != 0 && repeats.contains(one.action) && Closes(action) &&
        (action.node == own.node || action.peer == own.node) && (best == nullptr || place(one) < place(*best)))
      best = &one;
  }
  return best;
}

struct FailingRound {
  Steps steps = {};
  int64_t failure_ns = 0;  // From its beginning.
  const Action* marker = nullptr;
  const Action* ending = nullptr;  // It may be null.
  bool overlaps = false;
};

// Without a connection or a process to follow, a round begins after its longest pause.
int64_t AfterLongestPause(const Observed& failed, Period period,
                          const std::function<bool(const Occurrence&)>& belongs) {
  int64_t begin_ns = period.end_ns - 1, longest_ns = -1, last_ns = period.begin_ns;
  for (const Occurrence& one : failed.In(period) | std::views::filter(belongs))
    if (const int64_t pause_ns = one.at_ns - std::exchange(last_ns, one.at_ns); pause_ns > longest_ns)
      std::tie(longest_ns, begin_ns) = std::pair(pause_ns, one.at_ns);
  return begin_ns;
}

// The last round may be cut off, and the first may still be part of the trigger.
FailingRound FailingRoundOf(const Observed& failed, const Repeats& repeats, const Repeat& marker) {
  const model::Trace& trace = failed.trace;
  const Occurrence& shown = *marker.bursts[marker.is_paced ? (marker.bursts.size() - 1) / 2 : marker.bursts.size() / 3];
  const Occurrence* const ending = EndingBeside(failed, repeats, shown);
  FailingRound round{.marker = &trace.ActionOf(shown), .ending = ending ? &trace.ActionOf(*ending) : nullptr};
  const bool is_of_load = InvolvesLoad(*round.marker) || (ending != nullptr && InvolvesLoad(*round.ending));
  const auto belongs = [&](const Occurrence& one) {
    const Action& action = trace.ActionOf(one);
    if (IsTraffic(action)) return action.kind == StepKind::kSend && ending != nullptr && one.subject == ending->subject;
    // The load's failures between the rounds of the servers are their effect.
    return repeats.contains(one.action) && (is_of_load || !InvolvesLoad(action));
  };
  const int64_t period_ns = std::max(marker.period_ns, kInstantNs);
  int64_t begin_ns = ending != nullptr ? ending->at_ns - ending->age_ns : 0;
  if (ending == nullptr || begin_ns < failed.trigger_ns)
    begin_ns = AfterLongestPause(failed, {shown.at_ns - period_ns, shown.at_ns + 1}, belongs);
  round.failure_ns = shown.at_ns - begin_ns;
  round.overlaps = ending != nullptr && 2 * round.failure_ns > 3 * period_ns;
  if (round.overlaps) {
    // A server may come to a connection long after its client has given up.
    round.steps = Follow(failed, {begin_ns, failed.watch.end_ns}, ending->subject,
                         [&](size_t action) { return repeats.contains(action); });
    std::erase_if(round.steps, [](const Step& step) { return step.kind == StepKind::kReceive; });
    if (std::ranges::none_of(round.steps, [&](const Step& step) { return ActionOf(step) == *round.marker; })) {
      round.steps.push_back(StepOf(trace, shown, begin_ns));
      std::ranges::stable_sort(round.steps, {}, &Step::at_ns);
    }
    return round;
  }
  const int64_t failed_ns = std::max(shown.at_ns, ending != nullptr ? ending->at_ns : 0);
  int64_t end_ns = std::max(begin_ns + period_ns, failed_ns + kInstantNs);
  // The next round begins when the action that opened this one comes again.
  if (const auto first = failed.In({begin_ns, begin_ns + 1}); !first.empty() && Opens(trace.ActionOf(first.front())))
    for (const Occurrence& one : failed.In({failed_ns + 1, end_ns + period_ns}))
      if (one.action == first.front().action) {
        end_ns = one.at_ns;
        break;
      }
  // Timers are not exact, so the next failure may come a little before the period is over.
  for (const Occurrence* burst : marker.bursts)
    if (burst->at_ns > failed_ns) end_ns = std::min(end_ns, burst->at_ns);
  round.steps = Gather(failed, {begin_ns, end_ns}, belongs);
  return round;
}

// The round of a healthy instance that begins as the failing one does. A recovery may fail at first, so its last counts.
Steps HealthyRoundIn(const Recovery& recovery, const FailingRound& failing, int64_t length_ns,
                     const std::map<Action, double>& usual) {
  const Observed& instance = *recovery.instance;
  std::vector<Action> actions;
  std::ranges::transform(instance.trace.actions, std::back_inserter(actions), InAnyNode);
  const Action opening = InAnyNode(ActionOf(failing.steps.front()));
  Period period = recovery.period;
  if (recovery.twin == model::Twin::kControl) period.end_ns -= period.LengthNs() / 2;  // The round has to end too.
  const auto candidates = instance.In(period) | std::views::reverse;
  const auto first =
      std::ranges::find_if(candidates, [&](const Occurrence& one) { return actions[one.action] == opening; });
  if (first == candidates.end()) return {};
  period = {first->at_ns, std::min(recovery.period.end_ns, first->at_ns + length_ns)};
  std::set<Action> own;
  std::set<std::string> nodes;
  for (const Step& step : failing.steps) {
    own.insert(InAnyNode(ActionOf(step)));
    nodes.insert(WithoutNumber(step.node));
  }
  const auto is_telling = [&](size_t number) {
    const Action& action = actions[number];
    return !IsTraffic(action) && (own.contains(action) || (nodes.contains(action.node) && !usual.contains(action) &&
                                                           (action.peer.empty() || nodes.contains(action.peer))));
  };
  Steps steps = failing.overlaps ? Follow(instance, period, first->subject, is_telling)
                                 : Gather(instance, period, [&](const Occurrence& one) {
                                     return IsTraffic(actions[one.action])
                                                ? first->subject != 0 && one.subject == first->subject
                                                : is_telling(one.action);
                                   });
  std::erase_if(steps, [](const Step& step) { return step.kind == StepKind::kReceive || IsLeftOver(step); });
  const Action marker = InAnyNode(*failing.marker);
  const bool has_failed =
      std::ranges::any_of(steps, [&](const Step& step) { return InAnyNode(ActionOf(step)) == marker; });
  return has_failed ? Steps() : steps;
}

// Returns how many it has marked.
int MarkShared(Steps& steps, const Steps& others) {
  std::set<Action> actions;
  for (const Step& other : others) actions.insert(InAnyNode(ActionOf(other)));
  for (Step& step : steps) step.is_shared = actions.contains(InAnyNode(ActionOf(step)));
  return static_cast<int>(std::ranges::count_if(steps, &Step::is_shared));
}

// A node says why it gives up, just before or after it does. So its first line or error of that moment which a healthy
// round lacks tells more than the marker.
Action FailingActionOf(const FailingRound& round, bool has_healthy) {
  if (round.marker->kind == StepKind::kLog && round.ending == nullptr) return *round.marker;
  const Step* best = nullptr;
  const auto place = [&](const Step& step) {
    return std::pair(step.at_ns > round.failure_ns + kInstantNs,
                     step.at_ns > round.failure_ns && !IsFailure(ActionOf(step)));
  };
  for (const Step& step : round.steps)
    if ((step.kind == StepKind::kLog || step.kind == StepKind::kError) && !step.is_shared &&
        step.node == round.marker->node && std::abs(step.at_ns - round.failure_ns) <= kMomentNs &&
        // A round that fails at once has all its lines in that moment, and only a healthy one tells them apart.
        (IsFailure(ActionOf(step)) || has_healthy || round.failure_ns > 2 * kMomentNs) &&
        (best == nullptr || place(step) < place(*best)))
      best = &step;
  if (best != nullptr) return ActionOf(*best);
  // It may also say so, and back off for a small part of the round before it closes.
  constexpr int kParts = 10;
  const auto before = std::ranges::find_last_if(
      round.steps, [&](const Step& step) { return step.node == round.marker->node && step.at_ns < round.failure_ns; });
  const bool has_said = has_healthy && IsEnding(*round.marker) && !before.empty() &&
                        before.front().kind == StepKind::kLog && !before.front().is_shared &&
                        kParts * (round.failure_ns - before.front().at_ns) < round.failure_ns;
  return has_said ? ActionOf(before.front()) : *round.marker;
}

// A talkative server repeats its settings and its stack traces in each round.
void Shorten(Steps& steps, const Action& kept) {
  if (steps.size() <= kStepsShown) return;
  const auto place = [&](size_t number) {
    const Step& step = steps[number];
    const bool is_indented = step.text.starts_with('\t') || step.text.starts_with("  ");
    if (ActionOf(step) == kept) return 0;
    return is_indented ? 5 : step.kind != StepKind::kLog ? 1 : step.is_shared ? 4 : IsFailure(ActionOf(step)) ? 2 : 3;
  };
  auto numbers = std::views::iota(size_t{0}, steps.size()) | std::ranges::to<std::vector>();
  std::ranges::stable_sort(numbers, {}, place);
  numbers.resize(kStepsShown);
  std::ranges::sort(numbers);
  steps = numbers | std::views::transform([&](size_t number) { return steps[number]; }) | std::ranges::to<Steps>();
}

}  // namespace

void AddRounds(const Observed& failed, const Repeats& repeats, const Repeat& marker,
               std::span<const Recovery> recoveries, const std::map<Action, double>& usual,
               model::Diagnosis& diagnosis) {
  FailingRound round = FailingRoundOf(failed, repeats, marker);
  const int64_t length_ns = std::max({2 * round.failure_ns, 2 * marker.period_ns, kMomentNs});
  int most = 0;
  for (const Recovery& recovery : recoveries) {
    Steps healthy = HealthyRoundIn(recovery, round, length_ns, usual);
    if (const int shared = MarkShared(healthy, round.steps); shared > most) {
      most = shared;
      diagnosis.healthy = std::move(healthy);
      diagnosis.twin = recovery.twin;
    }
  }
  MarkShared(round.steps, diagnosis.healthy);
  const Action failing = FailingActionOf(round, !diagnosis.healthy.empty());
  Shorten(round.steps, failing);
  Shorten(diagnosis.healthy, {});
  diagnosis.failing = std::move(round.steps);
  const auto first = [&](const auto& is_it) {
    const auto found = std::ranges::find_if(diagnosis.failing, is_it);
    return found == diagnosis.failing.end() ? std::nullopt : std::optional<size_t>(found - diagnosis.failing.begin());
  };
  diagnosis.fails = first([&](const Step& step) { return ActionOf(step) == failing; });
  if (!diagnosis.healthy.empty())
    diagnosis.departs = first([](const Step& step) { return !step.is_shared && !IsLeftOver(step); });
  diagnosis.overlaps = round.overlaps;
  diagnosis.rounds = marker.is_paced ? static_cast<int>(marker.bursts.size()) : marker.count;
  diagnosis.period_ns = marker.is_paced ? marker.period_ns : failed.watch.LengthNs() / marker.count;
}

}  // namespace csnake::soak

#include "campaign/feedback.h"

#include <algorithm>
#include <iterator>
#include <ranges>

#include "campaign/tuning.h"

namespace csnake::campaign {
namespace {

using model::Fault;
using model::Trial;

bool IsLoop(const Fault& fault) { return fault.kind == model::Kind::kDelay; }

// Long enough to trip every time-out that a sweep or the outage's own trigger can trip.
int64_t StallNs(const Trial& outage) { return std::max(std::end(kTriggerNs)[-1], outage.trigger.length_ns); }

// One failure ended with the trigger, and another one began only then: time-outs gave way to refusals. Otherwise the
// system fails as it did while it was slow, and may still be: a server that polls is overloaded without turning faster.
bool FailsOtherwise(const Trial& outage) {
  const auto ended = [&](const Fault& fault) {
    return !IsLoop(fault) && !model::HasOutcomes(fault.kind) && std::ranges::count(outage.persists, fault) == 0;
  };
  const model::Course& course = outage.course;
  const auto began = [&](const model::RateLine& rate) {
    // The trigger ends in its last window, or just before it.
    const auto during = rate.per_second | std::views::take(std::max(0, course.trigger_end - 2)) |
                        std::views::drop(course.trigger_begin);
    return rate.fault && !IsLoop(*rate.fault) && !during.empty() &&
           std::ranges::all_of(during, [&](double per_second) { return per_second <= rate.usual_high; });
  };
  return std::ranges::any_of(outage.rose, ended) && std::ranges::any_of(course.rates, began);
}

// True when a stall of one of its loops raised one of its errors or was not survived; and when nothing suggests damage.
bool MayFeedItself(std::span<const Trial> trials, const Trial& outage) {
  if (std::ranges::none_of(outage.persists, IsLoop) || !FailsOtherwise(outage)) return true;
  const auto persists = [&](const Fault& fault) { return std::ranges::count(outage.persists, fault) > 0; };
  return std::ranges::any_of(trials, [&](const Trial& stall) {
    const auto& fault = stall.trigger.fault;
    return stall.setup == outage.setup && fault && IsLoop(*fault) && persists(*fault) &&
           (stall.outcome == model::Outcome::kStayed || stall.outcome == model::Outcome::kDown ||
            std::ranges::any_of(stall.rose, [&](const Fault& rose) { return !IsLoop(rose) && persists(rose); }));
  });
}

}  // namespace

bool IsSurvivedStall(const Trial& trial) {
  return trial.outcome == model::Outcome::kRecovered && trial.trigger.fault && IsLoop(*trial.trigger.fault) &&
         trial.trigger.length_ns >= StallNs({});
}

bool LacksFeedback(std::span<const Trial> trials, const Trial& trial) {
  if (trial.outcome != model::Outcome::kStayed || MayFeedItself(trials, trial)) return false;
  return std::ranges::all_of(trial.persists | std::views::filter(IsLoop), [&](const Fault& loop) {
    return std::ranges::any_of(trials, [&](const Trial& stall) {
      return stall.setup == trial.setup && stall.trigger.fault == loop && IsSurvivedStall(stall) &&
             stall.trigger.length_ns >= StallNs(trial);
    });
  });
}

std::optional<model::Trigger> NextStall(std::span<const Trial> trials, const Trial& trial,
                                        const std::vector<Reached>& reached) {
  if (MayFeedItself(trials, trial)) return std::nullopt;
  std::optional<model::Trigger> next;
  for (const Fault& loop : trial.persists | std::views::filter(IsLoop)) {
    if (std::ranges::count(reached, loop, &Reached::fault) == 0) return std::nullopt;
    for (const Reached& where : reached) {
      if (next || where.fault != loop) continue;
      const model::Trigger stall{
          .fault = loop, .program = where.program, .instance = where.instance, .length_ns = StallNs(trial)};
      const auto is_it = [&](const Trial& made) { return made.setup == trial.setup && made.trigger == stall; };
      if (std::ranges::none_of(trials, is_it)) next = stall;
    }
  }
  return next;
}

}  // namespace csnake::campaign

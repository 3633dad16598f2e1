#include "gate/rules/bounds.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "model/figures.h"

namespace csnake::gate {
namespace {

using model::Outcome;
using model::Trial;

constexpr int64_t kMillisecond = 1'000'000;

struct Time {
  int64_t ns = 0;
  bool ended = false;  // Otherwise it may be longer than `ns`.

  auto operator<=>(const Time&) const = default;
};

std::optional<Time> TimeOf(Bound::Kind kind, const Trial& trial) {
  // A recovery that was only extrapolated has not ended.
  const bool recovered = model::IsBack(trial.outcome) && trial.recovery_ns <= trial.watched_ns;
  if (kind == Bound::Kind::kUnavailable) {
    const bool serves = recovered || (trial.health && 2 * trial.health->after >= trial.health->before);
    return trial.unavailable_ns.transform([&](int64_t ns) { return Time{ns, serves}; });
  }
  if (trial.back_ns) return Time{*trial.back_ns - trial.trigger.length_ns, true};
  const bool is_untimed = trial.health && !trial.unavailable_ns;
  return recovered || is_untimed ? std::nullopt : std::optional(Time{trial.watched_ns, false});
}

// The trials of one event at one length.
struct Tally {
  int over = 0;
  int of = 0;  // Those that tell.
  Time worst = {};
};

std::map<int64_t, Tally> TalliesOf(const Bound& bound, std::span<const Trial> trials) {
  std::map<int64_t, Tally> tallies;
  for (const Trial& trial : trials) {
    if (trial.setup != bound.setup || trial.trigger.event != bound.event || model::IsProbe(trial.role) ||
        !trial.knocked_out.empty() || trial.outcome == Outcome::kNotMade || trial.is_void)
      continue;
    Tally& tally = tallies[trial.trigger.length_ns];
    const Time time = TimeOf(bound.kind, trial).value_or(Time());
    tally.over += time.ns > bound.most_ns ? 1 : 0;
    tally.of += time.ns > bound.most_ns || time.ended ? 1 : 0;
    tally.worst = std::max(tally.worst, time);
  }
  return tallies;
}

const char* KeyOf(const Bound& bound) { return bound.kind == Bound::Kind::kBack ? "back" : "unavailable"; }

// Rounded minutes would hide by how much a bound is exceeded.
std::string Seconds(int64_t ns) { return fmt::format("{:.4g} s", static_cast<double>(ns) / 1e9); }

Violation ViolationOf(const Bound& bound, int64_t length_ns, const Tally& tally) {
  const std::string soak = ToText(store::SoakKeyOf(bound.setup));
  return {.kind = KeyOf(bound),
          .subject = soak + ", event " + bound.event,
          .words =
              fmt::format("{} {} {}{} with {}; {} of {} exceeded the {} of recovery.{}", soak,
                          bound.kind == Bound::Kind::kBack ? "was not back for" : "was unavailable for",
                          Seconds(tally.worst.ns), tally.worst.ended ? "" : " or more",
                          TriggerText({.trigger = {bound.event}, .stayed_ms = length_ns / kMillisecond}), tally.over,
                          model::Counted(static_cast<size_t>(tally.of), "trial"), Seconds(bound.most_ns), KeyOf(bound)),
          .with = tally.over,
          .with_of = tally.of,
          .bound_ms = bound.most_ns / kMillisecond,
          .measured_ms = tally.worst.ns / kMillisecond};
}

}  // namespace

void CheckBound(const Bound& bound, std::span<const Trial> trials, const Rules& rules, Judgement& judgement) {
  if (bound.most_ns == 0) return;
  const std::map<int64_t, Tally> tallies = TalliesOf(bound, trials);
  const auto add_gap = [&](const char* why) {
    AddGap(fmt::format("recovery.{} of {} was not measured for event {}: {}", KeyOf(bound),
                       ToText(store::SoakKeyOf(bound.setup)), bound.event, why),
           judgement);
  };
  if (tallies.empty()) {
    // The required set says whether an event without an effect is a gap.
    const bool has_no_effect = std::ranges::any_of(trials, [&](const Trial& trial) {
      return trial.setup == bound.setup && trial.trigger.event == bound.event && trial.effect == 0U;
    });
    if (!rules.one_shard && !has_no_effect) add_gap("it has no trial");
    return;
  }
  const auto worst = std::ranges::max_element(tallies, {}, [](const auto& one) { return one.second.worst; });
  const int64_t longest_ns = tallies.rbegin()->first;
  if (worst->second.over > 0)
    judgement.violations.push_back(ViolationOf(bound, worst->first, worst->second));
  else if (std::ranges::any_of(tallies, [](const auto& one) { return one.second.of == 0; }))
    add_gap("a trial ended before the system was back, or did not measure it");
  else if (bound.kind == Bound::Kind::kUnavailable && longest_ns > 0 && longest_ns <= bound.most_ns)
    AddLimit(bound.setup,
             fmt::format("event {} lasted {} at most, so it can meet recovery.unavailable without a failover",
                         bound.event, Seconds(longest_ns)),
             judgement);
}

Overruns OverrunsOf(const Bound& bound, std::span<const Trial> trials) {
  Overruns overruns;
  if (bound.most_ns == 0) return overruns;
  for (const auto& [length_ns, tally] : TalliesOf(bound, trials))
    if (tally.over > 0)
      overruns.push_back({bound.setup, bound.event, length_ns, bound.kind == Bound::Kind::kUnavailable, bound.most_ns});
  return overruns;
}

}  // namespace csnake::gate

#include "gate/match/worse.h"

#include <fmt/format.h>

#include <algorithm>

#include "gate/match/diagnosed.h"
#include "gate/match/likeness.h"

namespace csnake::gate {
namespace {

// Shares of the health. A loss near the judge's bound shows by chance, and the depth of one storm varies widely.
constexpr double kClearlyLost = 0.9, kClearlyDeeper = 0.5;

bool HasTriggerOf(const Margin& entry, const auto& trial, const Places& code) {
  return trial.soak == entry.soak && IsSameTrigger(entry.trigger, trial.trigger, code);
}

// Whether the entry's own trigger has been tried, so that it would be among those of the outage if it led there.
bool IsAccountedFor(const Story& before, const Margin& entry, const Tried& tried) {
  const bool stayed = std::ranges::any_of(
      tried.stayed, [&](const Story& one) { return one.margin && HasTriggerOf(entry, *one.margin, tried.code); });
  // An entry without `triggers` may stand for several outages with one id.
  if (stayed) return before.damage || !before.triggers.empty();
  return std::ranges::any_of(tried.survived, [&](const Recovery& one) {
    return HasTriggerOf(entry, one, tried.code) && one.trigger_ms >= entry.stayed_ms;
  });
}

}  // namespace

std::string WhyWorse(const Story& before, const Story& now, const Tried& tried) {
  if (!before.margin || !now.margin || before.condition || now.condition) return "";
  // One loop in code may cost more health after one trigger than after another.
  if (before.health && now.health &&
      (now.only_signs || (now.damage && IdBySigns(before) == IdBySigns(now)) ||
       HasTriggerOf(*before.margin, *now.margin, tried.code)) &&
      *now.health < (*before.health == 1 ? kClearlyLost : *before.health - kClearlyDeeper))
    return fmt::format("the system keeps {:.0f} % of its health; the baseline file lists {} with {:.0f} %",
                       100 * *now.health, before.id, 100 * *before.health);
  if (HaveOneDiagnosis(before, now)) return "";
  // Where chance decides on both, each campaign sees the outage after other triggers.
  if (!now.only_signs || (before.by_chance && now.by_chance) || ShareTrigger(before, now, tried.code) ||
      !IsAccountedFor(before, *before.margin, tried))
    return "";
  return fmt::format("it has another trigger: the baseline file lists {} after {}", before.id,
                     ToText(before.margin->trigger));
}

std::string DoubtAbout(const Story& before, const Story& now, const Places& code) {
  if (before.damage && !now.damage) return "the baseline file lists it as the permanent failure " + before.id;
  if (!now.only_signs) return "";
  for (const TriggerKey& trigger : now.triggers)
    if (!ShareTrigger(before, {.triggers = {trigger}}, code))
      return "it also follows " + ToText(trigger) + ", which the baseline file does not list for it";
  return "";
}

}  // namespace csnake::gate

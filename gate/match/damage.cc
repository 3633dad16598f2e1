#include "gate/match/damage.h"

#include <algorithm>

#include "model/ids.h"

namespace csnake::gate {
namespace {

void AddKind(std::span<const Story> stayed, Story& damage) {
  damage.crash = false;
  for (const Story& trial : stayed) {
    if (!trial.margin) continue;
    const TriggerKey& trigger = trial.triggers.empty() ? trial.margin->trigger : *trial.triggers.begin();
    if (DamageIdOf(trial.margin->soak, trigger) != IdBySigns(damage)) continue;
    damage.crash = std::max(damage.crash, trial.crash);
    if (trial.health) damage.health = std::min(*trial.health, damage.health.value_or(1));
  }
  if (*damage.crash) damage.health.reset();  // A crash ends the watch before the health has settled.
}

}  // namespace

std::string DamageIdOf(const SoakKey& soak, const TriggerKey& trigger) {
  return "d-" + model::ToHex(model::Hash(ToText(trigger), model::Hash(ToText(soak), model::Hash("csnake-damage-1"))))
                    .substr(0, 12);
}

void RelateToDamage(std::span<const Story> stayed, const Kills& kills, std::span<Story> findings) {
  for (Story& finding : findings) {
    if (finding.damage) AddKind(stayed, finding);
    const SoakKey soak = finding.margin ? finding.margin->soak : SoakKey();
    for (const TriggerKey& trigger : finding.triggers) {
      const std::string id = DamageIdOf(soak, trigger);
      if (std::ranges::count(findings, id, IdBySigns) > 0) continue;
      if (kills.contains({soak, trigger})) finding.kills.insert(trigger);
      if (finding.shows_no_work || finding.kills.contains(trigger)) finding.former_ids.push_back(id);
    }
  }
}

bool LackedOnlyWork(const Story& damage) { return damage.may_be_outage && damage.crash == false; }

bool MayHaveBeen(const Story& damage, const Story& now) {
  if (damage.may_be_outage && damage.margin && now.kills.contains(damage.margin->trigger)) return true;
  if (damage.crash.value_or(true)) return now.crash.value_or(false);
  // An outage counts as confirmed until ablations call it damage.
  return now.open || (LackedOnlyWork(damage) ? now.shows_no_work || !CauseOf(now) : now.shows_no_work && !CauseOf(now));
}

}  // namespace csnake::gate

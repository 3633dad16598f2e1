#include "campaign/damage.h"

#include <algorithm>
#include <utility>

#include "campaign/confirmations.h"
#include "campaign/feedback.h"

namespace csnake::campaign {
namespace {

// Empty when the trial shows no damage.
std::string WhyDamage(std::span<const model::Trial> trials, const model::Trial& trial) {
  if (trial.outcome == model::Outcome::kDown) return trial.note.substr(0, trial.note.find('\n'));
  if (trial.outcome != model::Outcome::kStayed || trial.trigger.IsNothing()) return "";
  if (LacksFeedback(trials, trial))
    return "errors keep occurring and make more work, but there is no sustaining loop: stalling that work does not "
           "cause them";
  return trial.trigger.IsFromOutside()
             ? ""
             : "errors keep occurring, but only after a forced internal error, which may be an impossible state";
}

}  // namespace

std::vector<Damage> DamageOf(std::span<const model::Trial> trials, std::span<const model::Confirmation> confirmed) {
  std::vector<Damage> all;
  for (const model::Trial& trial : trials) {
    // A dead server has the time-outs of an overloaded one: only what stayed can be a confirmed cascade.
    const auto explains = [&](const model::Confirmation& outage) {
      return trial.outcome == model::Outcome::kStayed && SameCascade(outage.persists, trial.persists);
    };
    const auto tells = [&](const Damage& other) {
      return other.trial.setup == trial.setup && SameTrigger(other.trial.trigger, trial.trigger);
    };
    const bool control = trial.fresh && IsControl(trial.repeat);
    if (control || std::ranges::any_of(confirmed, explains) || std::ranges::any_of(all, tells)) continue;
    if (std::string why = WhyDamage(trials, trial); !why.empty()) all.push_back({trial, std::move(why)});
  }
  return all;
}

}  // namespace csnake::campaign

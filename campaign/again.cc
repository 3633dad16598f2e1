#include "campaign/again.h"

#include "campaign/confirmations.h"
#include "campaign/tuning.h"

namespace csnake::campaign {

using model::Outcome;

model::Confirmation Surely(model::Confirmation outage) {
  outage.trigger.length_ns *= kSurely;
  return outage;
}

model::Result<Answer> HappensAgain(const model::Confirmation& outage, const AgainRule& rule, const MakeTrial& make) {
  const auto told = [](const model::Trial& trial) {
    return std::string(model::ToName(trial.outcome)) + (trial.note.empty() ? "" : ": " + trial.note);
  };
  Answer answer;
  int stayed = 0, recovered = 0;
  for (int i = 0; i < kFresh && stayed < rule.stays && recovered < rule.recoveries; ++i) {
    auto trial = make(outage);
    if (!trial) return std::unexpected(trial.error());
    stayed += trial->outcome == Outcome::kStayed;
    recovered += trial->outcome == Outcome::kRecovered;
    if (trial->outcome != Outcome::kStayed && trial->outcome != Outcome::kRecovered) answer.why = told(*trial);
    answer.last = *std::move(trial);
  }
  if (stayed < rule.stays) {
    if (recovered > 0) answer.again = Again::kRecovers;
    return answer;
  }
  model::Confirmation control = outage;
  control.trigger = {.length_ns = outage.trigger.length_ns};
  const auto without = make(control);
  if (!without) return std::unexpected(without.error());
  if (!FailsToo(*without, answer.last.persists))
    answer.again = Again::kHappens;
  else
    answer.why = "the system gets into trouble without the trigger, too (" + told(*without) +
                 "): is this machine too busy for its load?";
  return answer;
}

}  // namespace csnake::campaign

#include "soak/diagnose/cases.h"

#include <algorithm>
#include <memory>

namespace csnake::soak {
namespace {

using model::Diagnosis;
using model::Trial;

const Diagnosis* DiagnosisOf(std::span<const Diagnosis> diagnoses, const model::SoakSetup& setup,
                             const model::Trigger& trigger) {
  const auto found = std::ranges::find_if(
      diagnoses, [&](const Diagnosis& one) { return one.setup == setup && SameTrigger(one.trigger, trigger); });
  return found == diagnoses.end() ? nullptr : &*found;
}

// Lost writes leave a system that serves, so no remedy could be judged. Nor has a held test nodes or a service level.
const Trial* ShownBy(const Outage& outage) {
  const bool is_settled = outage.state == State::kDamage ||
                          (outage.state == State::kConfirmed && !outage.is_note && outage.search.missing.empty());
  if (!is_settled || model::IsHeldTest(outage.first().setup) || outage.first().verified.failed) return nullptr;
  // Real time has confirmed what simulated time showed, and the diagnosis takes the faster clock.
  const auto simulated = std::ranges::find_if(outage.seen, [&](const Trial* one) {
    return one->clock == model::Clock::kSimulated && one->trigger == outage.trigger;
  });
  if (simulated != outage.seen.end()) return *simulated;
  return outage.series.stayed.empty() ? &outage.first() : outage.series.stayed.front();
}

Case CaseOf(const Table& table, const Outage& outage, const Trial& shown, bool is_variant) {
  Case one{.shown = shown, .is_variant = is_variant};
  for (const Trial* control : table.Controls(outage.condition)) one.controls.push_back(*control);
  int64_t shortest_ns = shown.trigger.length_ns;
  for (const Trial* trial : outage.seen) shortest_ns = std::min(shortest_ns, trial->trigger.length_ns);
  for (const Trial* trial : table.Row(outage.condition, shown.trigger)) {
    if (!trial->knocked_out.empty()) continue;
    if (trial->trigger == shown.trigger) one.alike.push_back(*trial);
    if (trial->outcome == model::Outcome::kRecovered && trial->trigger.length_ns < shortest_ns)
      one.survived_ns = std::max(one.survived_ns, trial->trigger.length_ns);
  }
  return one;
}

std::shared_ptr<const Diagnosis> Shared(const Diagnosis* diagnosis) {
  return diagnosis == nullptr ? nullptr : std::make_shared<const Diagnosis>(*diagnosis);
}

void Attach(std::span<const Diagnosis> diagnoses, model::Confirmation& outage) {
  outage.diagnosis = Shared(DiagnosisOf(diagnoses, outage.setup, outage.trigger));
  // Only a slowed device or loop can be lifted. Another rate or scale stays a condition.
  const model::Condition& condition = outage.setup.condition;
  outage.outlasts_stress =
      outage.diagnosis && outage.diagnosis->OutlastsStress() && condition.rate == 0 && condition.scales.empty();
  for (model::Confirmation& variant : outage.variants) Attach(diagnoses, variant);
}

}  // namespace

// Work that keeps failing at full health is an outage only where it is this one.
bool IsBack(const Case& outage, const Trial& verdict) {
  return verdict.outcome == model::Outcome::kRecovered ||
         (verdict.outcome == model::Outcome::kSuspected &&
          (HasLostHealth(outage.shown) || outage.shown.outcome == model::Outcome::kDown));
}

std::optional<bool> WasDownAt(const Case& outage, const Trial& trial, int64_t first_ns, int64_t last_ns) {
  if (IsBack(outage, trial))
    return trial.recovery_ns > first_ns ? std::optional(trial.recovery_ns > last_ns) : std::nullopt;
  const bool is_down = model::Persists(trial.outcome) || trial.outcome == model::Outcome::kDown;
  return is_down && trial.watched_ns >= last_ns ? std::optional(true) : std::nullopt;
}

std::vector<Case> UndiagnosedIn(const Table& table, std::span<const Distinct> outages,
                                std::span<const Diagnosis> diagnoses) {
  std::vector<Case> cases;
  const auto add = [&](const Outage& outage, bool is_variant) {
    const Trial* const shown = ShownBy(outage);
    const Diagnosis* const known = shown != nullptr ? DiagnosisOf(diagnoses, shown->setup, shown->trigger) : nullptr;
    if (shown != nullptr && (known == nullptr || !known->is_complete))
      cases.push_back(CaseOf(table, outage, *shown, is_variant));
  };
  for (const Distinct& one : outages) add(*one.outage, false);
  // Another trigger may lead to another flaw. Another level of the same stress hardly does.
  for (const Distinct& one : outages)
    for (const Outage* other : one.others)
      if (other->state == State::kConfirmed && one.lines.empty() && !SameTrigger(other->trigger, one.outage->trigger))
        add(*other, true);
  return cases;
}

void AttachDiagnoses(std::span<const Diagnosis> diagnoses, Conclusions& conclusions) {
  for (model::Confirmation& outage : conclusions.confirmed) Attach(diagnoses, outage);
  for (model::Damage& damage : conclusions.damage)
    damage.diagnosis = Shared(DiagnosisOf(diagnoses, damage.setup, damage.trigger));
}

}  // namespace csnake::soak

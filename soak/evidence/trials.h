// soak/evidence/trials.h — what the steps of the search ask about the judged trials of one soak. Pure.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <vector>

#include "model/trials/soak.h"

namespace csnake::soak {

using Trials = std::vector<const model::Trial*>;  // Of one setup, the oldest first.

// The trials whose service level was back while work kept failing. Controls or repeats have cleared all others.
struct Suspicions {
  std::set<model::TrialPlan> open = {};
  std::set<model::TrialPlan> upheld = {};  // They show a finding.
};

// Without probes.
Trials TrialsOf(std::span<const model::Trial> trials, const model::SoakSetup& setup);

bool SameTrigger(const model::Trigger& a, const model::Trigger& b);  // The same but for the length.
model::Trigger WithLength(model::Trigger trigger, int64_t length_ns);

// Whether two lists of faults share half of the shorter one, or both are empty.
bool ShareHalf(const std::vector<model::Fault>& a, const std::vector<model::Fault>& b);

// Whether a control has lost a process or its health. Without health, failures with extra work count as that.
bool IsUnhealthy(const model::Trial& control);
int64_t LastedNs(const model::Trial& trial);  // From the beginning of the trigger to the end of the watch.

inline bool HasLostHealth(const model::Trial& trial) { return trial.health && !trial.health->back; }
// Whether a loop has more to do at the end of the watch.
bool HasExtraWork(const model::Trial& trial);
// The same, or nothing shows that it has none. Under a cost the slowed loop always shows it.
inline bool MayWork(const model::Trial& trial) {
  return HasExtraWork(trial) || (trial.hides_work && !trial.setup.condition.slowed);
}
// Whether the slowed loop is among them, if there is one. Otherwise its cost overloads it, or only delays other work.
bool FeedsSlowedLoop(const model::Trial& trial);
const model::Rate* FindRate(const model::Trial& trial, const std::optional<model::Fault>& fault);  // It may be null.
inline const model::Rate* RateOfSlowed(const model::Trial& trial) {
  return FindRate(trial, trial.setup.condition.slowed);
}
// The extra work that a trial which recovered gave one loop or device. It may be null.
const model::ExtraWork* FindExtra(const model::Trial& trial, const std::optional<model::Fault>& fault);
double ExtraOfSlowed(const model::Trial& trial);  // Iterations a second beyond the usual ones.
// Of a slowed loop that has no more to do in an outage: its rate, as a share of the usual one. Otherwise it is absent.
std::optional<double> ShareOfItsWork(const model::Trial& trial);

// Whether `other` overrules a sweep that stayed down. That is watched briefly, so a fresh system with the whole watch
// has the last word, also after a longer trigger.
bool Overrules(const model::Trial& other, const model::Trial& sweep);

// What most of the trials have in a list, ordered by its mean place there.
std::vector<model::Fault> InMost(const Trials& trials, std::vector<model::Fault> model::Trial::* list);

// Adds so many plans like `plan`, with the lowest repeats from its own on that no trial has. While some of them are
// being made, the others keep their repeats.
void AddPlans(model::TrialPlan plan, int number, const Trials& trials, std::vector<model::TrialPlan>& plans);

// A second; 0: it persists in none of them.
double HighestRate(const Trials& trials, const model::Fault& fault);

}  // namespace csnake::soak

#include "soak/evidence/compare.h"

#include <algorithm>
#include <iterator>

#include "model/trials/held_test.h"
#include "soak/invariant.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;

// Differences within kCatchesUp are noise.
double LossOf(const model::HealthChange& health) { return std::max(0.0, health.before - (kCatchesUp * health.after)); }

// The extra work of the slowed loop is what sustains an outage, so a system with most of that work has the outage.
bool HasMostWork(const Trial& trial, double extra) { return extra > 0 && kMoved * ExtraOfSlowed(trial) > extra; }

// Other failures are the same outage if they waste work too, and are about as many: another time-out has taken over.
// A long window may also have a few stray ones.
bool WastesWork(const Signature& outage, const Trial& trial, const std::vector<model::Fault>& failures) {
  if (std::ranges::any_of(failures, [&](const model::Fault& one) { return outage.failures.contains(one); }))
    return true;
  return (MayWork(trial) || !outage.has_work) &&
         (failures.empty() || static_cast<size_t>(kLeap) * failures.size() > outage.failures.size());
}

// A held test has no health, and many errors are its own. So its outage is that the slowed recovery runs again and again. Its
// background load may come to an end, so an ablation counts only if it ends the outage within the time that this has lasted.
Match InHeldTest(const Signature& outage, const Trial& trial, Outcome outcome) {
  if (outcome != Outcome::kRecovered && FeedsSlowedLoop(trial)) return Match::kSame;
  const int64_t ended_ns = outcome == Outcome::kRecovered ? trial.recovery_ns : trial.watched_ns / 2;
  const bool is_late = !trial.knocked_out.empty() && outage.lasted_ns > 0 && ended_ns > outage.lasted_ns;
  return is_late ? Match::kUnknown : Match::kGone;
}

}  // namespace

Signature SignatureOf(const Trials& stayed, const Background& background) {
  Invariant(!stayed.empty(), "an outage has a trial");
  Signature outage{.loss = 0, .extra = ExtraOfSlowed(*stayed.front())};
  for (const Trial* trial : stayed) {
    outage.loss = outage.loss && HasLostHealth(*trial) ? std::max(outage.loss, std::optional(LossOf(*trial->health)))
                                                       : std::nullopt;
    std::ranges::copy(FailuresOf(*trial, background), std::inserter(outage.failures, outage.failures.end()));
    outage.lasted_ns = std::max(outage.lasted_ns, trial->watched_ns);
    outage.has_work = outage.has_work || MayWork(*trial);
  }
  return outage;
}

Match Compare(const Signature& outage, const Trial& trial, const Background& background) {
  const Outcome outcome = Review(trial, background);
  if (outcome == Outcome::kNotMade || outcome == Outcome::kUndecided) return Match::kUnknown;
  if (outcome == Outcome::kDown) return outage.counts_crash ? Match::kSame : Match::kOther;
  if (trial.setup.condition.slowed && model::IsHeldTest(trial.setup)) return InHeldTest(outage, trial, outcome);
  // Health under an ablation says nothing about an outage that has its health too.
  if (outcome == Outcome::kRecovered)
    return trial.caveat == model::Caveat::kFellBack && !outage.loss ? Match::kSame : Match::kGone;
  if (!trial.health || (outcome == Outcome::kStayed && HasLostHealth(trial))) return Match::kSame;
  // Only failures are left. Near the capacity any help brings a little health back, so a collapse has to be well gone.
  const bool remains = outage.loss ? (*outage.loss > 0 && kLeap * LossOf(*trial.health) > *outage.loss) ||
                                         HasMostWork(trial, outage.extra)
                                   : WastesWork(outage, trial, FailuresOf(trial, background));
  return remains ? Match::kSame : Match::kGone;
}

bool HasHealed(const Trial& seen, const Trials& row, const Background& background) {
  return std::ranges::any_of(row, [&](const Trial* one) {
    return one->trigger == seen.trigger && model::Repeats(one->role) &&
           Compare(SignatureOf({&seen}, background), *one, background) == Match::kGone;
  });
}

bool ShowsToo(const Trial& control, const Trial& stayed) {
  return IsUnhealthy(control) || (FeedsSlowedLoop(control) && HasMostWork(control, ExtraOfSlowed(stayed))) ||
         (model::Persists(stayed.outcome) && !Stays(stayed, BackgroundOf({&control})));
}

}  // namespace csnake::soak

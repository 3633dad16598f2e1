#include "soak/judge/window.h"

#include <algorithm>

#include "model/runs/activity.h"
#include "model/trials/held_test.h"
#include "soak/judge/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Clock;
using model::TrialPlan;
using model::TrialRole;
using model::Window;

// The length of the disturbance whose backlog has to drain. A device that slows a recovery is half free, and the trigger
// was survived without it, so only a part of a long recovery or absence counts. A guard and its repeats get the whole
// length, because no trial with less stress backs their verdict.
int64_t PaceNs(const TrialPlan& plan, int64_t trigger_ns) {
  const model::Condition& condition = plan.setup.condition;
  const int64_t longer_ns = std::max(condition.recovery_ns, trigger_ns);
  if (!SlowsRecovery(condition) || longer_ns <= kPatientNs || plan.role == TrialRole::kConfirm || plan.is_required)
    return longer_ns;
  return std::max({kPatientNs, 2 * condition.recovery_ns / 3, kRounds * trigger_ns / kDrainTriggers});
}

bool IsFirstAsConfigured(const TrialPlan& plan) {
  return plan.role == TrialRole::kSweep && plan.setup.condition.IsNone() && plan.trigger.IsFromOutside();
}

// A larger system may drain its backlog more slowly than the soak does, so only a full window shows that it stays down.
bool IsFull(const TrialPlan& plan) {
  return plan.role == TrialRole::kLongWatch || plan.role == TrialRole::kLogWatch || plan.role == TrialRole::kLarger ||
         (IsFirstAsConfigured(plan) && plan.is_required);
}

// A third of the calm time will do for a trial in real time that only explores.
int64_t CalmNs(const TrialPlan& plan, int64_t timeout_ns) {
  const bool explores =
      plan.role == TrialRole::kSweep || (plan.role == TrialRole::kBisect && !plan.setup.condition.IsNone());
  return plan.clock == Clock::kReal && explores && !plan.is_required ? timeout_ns / kRounds : timeout_ns;
}

// Real time is dear, so three time-outs without improvement end it. Only a stress that CSnake chose moves the horizon.
Window FullWindow(const TrialPlan& plan, int64_t pace_ns, int64_t timeout_ns, int64_t horizon_ns) {
  const int64_t backlog_ns = plan.setup.condition.IsNone() ? 0 : std::min(DrainNs(pace_ns), kRounds * horizon_ns);
  horizon_ns = std::max(horizon_ns, backlog_ns);
  const int64_t real_ns = std::min(horizon_ns, std::max(kRounds * timeout_ns, backlog_ns));
  const bool is_patient = plan.clock == Clock::kSimulated || plan.role == TrialRole::kLogWatch;
  return {CalmNs(plan, timeout_ns), is_patient ? horizon_ns : real_ns, horizon_ns};
}

// A system gets the whole calm time wherever a recovery could refute an outage or move its edge. Hooks show the timers
// that a stall has set off, so the search with stalls needs none.
Window BriefWindow(const TrialPlan& plan, int64_t pace_ns, const Window& full) {
  const bool is_stressed = !plan.setup.condition.IsNone(), is_real = plan.clock == Clock::kReal;
  int64_t calm_ns = full.calm_ns, patience_ns = std::max(kSweepWindowNs, kSweepWindowTriggers * pace_ns);
  if (plan.role == TrialRole::kKnockOut || plan.trigger.IsNothing() ||
      (plan.trigger.fault && plan.role != TrialRole::kConfirm && (is_stressed || is_real)))
    calm_ns = kQuietNs;
  if (is_stressed && plan.role != TrialRole::kKnockOut)
    patience_ns = plan.role == TrialRole::kConfirm
                      ? DrainNs(pace_ns)
                      : std::max(kLeastDrainNs,
                                 (SlowsRecovery(plan.setup.condition) ? kRounds : kStrainedWindowTriggers) * pace_ns);
  else if (plan.role == TrialRole::kConfirm)
    patience_ns = std::max(kLeastDrainNs, kRounds * pace_ns);
  else if (IsFirstAsConfigured(plan) && !plan.trigger.fault)
    patience_ns = kRounds * full.calm_ns;
  else if (plan.role == TrialRole::kBisect)
    patience_ns = DrainNs(pace_ns);
  patience_ns = std::min(std::max(patience_ns, calm_ns), full.patience_ns);
  return {calm_ns, patience_ns, std::min(kPatience * patience_ns, full.horizon_ns), true};
}

// A control that has failed need not go on. Under a stress that shows soon, since work in bursts passes within seconds.
Window ControlWindow(const TrialPlan& plan, int64_t timeout_ns) {
  const int64_t length_ns = DrainNs(plan.trigger.length_ns);
  const bool is_stressed = !plan.setup.condition.IsNone();
  const int64_t calm_ns = std::min(is_stressed ? 2 * kLeastDrainNs : timeout_ns, length_ns / 2);
  return {calm_ns, is_stressed ? calm_ns : std::min(kRounds * calm_ns, length_ns), length_ns};
}

}  // namespace

Allowance AllowanceOf(const config::Soak& soak, const model::Trigger& trigger) {
  Allowance allowance{soak.longest_timeout_ns, soak.horizon_ns};
  if (const auto event = std::ranges::find(soak.events, trigger.event, &config::SoakEvent::name);
      event != soak.events.end())
    allowance.bound_ns = std::max(
        {soak.recovery.unavailable_ns, soak.recovery.back_ns, event->recovery.unavailable_ns, event->recovery.back_ns});
  return allowance;
}

Window WindowOf(const TrialPlan& plan, int64_t trigger_ns, const Allowance& allowance, int64_t gap_ns) {
  // The dose of a held test outlasts the check that it aims at, so its slowed recovery stands for the longest timeout.
  const int64_t round_ns = model::IsHeldTest(plan.setup) ? plan.setup.condition.recovery_ns : 0;
  const int64_t timeout_ns = std::max(round_ns, LongestTimeoutNs(allowance.timeout_ns));
  const int64_t horizon_ns =
      std::max({timeout_ns, kRounds * round_ns, allowance.horizon_ns > 0 ? allowance.horizon_ns : kHorizonNs});
  const int64_t pace_ns = PaceNs(plan, trigger_ns);
  Window window = FullWindow(plan, pace_ns, timeout_ns, horizon_ns);
  if (plan.role == TrialRole::kControl)
    window = ControlWindow(plan, timeout_ns);
  else if (!IsFull(plan))
    window = BriefWindow(plan, pace_ns, window);
  else if (plan.setup.condition.IsNone())
    window.patience_ns = std::max(window.patience_ns, allowance.bound_ns + kQuietNs);
  // Few values of health tell nothing, however short the time-outs are.
  window.calm_ns = std::max({window.calm_ns, kQuietNs, (window.is_brief ? 2 : kTellingValues) * gap_ns});
  window.patience_ns = std::max({window.patience_ns, window.calm_ns, kSweepWindowNs, 6 * gap_ns});
  window.horizon_ns = std::max(window.horizon_ns, window.patience_ns);
  return window;
}

bool SlowsRecovery(const model::Condition& condition) {
  return condition.recovery_ns > 0 && condition.slowed && model::IsActivity(*condition.slowed);
}

int64_t DrainNs(int64_t trigger_ns) { return std::max(kLeastDrainNs, kDrainTriggers * trigger_ns); }

int64_t ControlLasting(int64_t lasted_ns) { return ((lasted_ns / (1 + kDrainTriggers) / kLookNs) + 1) * kLookNs; }

}  // namespace csnake::soak

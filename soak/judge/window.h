// soak/judge/window.h — for how long each trial is observed.
//
//   plan + the soak's `longest_timeout` and `horizon` => WindowOf() => model::TrialRecord::window => judge.h
//
// A verdict rests on full windows. The many trials that only explore or explain get brief ones. Pure.
#pragma once

#include <cstdint>

#include "config/config.h"
#include "model/trials/soak.h"

namespace csnake::soak {

// What csnake.yml says about the recovery from one trigger. 0: it says nothing.
struct Allowance {
  int64_t timeout_ns = 0;  // `longest_timeout`.
  int64_t horizon_ns = 0;
  int64_t bound_ns = 0;  // The largest bound under `recovery`. No outage is declared before it has passed.
};

Allowance AllowanceOf(const config::Soak& soak, const model::Trigger& trigger = {});

// `trigger_ns`: how long the trigger took. `gap_ns`: between two values of health; 0: the soak reports none.
model::Window WindowOf(const model::TrialPlan& plan, int64_t trigger_ns, const Allowance& allowance,
                       int64_t gap_ns = 0);

// Whether the system may only have been slow, for all that this trial shows.
inline bool IsBrief(const model::Trial& trial) { return trial.window.is_brief; }

bool SlowsRecovery(const model::Condition& condition);  // By a device, as search/recoveries.h does.

// The time in which a system near its capacity works off the backlog of such a trigger.
int64_t DrainNs(int64_t trigger_ns);

// The length that a control has in its plan, if it is to last for `lasted_ns`. It lasts this length and DrainNs() of it.
int64_t ControlLasting(int64_t lasted_ns);

}  // namespace csnake::soak

// soak/search/clock_check.h — whether simulated time is right for a system that may have a clock of its own.
//
//   the required trials, with a remark of runner/intercept/keeper/own_clocks.h => PlanForBothClocks() => required.h
//   that trial in real time => HowClocksDiffer() => its remark => OwnClocksIn() => the soak goes on in real time
//
// A time-out on such a clock never fires in a simulated pause, but most systems have no such time-out. One long trial
// tells them apart. The answer is stored with that trial, so it lasts as long as the trials that it is about. Pure.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>

#include "soak/search/required.h"

namespace csnake::soak {

// The trigger that is most likely to show such a clock, at a length that outlasts the time-outs.
// Absent: no clock is suspected, or some of `required` are still open.
std::optional<model::TrialPlan> PlanForBothClocks(const Demands& demands, std::span<const Required> required);

// Why the simulated trials of `table` cannot be trusted after this trial, as model::TrialRecord::needs_real_time.
// Empty is the rule.
std::string HowClocksDiffer(const model::Trial& trial, const Table& table);

// The soaks for which HowClocksDiffer() has had an answer, with that answer.
std::map<model::SoakSetup, std::string> OwnClocksIn(std::span<const model::Trial> trials);

}  // namespace csnake::soak

// campaign/confirmations.h — which outages do the trials confirm?
//
//   stored trials => ConfirmationsOf() => each outage once, with its triggers, its tipping point and its controls
//
// What is confirmed follows from the trials alone, so it is the same after a restart, in
// another process and in tests. Pure.
#pragma once

#include <span>
#include <vector>

#include "model/soak.h"

namespace csnake::campaign {

// Fresh trials come in series of kSeries: with the trigger and without, in turn; trial k of series
// s has the repeat s * kSeries + k.
inline constexpr int kSeries = 6;
inline bool IsControl(int repeat) { return repeat % 2 != 0; }

// The same but for the length.
bool SameTrigger(const model::Trigger& a, const model::Trigger& b);
// Whether both tell of one outage: they share half of the errors that keep occurring.
bool SameCascade(const std::vector<model::Fault>& a, const std::vector<model::Fault>& b);
std::vector<model::Fault> Common(const std::vector<model::Fault>& a, const std::vector<model::Fault>& b);

// Whether a system without a trigger has the outage in which `persists` keep occurring, or fails otherwise. That rates
// left their band is not enough: a control is watched for much longer than the bands were learnt, and shows
// housekeeping that they never saw.
bool FailsToo(const model::Trial& control, const std::vector<model::Fault>& persists);
// Whether kDegraded of its controls failed. Such a soak confirms nothing.
bool FailsByItself(std::span<const model::Trial> trials, const model::SoakSetup& setup);

// In the order in which their series began.
std::vector<model::Confirmation> ConfirmationsOf(std::span<const model::Trial> trials);

}  // namespace csnake::campaign

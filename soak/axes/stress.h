// soak/axes/stress.h — what the trials tell of the stress of one scenario: its cost, or else its first scale, or else its rate.
//
// A cost is steady if its loop or device works in health too. One that only slows a recovery has no capacity, because any
// such cost is borne without a trigger. Pure.
#pragma once

#include <cstdint>
#include <optional>

#include "soak/axes/axis.h"

namespace csnake::soak {

Axis StressAxis(const Table& table, const Scenario& top);

// Today's level and the capacity. Absent: nothing is known of them.
std::optional<model::Vulnerability> MeasuredStress(const Table& table, const Scenario& top);
// The next trial that MeasuredStress() lacks.
std::optional<model::TrialPlan> ProbeOfStress(const Table& table, const Scenario& top);
// For how long mere catching up may keep the system down. Absent: its backlog is gone within a full window.
std::optional<int64_t> BacklogNs(const Table& table, const Scenario& top);

}  // namespace csnake::soak

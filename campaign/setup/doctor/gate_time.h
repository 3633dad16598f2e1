// campaign/setup/doctor/gate_time.h — how long will the first gate of a soak take?
//
//   csnake.yml + what a try measured => the required trials (soak/search/required.h) => their time
#pragma once

#include <cstddef>
#include <cstdint>

#include "campaign/setup/doctor/checkup_run.h"
#include "config/config.h"
#include "model/trials/soak.h"

namespace csnake::doctor {

// It assumes that the system recovers each time. Stalls in code are not counted, because only a search finds their threads.
struct GateTime {
  size_t trials = 0;
  int64_t length_ns = 0;  // In real time.
};

// `tried` was measured. Pure but for the number of processors.
GateTime EstimateGate(const config::Config& config, const config::Soak& soak, const model::SoakSetup& setup,
                      const Tried& tried, bool has_hooks);

}  // namespace csnake::doctor

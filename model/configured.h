// model/configured.h — which trials speak of a soak as csnake.yml configures it.
#pragma once

#include "model/soak.h"

namespace csnake::model {

// A search for the capacity never does, whatever its setup: its outcome is no recovery and no outage.
inline bool IsAsConfigured(const Trial& trial) {
  return trial.setup.condition.IsNone() && trial.role != TrialRole::kCapacity;
}

}  // namespace csnake::model

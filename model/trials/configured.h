// model/trials/configured.h — which trials speak of a soak as csnake.yml configures it.
#pragma once

#include "model/trials/soak.h"

namespace csnake::model {

// A probe never does, whatever its setup: its outcome is no recovery and no outage.
inline bool IsAsConfigured(const Trial& trial) { return trial.setup.condition.IsNone() && !IsProbe(trial.role); }

}  // namespace csnake::model

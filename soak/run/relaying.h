// soak/run/relaying.h — which trials pay for the relay. Pure.
#pragma once

#include <set>
#include <string>

#include "config/config.h"
#include "model/soak.h"
#include "runner/system/relaying.h"

namespace csnake::soak {

// `unseen`: the servers whose calls bypass the C library.
runner::Relaying RelayingFor(const config::Soak& soak, const model::TrialPlan& plan,
                             const std::set<std::string>& unseen);

}  // namespace csnake::soak

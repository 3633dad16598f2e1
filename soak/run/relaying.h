// soak/run/relaying.h — which trials pay for the relay, and which only explore. Pure.
#pragma once

#include <set>
#include <string>

#include "config/config.h"
#include "model/trials/soak.h"
#include "runner/system/relaying.h"

namespace csnake::soak {

// `unseen`: the servers whose calls bypass the C library.
runner::Relaying RelayingFor(const config::Soak& soak, const model::TrialPlan& plan,
                             const std::set<std::string>& unseen);

// Whether it has a stress, or an event beyond the required set, or is the control of one. What goes wrong with such a trial
// says nothing about the soak's other trials.
bool Explores(const config::Soak& soak, const model::TrialPlan& plan);

}  // namespace csnake::soak

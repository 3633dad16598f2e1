// soak/diagnose/remedies.h — which remedies are tried on a failed instance, and in which order. Pure.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/trials/diagnosis.h"

namespace csnake::soak {

// The gentlest kind comes first, and within a kind the nodes that the observations point to. `servers` are those that
// may be restarted, `links` are as in model::InstanceSample, and `victims` are those of the trigger.
// Without servers the load is the whole system, so only connections can be reset.
std::vector<model::Remedy> RemediesFor(const model::Diagnosis& observed, std::vector<std::string> servers,
                                       const std::set<std::pair<std::string, std::string>>& links,
                                       const std::vector<std::string>& victims);

}  // namespace csnake::soak

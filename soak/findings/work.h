// soak/findings/work.h — which failures and which extra work a finding names, and in which order. Pure.
#pragma once

#include "model/code/site.h"
#include "model/trials/soak.h"
#include "soak/evidence/confirm.h"

namespace csnake::soak {

// Adds `failures`, `work` and `path` to an outage that has its lines, its other conditions and what persists.
// `cured`: trials with a cost in another loop, whose outage the same line has prevented.
void AddRates(const model::Catalogue& catalogue, const Series& series, const Trials& cured,
              model::Confirmation& outage);

}  // namespace csnake::soak

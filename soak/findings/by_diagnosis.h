// soak/findings/by_diagnosis.h — outages with the same failing step and the same cure are one finding, and others are two.
//
//   conclusions.h, which groups outages by their signs => their diagnoses => GroupByDiagnosis() => findings
//
// It only moves outages between findings, and never drops one. Without diagnoses nothing changes, and an outage with a
// line or an amplifier stays a finding. Pure.
#pragma once

#include "model/code/site.h"
#include "soak/findings/conclusions.h"

namespace csnake::soak {

// Each outage and each variant has its diagnosis and `outlasts_stress`, as far as they are known.
void GroupByDiagnosis(const model::Catalogue& catalogue, Conclusions& conclusions);

}  // namespace csnake::soak

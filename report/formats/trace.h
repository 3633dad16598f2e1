// report/formats/trace.h — what happened when, in the format of Chrome's trace events: opens in
// Perfetto (https://ui.perfetto.dev).
//
//   a run of a test => its body, the injection, and how often each site occurred over time
//   a soak trial    => the trigger, and the course of each rate
#pragma once

#include <string>

#include "model/code/site.h"
#include "model/runs/run.h"
#include "model/trials/soak.h"

namespace csnake::report {

std::string ToTrace(const model::Catalogue& catalogue, const model::Run& run);
std::string ToTrace(const model::Catalogue& catalogue, const model::Confirmation& outage);

}  // namespace csnake::report

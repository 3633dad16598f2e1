// report/outage.h — an outage that a soak trial made happen, in words.
//
//   model::Confirmation => what was done, what never came back, how much would have been survived, and the timeline
#pragma once

#include <functional>
#include <string>

#include "model/soak.h"

namespace csnake::report {

// "error return in kv::Call (src/call.cc:40)".
using NameOfFault = std::function<std::string(const model::Fault&)>;

// "soak writers, replicas 3".
std::string NameOf(const model::SoakSetup& setup);
// "300 ms of delay in kv::Log::Apply (src/apply.cc:120)"; "event restart"; "nothing".
std::string NameOf(const model::Trigger& trigger, const NameOfFault& name);

// One sentence, for lists: trigger, what keeps occurring, tipping point.
std::string Sentence(const model::Confirmation& outage, const NameOfFault& name);
// The whole outage for a terminal of `width` characters.
std::string Tell(const model::Catalogue& catalogue, const model::Confirmation& outage, size_t width);

// "2 of server"; empty when the trigger names no program. Without a folder: it stands in baselines, which are read in
// other checkouts.
std::string ProcessOf(const model::Trigger& trigger);

}  // namespace csnake::report

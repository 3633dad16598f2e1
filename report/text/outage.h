// report/text/outage.h — soaks and triggers by name, and a confirmed outage for a terminal.
//
//   model::Confirmation => account.h => the line to repair, one round with its log lines, the evidence
#pragma once

#include <functional>
#include <string>

#include "model/trials/soak.h"

namespace csnake::report {

// "error return in kv::Call (src/call.cc:40)".
using NameOfFault = std::function<std::string(const model::Fault&)>;

// "soak writers, replicas 3". It stands in baselines, so it leaves the condition out; condition.h names that too.
std::string NameOf(const model::SoakSetup& setup);
// "300 ms of delay in kv::Log::Apply (src/apply.cc:120)"; "event restart"; "nothing".
std::string NameOf(const model::Trigger& trigger, const NameOfFault& name);

struct Telling {
  std::string heading = {};     // Stands in front of the first line.
  std::string source = {};      // Lines of source around the line to repair, ready to be printed.
  std::string from_tests = {};  // The stitched cycle through it, in one line.
  bool whole = false;           // Every list and every rate of the timeline is shown.
};
// The outage for a terminal of `width` characters. It begins with its condition, or else with the line to repair.
std::string Tell(const model::Catalogue& catalogue, const model::Confirmation& outage, size_t width,
                 const Telling& telling = {});

// "2 of server"; empty when the trigger names no program. Without a folder: it stands in baselines, which are read in
// other checkouts.
std::string ProcessOf(const model::Trigger& trigger);
// For people: "server replica", "the walreceiver process of server standby", "process 2 of server".
std::string ProcessPhrase(const model::Trigger& trigger);

}  // namespace csnake::report

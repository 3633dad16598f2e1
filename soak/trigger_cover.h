// soak/trigger_cover.h — which triggers are worth a soak trial again when some function changed?
//
//   stored trials => CoverErrors() => the fewest triggers that together raised every error that any of them raised
//
// A change of how an error is handled makes a cascade of a trigger that lies somewhere else: customers who
// now ask again turn a slow server into an outage. Which function handles which error nobody records, so
// under load each error has to come once. Pure.
#pragma once

#include <set>
#include <span>
#include <string>

#include "model/soak.h"

namespace csnake::soak {

struct TriggerCover {
  std::set<model::SiteId> sites = {};  // Of faults.
  std::set<std::string> events = {};

  bool Holds(const model::Trigger& trigger) const {
    return trigger.fault ? sites.contains(trigger.fault->site) : events.contains(trigger.event);
  }
};

// Same trials, same answer. Cost: triggers x errors, for each one that is chosen.
TriggerCover CoverErrors(std::span<const model::Trial> trials);

}  // namespace csnake::soak

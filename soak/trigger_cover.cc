#include "soak/trigger_cover.h"

#include <algorithm>
#include <iterator>
#include <map>

namespace csnake::soak {
namespace {

using model::Fault;
using Errors = std::set<Fault>;
using Raised = std::map<model::Trigger, Errors>;  // By each trigger, whatever its length and process.

std::map<model::SoakSetup, Raised> RaisedIn(std::span<const model::Trial> trials) {
  std::map<model::SoakSetup, Raised> raised;
  for (const model::Trial& trial : trials) {
    if (trial.trigger.IsNothing()) continue;
    Errors& errors = raised[trial.setup][{.fault = trial.trigger.fault, .event = trial.trigger.event}];
    for (const auto* faults : {&trial.rose, &trial.persists})
      std::ranges::copy_if(*faults, std::inserter(errors, errors.end()),
                           [](const Fault& fault) { return fault.kind != model::Kind::kDelay; });
  }
  return raised;
}

size_t CountCommon(const Errors& a, const Errors& b) {
  return static_cast<size_t>(std::ranges::count_if(a, [&](const Fault& fault) { return b.contains(fault); }));
}

void Remove(const Errors& errors, Errors& open) {
  for (const Fault& fault : errors) open.erase(fault);
}

}  // namespace

TriggerCover CoverErrors(std::span<const model::Trial> trials) {
  TriggerCover cover;
  for (const auto& [setup, raised] : RaisedIn(trials)) {
    Errors open;
    for (const auto& [trigger, errors] : raised) open.insert(errors.begin(), errors.end());
    for (const auto& [trigger, errors] : raised)
      if (cover.Holds(trigger)) Remove(errors, open);  // Chosen for another soak.
    while (!open.empty()) {
      const auto best =
          std::ranges::max_element(raised, {}, [&](const auto& one) { return CountCommon(one.second, open); });
      if (best->first.fault)
        cover.sites.insert(best->first.fault->site);
      else
        cover.events.insert(best->first.event);
      Remove(best->second, open);
    }
  }
  return cover;
}

}  // namespace csnake::soak

// The events that servers get without an entry in `events`.
#include <algorithm>
#include <ranges>
#include <utility>

#include "config/input/limits.h"
#include "config/soaks/events.h"
#include "config/soaks/find_event.h"
#include "config/soaks/victims.h"
#include "model/disturb/triggers/crash.h"

namespace csnake::config {
namespace {

using disturb::Automatic;
using disturb::Trigger;

void Add(const Trigger& kind, const std::string& victim, const Kinds& named, Soak& soak) {
  if (named && std::ranges::count(*named, kind.name) == 0) return;
  SoakEvent event{.name = kind.name, .kind = kind.name, .level = kind.levels.usual};
  if (kind.HasVictims()) {
    event.name += " " + victim;
    event.victims = {victim};
    event.of_server = true;
  }
  const auto replaces = [&](SoakEvent own) {
    own.recovery = {};
    own.length_ns = 0;
    return std::exchange(own.name, event.name) == event.name || own == event;
  };
  if (std::ranges::any_of(soak.events, replaces)) return;
  event.automatic = true;
  event.by_default = !named;
  (named || kind.automatic == Automatic::kRequired ? soak.events : soak.searched_events).push_back(std::move(event));
}

// Roles say how equal nodes differ, so one more node stands for the rest. The first often begins as the leader.
bool StandsBack(const Soak& soak, const Server& server) {
  const auto from_last = std::views::reverse(soak.servers);
  return !soak.roles.empty() && !server.group.empty() &&
         &server != &*std::ranges::find(from_last, server.group, &Server::group);
}

void AddOfKind(const Trigger& kind, const AutomaticKinds& named, Soak& soak) {
  const auto suits = [&](const Server& server) { return WhyNotAutomatic(soak, server, kind).empty(); };
  // Among equal peers, a soak that asks for joins can only mean all of them.
  const bool means_all =
      named.of_soak && kind.fate == disturb::Fate::kLosesData && std::ranges::none_of(soak.servers, suits);
  // Any server may hold a role.
  const bool by_role = std::ranges::all_of(soak.servers, [&](const Server& server) {
    const Kinds& own = named.of_servers.at(server.name);
    return own ? std::ranges::count(*own, kind.name) > 0 : means_all || suits(server);
  });
  if (by_role)
    for (const auto& [role, command] : soak.roles) Add(kind, role, named.of_soak, soak);
  for (const Server& server : soak.servers)
    if (const Kinds& own = named.of_servers.at(server.name))
      Add(kind, server.name, own, soak);
    else if ((means_all || suits(server)) && !(by_role && StandsBack(soak, server)))
      Add(kind, server.name, named.of_soak, soak);
}

}  // namespace

Kinds ReadAutomatic(Entry& entry) {
  if (!entry.Has("auto_events")) return std::nullopt;
  const input::Node node = entry.At("auto_events");
  std::vector<std::string> names;
  if (node.IsSequence() && node.Items().empty()) return names;
  entry.Texts("auto_events", names);
  std::string known;
  for (const Trigger* kind : disturb::Triggers())
    if (kind->automatic != Automatic::kNever) known.append(known.empty() ? "" : ", ").append(kind->name);
  for (const std::string& name : names)
    if (const Trigger* kind = disturb::TriggerNamed(name); kind == nullptr || kind->automatic == Automatic::kNever)
      entry.Complain("auto_events",
                     "expected some of [" + known + "], or [] for none, not \"" + input::Excerpt(name) + "\"");
  return names;
}

void AddAutomaticEvents(const AutomaticKinds& named, Soak& soak) {
  if (soak.servers.empty()) return;
  for (const Trigger* kind : disturb::Triggers()) {
    if (kind->automatic == Automatic::kNever) continue;
    if (kind->HasVictims()) {
      AddOfKind(*kind, named, soak);
      continue;
    }
    // It strikes all servers, so any of them may ask for it.
    for (const auto& [server, own] : named.of_servers)
      if (own) Add(*kind, "", own, soak);
    if (named.of_soak || std::ranges::any_of(named.of_servers, [](const auto& one) { return !one.second; }))
      Add(*kind, "", named.of_soak, soak);
  }
}

void AddDoubleEvents(Soak& soak) {
  for (SoakEvent fault : AllEventsOf(soak)) {
    const std::string name = DoubleOf(fault.name);
    if (!KindOf(fault).Restarts() || !fault.of_server || !fault.faults.empty() || TakesTurns(soak, fault) ||
        FindEvent(soak, name) != nullptr)
      continue;
    SoakEvent event = fault;
    if (fault.length_ns == 0) fault.length_ns = KindOf(fault).length.count();
    event.faults.push_back(fault);
    // The second fault only interrupts the recovery, so its victim returns at once.
    fault.name = name + ", fault 2";
    fault.kind = disturb::kCrash.name;
    fault.begin_ns = fault.length_ns + kSecondStrikeNs;
    fault.length_ns = kShortestFaultNs;
    fault.strikes_recovery = true;
    event.name = name;
    event.automatic = true;
    event.length_ns = fault.begin_ns + fault.length_ns;
    event.faults.push_back(std::move(fault));
    soak.double_events.push_back(std::move(event));
  }
}

}  // namespace csnake::config

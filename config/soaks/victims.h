// config/soaks/victims.h — whom an event strikes.
//
//   servers, the names of counted servers, roles, `all` and `load` => NodesOf() => nodes
//
// `majority` and `each` stand first, and choose among those that follow them, or else among all servers. A name in the
// file goes before any of these words.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "config/config.h"
#include "model/disturb/trigger.h"

namespace csnake::config {

inline constexpr std::string_view kAll = "all", kMajority = "majority", kEach = "each", kLoad = "load";

inline const disturb::Trigger& KindOf(const SoakEvent& event) { return *disturb::TriggerNamed(event.kind); }

std::vector<std::string_view> VictimNamesOf(const Soak& soak);  // Its servers, their groups, and its roles.
std::vector<std::string> RolesIn(const Soak& soak, const SoakEvent& event);

using Holders = std::map<std::string, std::vector<std::string>>;  // By role.
// Each once. A role without holders stands for nobody.
std::vector<std::string> NodesOf(const Soak& soak, std::span<const std::string> words, const Holders& holders = {});
std::vector<disturb::Target> TargetsOf(const Soak& soak, const SoakEvent& event, const Holders& holders = {});

bool TakesTurns(const Soak& soak, const SoakEvent& event);  // Its victims begin with `each`.
// One event for each victim of `each`; otherwise the event itself. The turn of a role keeps `each`: it strikes the first
// holder, and the other holders need turns of their own.
std::vector<SoakEvent> TurnsOf(const Soak& soak, const SoakEvent& event);

// The one server, role or program that it strikes, with all its links. Empty when there is no such one, or when kind
// and length do not describe the whole event.
std::string SoleVictimOf(const Soak& soak, const SoakEvent& event);

// No other server can take over meanwhile.
bool StopsAllServers(const Soak& soak, const SoakEvent& event);

// What the server lacks for any event of the kind. Empty: nothing.
std::string WhatIsLacking(const Soak& soak, const Server& server, const disturb::Trigger& kind);
// Why this server has no automatic event of the kind, unless its own `auto_events` name it. Empty: nothing speaks against one.
std::string WhyNotAutomatic(const Soak& soak, const Server& server, const disturb::Trigger& kind);

}  // namespace csnake::config

// The events that servers get without an entry in `events`.
#include <algorithm>
#include <ranges>
#include <utility>

#include "config/input/limits.h"
#include "config/nearest.h"
#include "config/soaks/events.h"
#include "config/soaks/find_event.h"
#include "config/soaks/victims.h"
#include "model/disturb/triggers/crash.h"

namespace csnake::config {
namespace {

using disturb::Automatic;
using disturb::Trigger;

// `victims`: those of an event that strikes several; otherwise `victim` is the only one.
void Add(const Trigger& kind, const std::string& victim, const Kinds& named, Soak& soak,
         const std::vector<std::string>& victims = {}) {
  if (named && std::ranges::count(*named, kind.name) == 0) return;
  SoakEvent event{.name = kind.name, .kind = kind.name, .level = kind.levels.usual};
  if (kind.HasVictims()) {
    event.name += " " + victim;
    event.victims = victims.empty() ? std::vector{victim} : victims;
    event.of_server = true;
  }
  const auto replaces = [&](SoakEvent own) {
    own.recovery = {};
    own.length_ns = 0;
    return std::exchange(own.name, event.name) == event.name || own == event;
  };
  const auto is_declared = [&](const DeclaredLimit& one) { return one.name == event.name || one.name == event.kind; };
  if (std::ranges::any_of(soak.events, replaces) || std::ranges::any_of(soak.limits, is_declared)) return;
  event.automatic = true;
  event.by_default = !named;
  const bool is_the_one =
      !named && kind.automatic == Automatic::kRequiredOnce &&
      std::ranges::none_of(soak.events, [&](const SoakEvent& one) { return one.automatic && one.kind == kind.name; });
  if (is_the_one || kind.has_one_length) event.length_ns = kind.length.count();
  (named || is_the_one || kind.automatic == Automatic::kRequired ? soak.events : soak.searched_events)
      .push_back(std::move(event));
}

bool Allows(const AutomaticKinds& named, const Server& server, const Trigger& kind) {
  const Kinds& own = named.of_servers.at(server.name);
  const Kinds& kinds = own ? own : named.of_soak;
  return !kinds || std::ranges::contains(*kinds, kind.name);
}

// One event for all servers that allow the kind. Those that take turns must also have what it needs.
void AddForAll(const Trigger& kind, const AutomaticKinds& named, Soak& soak) {
  const bool takes_turns = kind.scope == disturb::Scope::kAllInTurn;
  std::vector<std::string> victims;
  bool any_suits = false, is_named = named.of_soak.has_value();
  for (const Server& server : soak.servers) {
    const bool suits = WhyNotAutomatic(soak, server, kind).empty();
    if (!Allows(named, server, kind) || (takes_turns && !suits)) continue;
    victims.push_back(server.name);
    any_suits |= suits;
    is_named |= named.of_servers.at(server.name).has_value();
  }
  if (!any_suits || (!takes_turns && victims.size() < 2)) return;
  const std::string word(takes_turns ? kEach : kAll);
  if (std::ranges::contains(VictimNamesOf(soak), word)) return;
  if (victims.size() == soak.servers.size())
    victims = {word};
  else if (takes_turns)
    victims.insert(victims.begin(), word);
  Add(kind, word, is_named ? Kinds(std::vector<std::string>{kind.name}) : Kinds(), soak, victims);
}

// Roles say how equal nodes differ, so one more node stands for the rest. The first often begins as the leader.
bool StandsBack(const Soak& soak, const Server& server) {
  const auto from_last = std::views::reverse(soak.servers);
  return !soak.roles.empty() && !server.group.empty() &&
         &server != &*std::ranges::find(from_last, server.group, &Server::group);
}

void AddOfKind(const Trigger& kind, const AutomaticKinds& named, Soak& soak) {
  const auto suits = [&](const Server& server) { return WhyNotAutomatic(soak, server, kind).empty(); };
  const auto allows = [&](const Server& server) { return Allows(named, server, kind); };
  if (kind.scope != disturb::Scope::kOne) AddForAll(kind, named, soak);
  if (kind.scope == disturb::Scope::kAll || kind.scope == disturb::Scope::kAllInTurn) return;
  // Such an event takes the peers away too.
  if (kind.needs == disturb::Needs::kPeers && !std::ranges::all_of(soak.servers, allows)) return;
  // Among equal peers, a soak that asks for joins can only mean all of them.
  const bool means_all =
      named.of_soak && kind.fate == disturb::Fate::kLosesData && std::ranges::none_of(soak.servers, suits);
  // Any server may hold a role.
  const bool by_role = std::ranges::all_of(soak.servers, [&](const Server& server) {
    const Kinds& own = named.of_servers.at(server.name);
    return own ? std::ranges::count(*own, kind.name) > 0 && WhatIsLacking(soak, server, kind).empty()
               : means_all || suits(server);
  });
  if (by_role)
    for (const auto& [role, command] : soak.roles) Add(kind, role, named.of_soak, soak);
  for (const Server& server : soak.servers)
    if (!WhatIsLacking(soak, server, kind).empty())
      continue;
    else if (const Kinds& own = named.of_servers.at(server.name))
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

// A kind that a file asks for must not be left out in silence.
void CheckNamedKinds(Entry& entry, const AutomaticKinds& named, const Soak& soak) {
  for (const Trigger* kind : disturb::Triggers()) {
    const auto names_it = [&](const Server& server) {
      return (named.of_soak || named.of_servers.at(server.name)) && Allows(named, server, *kind);
    };
    const auto lack = [&](const Server& server) { return WhatIsLacking(soak, server, *kind); };
    const auto first = std::ranges::find_if(soak.servers, names_it);
    if (first != soak.servers.end() && entry.End() && std::ranges::none_of(soak.servers, &std::string::empty, lack))
      entry.Complain(named.of_soak ? "auto_events" : "servers",
                     std::string(kind->name) + " cannot strike " + first->name + ": " + lack(*first));
  }
}

// The events are made again, so that another one of the kind becomes the required one.
void ReadLimits(Entry& entry, const AutomaticKinds& named, Soak& soak) {
  if (!entry.Has("limits") || !entry.End()) return;
  std::map<std::string, std::string> kinds;  // By the name of an event or a kind.
  for (const SoakEvent& event : AllEventsOf(soak))
    if (event.automatic) kinds[event.name] = kinds[event.kind] = event.kind;
  for (const auto& [name, reason] : entry.Members("limits", "{full_restart: it needs a bootstrap}")) {
    if (!kinds.contains(name))
      return entry.Complain(
          reason, "limits: the soak has no automatic event \"" + input::Excerpt(name) + "\"" +
                      Suggestion(name, std::vector<std::string_view>(std::from_range, std::views::keys(kinds))));
    if (!reason.IsScalar() || reason.Scalar().empty())
      return entry.Complain(reason, "limits: " + name + ": expected the reason, with its source");
    soak.limits.push_back({name, reason.Scalar(), kinds.at(name)});
  }
  std::erase_if(soak.events, [](const SoakEvent& event) { return event.automatic; });
  soak.searched_events.clear();
  AddAutomaticEvents(named, soak);
}

void AddDoubleEvents(Soak& soak) {
  for (SoakEvent fault : AllEventsOf(soak)) {
    const std::string name = DoubleOf(fault.name);
    if (!KindOf(fault).Restarts() || KindOf(fault).is_rare || !fault.of_server || !fault.faults.empty() ||
        TakesTurns(soak, fault) || FindEvent(soak, name) != nullptr)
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

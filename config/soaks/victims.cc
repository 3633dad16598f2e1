#include "config/soaks/victims.h"

#include <algorithm>

#include "config/placeholders.h"
#include "config/soaks/builds.h"
#include "config/soaks/soak_texts.h"
#include "model/trials/node.h"

namespace csnake::config {
namespace {

using Words = std::vector<std::string>;

bool Means(const Soak& soak, const std::string& text, std::string_view word) {
  return text == word && std::ranges::count(VictimNamesOf(soak), word) == 0;
}

bool HasFolder(const Soak& soak, const Server& server) {
  return std::ranges::any_of(TextsOf(soak), [&](const SoakText& one) {
    if (one.server != &server && std::string_view(one.key) != "env") return false;
    return std::ranges::count(PlaceholdersIn(*one.text), "dir") > 0 ||
           std::ranges::count(NamesIn(*one.text, "dir"), server.name) > 0;
  });
}

}  // namespace

std::vector<std::string_view> VictimNamesOf(const Soak& soak) {
  std::vector<std::string_view> names;
  for (const Server& server : soak.servers) {
    if (!server.group.empty() && std::ranges::count(names, server.group) == 0) names.emplace_back(server.group);
    names.emplace_back(server.name);
  }
  for (const auto& [role, command] : soak.roles) names.emplace_back(role);
  return names;
}

Words RolesIn(const Soak& soak, const SoakEvent& event) {
  Words roles;
  for (const auto& [role, command] : soak.roles)
    if (std::ranges::count(event.victims, role) + std::ranges::count(event.to, role) > 0) roles.push_back(role);
  return roles;
}

Words NodesOf(const Soak& soak, std::span<const std::string> words, const Holders& holders) {
  const bool is_majority = !words.empty() && Means(soak, words.front(), kMajority);
  if (is_majority || (!words.empty() && Means(soak, words.front(), kEach))) words = words.subspan(1);
  Words members;
  const auto add = [&](std::string_view member) {
    if (std::ranges::count(members, member) == 0) members.emplace_back(member);
  };
  if (words.empty()) std::ranges::for_each(soak.servers, add, &Server::name);
  for (const std::string& word : words) {
    if (Means(soak, word, kLoad)) add(model::kLoadNode);
    if (const auto role = holders.find(word); role != holders.end()) std::ranges::for_each(role->second, add);
    for (const Server& server : soak.servers)
      if (word == server.name || word == server.group || Means(soak, word, kAll)) add(server.name);
  }
  if (is_majority && !members.empty()) members.resize((members.size() / 2) + 1);
  return members;
}

std::vector<disturb::Target> TargetsOf(const Soak& soak, const SoakEvent& event, const Holders& holders) {
  if (!event.of_server) return {{.victim = event.victims.empty() ? "" : event.victims.front(), .level = event.level}};
  const Words victims = NodesOf(soak, event.victims, holders);
  Words others = NodesOf(soak, event.to, holders);
  if (event.to.empty()) {
    others.emplace_back(model::kLoadNode);
    std::erase_if(others, [&](const std::string& one) { return std::ranges::count(victims, one) > 0; });
  }
  std::vector<disturb::Target> targets;
  for (const std::string& victim : victims) {
    targets.push_back({victim, others, 0, victims, !event.to.empty(), event.length_ns});
    std::erase(targets.back().others, victim);
  }
  return targets;
}

bool TakesTurns(const Soak& soak, const SoakEvent& event) {
  return event.of_server && Means(soak, event.victims.front(), kEach);
}

std::vector<SoakEvent> TurnsOf(const Soak& soak, const SoakEvent& event) {
  if (!TakesTurns(soak, event)) return {event};
  Holders later;  // A role is asked for when its turn has come.
  for (const std::string& role : RolesIn(soak, event)) later[role] = {role};
  std::vector<SoakEvent> turns;
  for (const std::string& victim : NodesOf(soak, event.victims, later))
    if (soak.roles.contains(victim) && KindOf(event).fate != disturb::Fate::kStaysAway)
      turns.emplace_back(event).victims = {std::string(kEach), victim};
    else
      turns.emplace_back(event).victims = {victim == model::kLoadNode ? std::string(kLoad) : victim};
  return turns;
}

std::string SoleVictimOf(const Soak& soak, const SoakEvent& event) {
  if (event.victims.size() != 1 || !event.to.empty() || !event.faults.empty() || !event.stress.empty()) return "";
  const std::string& name = event.victims.front();
  return !event.of_server || FindServer(soak, name) != nullptr || soak.roles.contains(name) ? name : "";
}

bool StopsAllServers(const Soak& soak, const SoakEvent& event) {
  return KindOf(event).needs == disturb::Needs::kPeers ||
         (KindOf(event).Restarts() && event.victims.size() == 1 && Means(soak, event.victims.front(), kAll));
}

std::string WhatIsLacking(const Soak& soak, const Server& server, const disturb::Trigger& kind) {
  using enum disturb::Needs;
  if (kind.needs == kPeers && soak.servers.size() < 2) return "there is no other server";
  if (kind.needs == kFolder && !HasFolder(soak, server)) return "it has no {dir}";
  if (kind.needs == kName && !HostNamesOf(soak).contains(server.name)) return "nothing calls it by {host:NAME}";
  if (!kind.SwitchesBuild() || InOtherBuild(soak, server) != nullptr) return "";
  return soak.other_build.empty() ? "the soak has no `builds`" : "it does not use {build}";
}

std::string WhyNotAutomatic(const Soak& soak, const Server& server, const disturb::Trigger& kind) {
  if (std::string lack = WhatIsLacking(soak, server, kind); !lack.empty()) return lack;
  constexpr int kSparesOne = 3;  // Of so many equal nodes, the others are a majority.
  if (kind.fate == disturb::Fate::kStaysAway &&
      (server.group.empty() || std::ranges::count(soak.servers, server.group, &Server::group) < kSparesOne))
    return "only a `count` of 3 or more can spare a node";
  if (kind.fate != disturb::Fate::kLosesData || !server.replace.empty()) return "";
  // One that starts after another can get its data from there, but an equal node may have to be announced first.
  if (server.after.empty() || !server.group.empty()) return "no `replace` says how it gets its data";
  return HasFolder(soak, server) ? "" : "it has no {dir}, so each restart is one";
}

}  // namespace csnake::config

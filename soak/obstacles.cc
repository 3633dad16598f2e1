#include "soak/obstacles.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

namespace csnake::soak {

std::vector<std::string> UnseenNotes(const model::Obstacles& obstacles) {
  std::map<std::string, std::vector<std::string>> servers_by_reason;
  for (const auto& [server, why] : obstacles.unseen) servers_by_reason[why].push_back(server);
  std::vector<std::string> notes;
  notes.reserve(servers_by_reason.size());
  for (const auto& [why, servers] : servers_by_reason)
    notes.push_back(fmt::format("the messages of {} {} cannot be slowed, and {} only through the relay: {}",
                                servers.size() == 1 ? "server" : "the servers", fmt::join(servers, ", "),
                                servers.size() == 1 ? "its disk" : "their disks", why));
  return notes;
}

std::string NoRelayNote(const std::string& why) { return "no stress that needs the relay is tried: " + why; }

bool IsSwitchedOff(const disturb::Stress& stress, std::string_view server, std::span<const std::string> conditions,
                   const model::Obstacles& obstacles) {
  const bool is_unseen = !obstacles.WhyUnseen(server).empty();
  return std::ranges::any_of(disturb::ConditionsOf(model::FaultOf(stress.activity, server).site, is_unseen),
                             [&](std::string_view name) { return std::ranges::count(conditions, name) == 0; });
}

std::string WhyNoStress(const disturb::Stress& stress, std::string_view server, std::span<const std::string> conditions,
                        const model::Obstacles& obstacles) {
  if (IsSwitchedOff(stress, server, conditions, obstacles)) return kSwitchedOff;
  std::string unseen = obstacles.WhyUnseen(server);
  if (stress.way == disturb::Stress::Way::kLibrary) return unseen;
  return stress.NeedsRelay(!unseen.empty()) ? obstacles.no_relay : "";
}

}  // namespace csnake::soak

#include "soak/obstacles.h"

#include <algorithm>

namespace csnake::soak {

std::string UnseenNote(std::string_view server, const std::string& why) {
  return "the messages of server " + std::string(server) +
         " cannot be slowed, and its disk only through the relay: " + why;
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

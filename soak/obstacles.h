// soak/obstacles.h — what keeps a stress from a server, and how that is told. Pure.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/disturb/stress.h"
#include "model/trials/obstacles.h"

namespace csnake::soak {

inline constexpr const char* kSwitchedOff = "the soak's `conditions` say so";

// About the servers whose calls bypass the activity library. Servers with the same reason share a note.
std::vector<std::string> UnseenNotes(const model::Obstacles& obstacles);
std::string NoRelayNote(const std::string& why);

// In these, model::kAllServers stands for any server.
bool IsSwitchedOff(const disturb::Stress& stress, std::string_view server, std::span<const std::string> conditions,
                   const model::Obstacles& obstacles);
// Empty: nothing is in the way.
std::string WhyNoStress(const disturb::Stress& stress, std::string_view server, std::span<const std::string> conditions,
                        const model::Obstacles& obstacles);

}  // namespace csnake::soak

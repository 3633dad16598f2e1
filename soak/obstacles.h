// soak/obstacles.h — what keeps a stress from a server, and how that is told. Pure.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "disturb/stress.h"
#include "model/obstacles.h"

namespace csnake::soak {

inline constexpr const char* kSwitchedOff = "the soak's `conditions` say so";

std::string UnseenNote(std::string_view server, const std::string& why);  // Its calls bypass the activity library.
std::string NoRelayNote(const std::string& why);

// In these, model::kAllServers stands for any server.
bool IsSwitchedOff(const disturb::Stress& stress, std::string_view server, std::span<const std::string> conditions,
                   const model::Obstacles& obstacles);
// Empty: nothing is in the way.
std::string WhyNoStress(const disturb::Stress& stress, std::string_view server, std::span<const std::string> conditions,
                        const model::Obstacles& obstacles);

}  // namespace csnake::soak

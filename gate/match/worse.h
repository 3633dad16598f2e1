// gate/match/worse.h — is an outage worse than the entry of the baseline file that it matches?
//
// Without hooks, all outages of a server look alike, so only their health and their triggers tell them apart. Pure.
#pragma once

#include <string>

#include "gate/match/story.h"
#include "gate/match/tried.h"

namespace csnake::gate {

// Why whoever accepted `before` has not accepted `now`. Empty: the difference may be chance, or the entry does not tell.
std::string WhyWorse(const Story& before, const Story& now, const Tried& tried);

// What a reader should know of an outage that `before` covers. It is mostly empty.
std::string DoubtAbout(const Story& before, const Story& now, const Places& code);

}  // namespace csnake::gate

// config/soaks/find_event.h — the events of a soak: those that every gate requires, and those that only the search tries.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "config/config.h"
#include "model/trials/soak.h"

namespace csnake::config {

const SoakEvent* FindEvent(const Soak& soak, std::string_view name);  // Null when there is none.
std::vector<SoakEvent> AllEventsOf(const Soak& soak);  // Those of the file come first, and then each kind.

// The name of the double event whose first fault is `event`. Its second fault comes so long after the recovery has begun.
inline std::string DoubleOf(const std::string& event) { return "double " + event; }
inline constexpr int64_t kSecondStrikeNs = 20'000'000'000;

// Whether the search has made the event much longer than any timeout, because something kept growing during it.
bool IsLengthened(const Soak& soak, const SoakEvent& event, int64_t length_ns);

// Whether only the search tries this trigger: it is an event beyond the required set, or a lengthened one.
bool IsSearched(const Soak& soak, const model::Trigger& trigger);

}  // namespace csnake::config

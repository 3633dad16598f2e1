// config/asked.h — what a soak's entry asks for, and what the search tries beside that.
//
// A release may bring new kinds of trigger and stress. They must not change the gate of a file that does not name them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "config/config.h"
#include "model/soak.h"

namespace csnake::config {

const SoakEvent* FindEvent(const Soak& soak, std::string_view name);  // Null when there is none.
std::vector<SoakEvent> AllEventsOf(const Soak& soak);                 // The unasked ones come last.

// The name of the double event whose first fault is `event`. Its second fault comes so long after the recovery has begun.
inline std::string DoubleOf(const std::string& event) { return "double " + event; }
inline constexpr int64_t kSecondStrikeNs = 20'000'000'000;

// Whether the search has made the event much longer than any timeout, because something kept growing during it.
bool IsLengthened(const Soak& soak, const SoakEvent& event, int64_t length_ns);

// `is_unseen`: a server that has the stress bypasses the C library, so its disk needs the relay.
bool Asks(const Soak& soak, const model::Condition& condition, const model::Trigger& trigger, bool is_unseen = false);

}  // namespace csnake::config

// model/work.h — what a fault of kind `delay` slows, and what is counted there: iterations of a loop, or
// something that counts like them.
#pragma once

#include <string_view>

#include "model/site.h"

namespace csnake::model {

// Site::basis of such sites; that of a plain loop is empty.
// Calls of a function outside the target.
inline constexpr std::string_view kSlowCall = "may have to wait for a disk, a network or another system";
// Calls of a function.
inline constexpr std::string_view kHandler = "is called by a table, a dispatcher or an event loop";
// Iterations that suspend.
inline constexpr std::string_view kStalls = "is in a coroutine: a delay stalls its thread, with all that runs there";
inline constexpr std::string_view kAwaits = "is in a coroutine: a delay awaits faults.sleep, and its thread goes on";

inline bool IsSlowCall(const Site& site) { return site.basis == kSlowCall; }
inline bool IsHandler(const Site& site) { return site.basis == kHandler; }

// "loop", "call", "handler"
inline std::string_view WorkOf(const Site& site) {
  return IsSlowCall(site) ? "call" : IsHandler(site) ? "handler" : "loop";
}

}  // namespace csnake::model

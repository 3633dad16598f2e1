// model/code/work.h — what a fault of kind `delay` slows, and what is counted there: iterations of a loop, or
// something that counts like them.
#pragma once

#include <string_view>

#include "model/code/site.h"

namespace csnake::model {

inline bool IsSlowCall(const Site& site) { return site.role.work == Work::kSlowCall; }
inline bool IsHandler(const Site& site) { return site.kind == Kind::kDelay && site.role.work == Work::kHandler; }
// A slow call or a handler: the work is counted in calls, and not in iterations.
inline bool IsCall(const Site& site) { return IsSlowCall(site) || IsHandler(site); }

// "loop", "call", "handler"
inline std::string_view WorkOf(const Site& site) {
  return IsSlowCall(site) ? "call" : IsHandler(site) ? "handler" : "loop";
}

}  // namespace csnake::model

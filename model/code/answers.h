// model/code/answers.h — what a condition checks when it calls a function, whose body may be in another unit.
//
//   instrument/sites/grounds.h, unit by unit => flows of Across, under the names below => Decide() => Role::checks
//
// `if (!registry.IsDead(node, now))` is a time-out only because of what IsDead compares. So each unit notes what the
// results of its functions and the conditions of its sites rest on, in the same way as where its numbers come from.
#pragma once

#include <string>

#include "model/ids.h"

namespace csnake::model {

// Where these flows begin, beside kClock.
inline constexpr const char* kTimedWait = "(wait)";
inline constexpr const char* kBound = "(limit)";
inline constexpr const char* kAnyState = "(state)";

// What a predicate or a site's condition compares: kClock, kBound, kAnyState, values, or what others compare.
inline std::string ComparedBy(const std::string& function) { return function + "?"; }
inline std::string ComparedBy(SiteId site) { return ComparedBy(ToHex(site.value)); }

// What decides a function's result or a site's condition by waiting: kTimedWait, or what others wait for.
inline std::string AwaitedBy(const std::string& function) { return function + "~"; }
inline std::string AwaitedBy(SiteId site) { return AwaitedBy(ToHex(site.value)); }

}  // namespace csnake::model

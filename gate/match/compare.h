// gate/match/compare.h — which findings are new, known, repaired, or were not looked for?
//
//   stories of an older build + stories of this one + what was tried => Compare() => one status for each
//
// Pure. The same campaign on both sides: everything is known.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "gate/match/story.h"
#include "gate/match/tried.h"

namespace csnake::gate {

enum class Status {
  kNew,         // Only now; or it is worse than before.
  kKnown,       // Before and now.
  kFixed,       // Only before, though it was looked for.
  kNotChecked,  // Only before, and what shows it was not tried now.
};
std::string_view ToName(Status status);  // "new", "known", "fixed", "not-checked".

struct Compared {
  Status status = Status::kNew;
  std::optional<size_t> before = {};  // Index into the older stories.
  std::optional<size_t> now = {};     // Index into the stories of now.
  std::string why = {};               // kNotChecked: what was missing. kNew: WhyWorse(). kKnown without `before`: why.

  bool operator==(const Compared&) const = default;
};

// Whether two builds tell the same story (likeness.h).
bool IsSame(const Story& before, const Story& now, const Places& code);

// Of two that are the same: the outage needed a condition, and happens in the soak as it is configured now.
inline bool LostItsCondition(const Story& before, const Story& now) {
  return before.condition && now.margin && !now.condition;
}

// Of two that are the same: the entry needed nearly all of the capacity, and the outage needs clearly less now.
inline bool OutgrewItsNote(const Story& before, const Story& now) {
  return before.condition && now.condition && before.condition->share >= model::Vulnerability::kNearCapacity &&
         IsClearlyNearer(*before.condition, *now.condition);
}

// Whoever accepted `before` has not accepted `now`.
inline bool IsNewAgain(const Story& before, const Story& now) {
  return LostItsCondition(before, now) || OutgrewItsNote(before, now);
}

// The reported stories of `now` in their order, then those of `before` that are gone. A story that now
// dies out or recovers is fixed. An older outage without a line to repair is at most one of the outages that have one.
std::vector<Compared> Compare(std::span<const Story> before, std::span<const Story> now, const Tried& tried);

}  // namespace csnake::gate

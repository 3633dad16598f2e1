// store/committed/triage.h — what people decided about findings: csnake-triage.yml, committed beside the code.
//
//   version: 1
//   findings:
//     # Ann looks into it.
//     - {id: c-3f2a90b1c4d5, state: accepted, reason: "back-off comes with 2.4", owner: ann, expires: 2027-01-31}
//
//   text => DecisionsFromText() => verdict.h        text + a decision => SetDecision() => text
//
// A decision stands on one line, sorted by id. Editing changes that line alone: comments,
// order and everything else stay. Pure.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/status.h"

namespace csnake::store {

enum class State {
  kFalsePositive,  // It cannot happen.
  kExpected,       // It is meant to be so.
  kAccepted,       // It is a defect, and the project lives with it for now.
};
std::string_view ToName(State state);  // "false-positive", "expected", "accepted".
std::optional<State> StateFromName(std::string_view name);

struct Decision {
  std::string id = {};  // Story::id.
  State state = State::kAccepted;
  std::string reason = {};   // Never empty.
  std::string owner = {};    // May be empty.
  std::string expires = {};  // "2027-01-31", the last day on which it holds; empty: it holds for good.

  bool operator==(const Decision&) const = default;
};

// `today` as "2027-01-31".
inline bool IsExpired(const Decision& decision, std::string_view today) {
  return !decision.expires.empty() && decision.expires < today;
}

// `known_ids` are those of the baseline, sorted. An id that misspells one of them is refused, because the baseline
// would go on excusing the finding after the decision has expired.
// Errors: kInvalidArgument  name:line:column, what is wrong, what is expected.
model::Result<std::vector<Decision>> DecisionsFromText(std::string_view text, const std::string& name,
                                                       std::span<const std::string> known_ids = {});

// Adds a decision, or replaces that of the same id. An empty text becomes a whole file.
// Errors: as DecisionsFromText(); kInvalidArgument  the decision itself makes no sense, or its
// entry is not written on one line after a dash. The new text is read back, and is returned only when it holds
// exactly the intended decisions.
model::Result<std::string> SetDecision(std::string_view text, const Decision& decision, const std::string& name);

// Errors: as SetDecision(); kNotFound  there is none with this id.
model::Result<std::string> RemoveDecision(std::string_view text, std::string_view id, const std::string& name);

// Sets the decision about `id`, or removes it when there is no `decision`.
struct Change {
  std::string id;
  std::optional<Decision> decision;
};
// Makes all changes in one pass. Errors: as RemoveDecision().
model::Result<std::string> ChangeDecisions(std::string_view text, std::span<const Change> changes,
                                           const std::string& name);

// After code was renamed a finding has another id: `ids` has the old and the new one. A decision about the old id
// takes the new one, unless that has a decision already. Errors: as SetDecision().
model::Result<std::string> RenameDecisions(std::string_view text,
                                           std::span<const std::pair<std::string, std::string>> ids,
                                           const std::string& name);

}  // namespace csnake::store

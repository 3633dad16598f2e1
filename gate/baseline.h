// gate/baseline.h — the findings that a project knows of: csnake-baseline.json, committed beside the code.
//
//   StoriesOf() => Baseline => ToText() => a file in git => BaselineFromText() => compare.h
//
// One finding a line, sorted by id, so that a change of the file reads well in a review and merges seldom
// conflict. Pure. Format: docs/formats.md#baseline-file.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "gate/cells.h"
#include "gate/story.h"
#include "model/status.h"

namespace csnake::gate {

struct Baseline {
  std::vector<Story> stories = {};  // Sorted by id.
  Outcomes outcomes = {};

  bool operator==(const Baseline&) const = default;
};

// The former ids of a story that the baseline lacks. A decision about one of these is about the story; where the
// baseline has the id, its entry says better which finding that is.
std::vector<std::string> FormerIdsOutside(const Baseline& baseline, const Story& story);

// Of what keeps occurring, the kKeeps strongest.
std::string ToText(const Baseline& baseline);

// `name` of the file stands in messages. Errors: kCorrupt  with the reason and, where it can be told, the place.
model::Result<Baseline> BaselineFromText(std::string_view text, const std::string& name);

}  // namespace csnake::gate

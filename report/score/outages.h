// report/score/outages.h — which known cycles a confirmed or conditional outage counts for.
//
//   the lines that its finding names + the entries of truth.yml => ScoredOutage
//
// A finding names what prevents the outage, the first loops of its extra work, and the faults of its stitched cycle.
// What else keeps occurring does not count, nor does the trigger: in a system that is down, nearly everything occurs.
// The rule: targets/truth.md. Pure.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "report/score/truth.h"

namespace csnake::score {

inline constexpr size_t kWorkNamed = 3;  // Of Confirmation::work: as many as a reader looks at.

// One that soak trials confirmed.
struct ScoredOutage {
  std::string trigger = {};               // "soak mixed: 0.2 s of delay in ...".
  std::string first_line = {};            // The line to repair; empty when the finding names none.
  std::vector<std::string> entries = {};  // That it counts for.
  bool real = false;                      // One of them is a planted or an unplanted cycle.
  bool leads_with_limit = false;          // Its first line is a time-out or limit of a planted one among them.
  bool decoy_alone = false;               // It is not real, and it counts for a decoy or leads with a line of one.
  model::Explanation explanation = model::Explanation::kOpen;
  int knock_outs = 0;
  // Of `entries`: it names their loop as its slowed loop or, when it has no cost, as its leading work.
  std::vector<std::string> loops_named = {};
  bool conditional = false;  // It is scored apart from the confirmed ones.
  model::Condition condition = {};
  std::string slowed = {};  // The loop of `condition`, in words.
  std::optional<model::Vulnerability> vulnerability = {};
};

// Whether the site is one of the entry's own loops; its `work` is none. `site` may be null.
bool IsLoopOf(const Entry& entry, const model::Site* site);

// One for each of Findings::confirmations, in their order.
std::vector<ScoredOutage> ScoreOutages(const model::Catalogue& catalogue, const model::Findings& findings,
                                       std::span<const Entry> truth);

// The ablation trials of each finished explanation of an outage that is not conditional, sorted.
std::vector<int> ExplanationTrials(std::span<const ScoredOutage> outages);

}  // namespace csnake::score

// report/score/score.h — findings against a known truth.
//
//   truth.yml + `// [truth: NAME]` comments in the sources => places;  findings => which cycles were found, which are
//   false
//
// A planted cycle is found when a finding is reported of one of its loops, and a cycle passes through all its hops in
// their order, each at the kind and one of the lines that the hop names, one measured edge each, and everything else in
// it is structural (the loop around a loop). An unplanted cycle, which is real though nobody planted it, and a decoy
// are so by the same rule. Format: targets/truth.md.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "model/status.h"
#include "report/score/outages.h"
#include "report/score/search.h"
#include "report/score/truth.h"

namespace csnake::score {

struct ScoredEntry {
  std::string id;
  Role role = Role::kPlanted;
  std::vector<std::string> found_by = {};  // Ids of findings.
  std::vector<size_t> confirmed_by = {};   // Outages that count for it: indices into Findings::confirmations.
  // For those not found: per hop `cause -> effect`, whether an edge for it exists, or why not, as text to read.
  std::vector<std::string> hops = {};
  std::vector<size_t> conditional_by = {};  // As `confirmed_by`, of the conditional outages, which that leaves out.
  bool loop_named = false;                  // One of these outages names its loop: ScoredOutage::loops_named.
  std::optional<Miss> miss = {};            // Of a planted one without any outage, when there were soak trials.

  bool HasOutage() const { return !confirmed_by.empty() || !conditional_by.empty(); }
};

struct FalseCluster {
  std::string id;
  std::string representative;  // Fingerprint.
  std::string why;             // The decoys that it holds, or that no real cycle is in it.
  bool limited = false;        // Holds a decoy that comes back, but whose growth something limits.
};

struct Score {
  std::vector<ScoredEntry> entries;
  size_t cycles = 0;
  size_t clusters = 0;       // That are reported. A conditional one counts only if it is stitched, and once.
  size_t well_told = 0;      // Of these: their story names a loop and an error of one real cycle.
  size_t doubtful = 0;       // Set apart: they rest on a doubtful link.
  size_t doubtful_true = 0;  // Of these: hold a planted or an unplanted cycle.
  size_t damped = 0;         // Set apart for another reason.
  std::vector<FalseCluster> false_clusters;  // Hold no cycle that finds a planted or an unplanted one.

  bool soaked = false;                     // There were soak trials.
  std::vector<ScoredOutage> outages;       // Confirmed and conditional ones.
  std::optional<Times> first_true = {};    // Of the true outage that was confirmed first.
  std::vector<std::string> untested = {};  // Ids of plausible findings that no soak has put to the test.

  size_t Count(Role role) const;      // Entries.
  size_t Confirmed(Role role) const;  // Of these, by soak trials.
  size_t Found(Role role) const;      // Of these.
  size_t Limited() const;             // False clusters.
  double Recall() const;              // Of planted ones; 1 when there is none.
  double Precision() const;           // Over clusters; 1 when there is none.
};

enum class Rule {
  kWhole,  // As above.
  kAlone,  // A fault that triggers itself, in its own test, finds every entry that it is a hop of: the naive check.
};

using Faults = std::set<model::Fault>;

// Tells why no edge leads from any of the first faults to any of the second, in a few words.
using WhyNoEdge = std::function<model::Result<std::string>(const Faults&, const Faults&)>;

// What only the analysis can answer. Without an answer what the findings list decides.
struct Questions {
  WhyNoEdge why_no_edge = {};
  // All of them. Asked only about an entry that no finding lists, and never decides whether a finding is reported.
  std::function<model::Result<model::Findings>(const Faults&)> cycles_among = {};
  // Why edges between these sets of faults, in turn, do not fit together; empty when they do.
  std::function<std::vector<std::string>(std::span<const Faults>)> why_refused = {};
};

// `root` is the directory whose sources carry the comments (searched below src/, or all of it when there is no src/).
// Errors: kNotFound, kInvalidArgument name file and entry: an unknown tag, kind or key; those of `why`.
model::Result<Score> ScoreAgainst(const std::string& truth_file, const std::string& root,
                                  const model::Catalogue& catalogue, const model::Findings& findings,
                                  Rule rule = Rule::kWhole, const Questions& ask = {}, const Search& search = {});

// What it took: injection runs, and the campaign's time in seconds (0: not known).
struct Effort {
  uint64_t experiments = 0;
  uint64_t runs = 0;
  double wall_s = 0;
};

std::string ToText(const Score& score, const Effort& effort);
std::string ToJson(const Score& score, const Effort& effort);

}  // namespace csnake::score

// fca/summary.h — one run, reduced to what is compared: amounts per (effect fault, calling context).
//
//   model::Run => Summarizer => RunSummary => growth.h, occurrences.h
//
// Observations that differ only in the loop around them are one unit here: whether a loop grew does not depend on where
// it was called from within the same callers. Nesting itself is kept by structure.h.
#pragma once

#include <array>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "fca/tables.h"
#include "model/code/site.h"
#include "model/runs/run.h"

namespace csnake::fca {

struct Sample {
  bool seen = false;  // If only entered: then the count is 0.
  uint64_t count = 0;
  uint64_t entries = 0;
  int64_t first_ns = 0;
  int64_t last_ns = 0;
  model::Timeline timeline;
  StateSet states;

  double active_ns() const { return static_cast<double>(last_ns - first_ns); }
};

struct RunSummary {
  std::vector<Sample> samples;  // By unit. Both outcomes of negations and detectors.
  std::vector<UnitId> seen;
  int64_t end_ns = 0;    // Of the body, or the last thing seen when the body's length is unknown.
  int64_t first_ns = 0;  // Of all that was seen, set-up and tear-down too: counts are of all of it.
  int64_t last_ns = 0;
  int64_t injected_ns = 0;  // When the fault was first made.
  int64_t last_injected_ns = 0;

  // Null when the unit was not seen.
  const Sample* Find(UnitId unit) const {
    return unit < samples.size() && samples[unit].seen ? &samples[unit] : nullptr;
  }
  uint64_t CountOf(UnitId unit) const { return unit < samples.size() ? samples[unit].count : 0; }
  double length_ns() const { return static_cast<double>(last_ns - first_ns); }
};

// An observation of a hooked loop.
struct LoopSeen {
  const model::ObservationKey& key;
  const model::Observation& observation;
  model::SiteId parent;  // That of the key, or none when that is not hooked.
  const StateSet& states;
};

// Of the runs of one workload. It asks the catalogue once for each observation's key.
class Summarizer {
 public:
  // `unstable_terms` gets the stable terms of every watched condition that has both outcomes within one run: they have
  // one value per object, not per execution.
  Summarizer(const model::Catalogue& catalogue, Numbers& numbers, std::set<std::string>& unstable_terms)
      : catalogue_(catalogue), numbers_(numbers), unstable_terms_(unstable_terms) {}

  // Replaces `summary`, and uses its memory again.
  // Errors: kCorrupt when a run without a fault names a site that is not in the catalogue.
  model::Result<void> Summarize(const model::Run& run, RunSummary& summary,
                                const std::function<void(const LoopSeen&)>& on_loop);

  // Adds the contexts of the injection itself: the callers are in its states' frames.
  void AddContexts(const model::Injection& injection, std::map<Callers, StateSet>& contexts);

  // Null when the catalogue lacks it. It is quicker than the catalogue for sites of this workload.
  const model::Site* SiteOf(model::SiteId id);

 private:
  enum class Use : uint8_t { kUnknown, kExcluded, kBranch, kError, kLoop };
  struct Key {
    Use use = Use::kUnknown;
    UnitId unit = 0;
    model::SiteId parent;
  };

  const Key& KeyOf(const model::ObservationKey& key);
  void AddUnstableTerms(model::SiteId branch);

  const model::Catalogue& catalogue_;
  Numbers& numbers_;
  std::set<std::string>& unstable_terms_;
  model::FlatMap<model::ObservationKey, Key> keys_;
  model::FlatMap<model::SiteId, const model::Site*> sites_;
  std::set<model::SiteId> unstable_;  // Branches whose terms were added.
  StateSet states_;                   // Of the observation in hand.
};

// How often each outcome of a negation or detector was seen, or an error was returned.
using OutcomeCounts = std::unordered_map<model::SiteId, std::array<uint64_t, 2>>;
void CountOutcomes(const RunSummary& run, const Tables& tables, OutcomeCounts& counts);

// Whether this outcome of a negation or detector is an occurrence: the one that is not ordinary in profile runs
// (model/code/ordinary.h). If neither outcome is rare, the site has no occurrences. Absent when `counts` never saw the site
// evaluated. True for all other kinds.
std::optional<bool> IsUnusual(const model::Fault& effect, const OutcomeCounts& counts);

}  // namespace csnake::fca

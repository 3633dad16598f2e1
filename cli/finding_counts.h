// cli/finding_counts.h — the status of a finding, so that `run`, `status` and `cycles` count alike.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "model/cycle.h"

namespace csnake::cli {

// The verdict of a finding's best cycle, or "doubtful" for a plausible one that rests on doubtful evidence.
inline std::string_view StatusOf(const model::Cycle& best) {
  return model::IsDoubtful(best) ? "doubtful" : model::ToName(best.verdict);
}

// Every status that `cycles --status` takes has an entry, also when no finding has it.
inline std::map<std::string, size_t> CountByStatus(const model::Findings& findings) {
  std::map<std::string, size_t> counts = {
      {"confirmed", 0}, {"plausible", 0}, {"doubtful", 0}, {"damped", 0}, {"recovers", 0}};
  for (const model::Cluster& cluster : findings.clusters)
    ++counts[std::string(StatusOf(findings.cycles[cluster.cycles.front()]))];
  return counts;
}

}  // namespace csnake::cli

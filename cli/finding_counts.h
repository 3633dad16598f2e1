// cli/finding_counts.h — the status of a finding, so that `run`, `status` and `cycles` count alike.
#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "model/findings/cycle.h"

namespace csnake::cli {

// In the order of their rank.
inline constexpr std::array<const char*, 6> kStatuses = {"confirmed", "conditional", "plausible",
                                                         "doubtful",  "damped",      "recovers"};

// The verdict of a finding's best cycle, or "doubtful" for a plausible one that rests on doubtful evidence.
inline std::string_view StatusOf(const model::Cycle& best) {
  return model::IsDoubtful(best) ? "doubtful" : model::ToName(best.verdict);
}

// Every status that `cycles --status` takes has an entry, also when no finding has it.
inline std::map<std::string, size_t> CountByStatus(const model::Findings& findings) {
  std::map<std::string, size_t> counts;
  for (const char* status : kStatuses) counts[status] = 0;
  for (const model::Cluster& cluster : findings.clusters)
    ++counts[std::string(StatusOf(findings.cycles[cluster.cycles.front()]))];
  return counts;
}

}  // namespace csnake::cli

// soak/judge/sources.h — the health of all sources together, where several processes or threads of a load report it.
//
//   reports at rest => the round in which each source reports once => for each look: the mean of the last round,
//                                                                     lowered as far as that round took longer
//
// Lines do not say who printed them, but their pace does: a source that falls silent makes a round take longer. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "model/trials/trial_record.h"

namespace csnake::soak {

struct Sources {
  std::vector<std::optional<double>> health = {};  // One for each look; absent where it has no report.
  size_t round = 1;                                // Reports.
  double looks_each_round = 1;                     // That have a report; their values are not independent.
  bool lacks_reports = false;                      // The newest round took longer than any at rest.
  bool ambiguous = false;  // Several reports come together at no steady pace, so a silent source would not show.
};

// A record that did not count its reports keeps its values.
Sources SourcesOf(const model::TrialRecord& record);

}  // namespace csnake::soak

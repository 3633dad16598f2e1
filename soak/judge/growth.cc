#include "soak/judge/growth.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace csnake::soak {
namespace {

// Of the peaks in each third. A size that only swings, such as a log that is compacted, has the same peak again.
bool Rises(const Measures& measures, Span span, const auto& size_at) {
  std::array<double, 3> peaks = {-INFINITY, -INFINITY, -INFINITY};
  for (size_t third = 0; third < peaks.size(); ++third)
    for (const model::TrialLook& look : measures.Looks(span.Part(third, peaks.size())))
      peaks[third] = std::max(peaks[third], size_at(look));
  return std::isfinite(peaks[0]) && peaks[0] < peaks[1] && peaks[1] < peaks[2];
}

}  // namespace

bool GrowsDuringTrigger(const Measures& measures) {
  const model::TrialRecord& record = measures.record();
  const Span trigger{record.trigger_begin, record.trigger_end};
  for (size_t signal = 0; !record.looks.empty() && signal < record.looks.back().headroom.size(); ++signal)
    if (Rises(measures, trigger, [&](const model::TrialLook& look) -> double {
          return signal < look.headroom.size() ? -look.headroom[signal].value_or(INFINITY) : -INFINITY;
        }))
      return true;
  return Rises(measures, trigger, [](const model::TrialLook& look) { return static_cast<double>(look.folder_bytes); });
}

}  // namespace csnake::soak

#include "soak/judge/load_check.h"

#include <algorithm>
#include <numeric>
#include <optional>

#include "model/runs/activity.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

double Sum(std::span<const double> values) { return std::accumulate(values.begin(), values.end(), 0.0); }

// Requests that kept coming have failed, or a server has read them late and dropped them.
bool KeptComing(const model::Trial& trial) {
  return std::ranges::any_of(trial.rose, [](const model::Fault& fault) {
    return fault.kind != model::Kind::kDelay || model::ActivityOf(fault.site) == model::Activity::kMessage;
  });
}

// The share of what was not answered during the trigger that was answered later, 0..1; absent when hardly anything was
// missing.
std::optional<double> MadeUp(const model::Course& course) {
  if (course.rates.empty() || course.rates.front().fault || course.trigger_begin < 1) return std::nullopt;
  const std::span<const double> health = course.rates.front().per_second;
  const auto begin = static_cast<size_t>(course.trigger_begin);
  if (begin >= health.size()) return std::nullopt;
  const double usual = Sum(health.first(begin)) / static_cast<double>(begin);
  double behind = 0, most_behind = 0;  // In windows of usual health.
  for (const double value : health.subspan(begin)) {
    behind += usual > 0 ? 1 - value / usual : 0;
    most_behind = std::max(most_behind, behind);
  }
  if (most_behind < kMissing * std::max(1, course.trigger_end - course.trigger_begin)) return std::nullopt;
  // A trial ends when the service is back, and that may be before all is made up for.
  if (std::ranges::max(health.subspan(begin)) >= kMoved * kHealthBack * std::ranges::min(health.first(begin))) return 1;
  return std::clamp(1 - behind / most_behind, 0.0, 1.0);
}

}  // namespace

bool ReadsBacklog(const Measures& measures, const model::Series& series) {
  const Span watch = measures.watch();
  return model::ActivityOf(series.fault.site) == model::Activity::kMessage &&
         measures.IsAbove(series, {watch.begin, std::min<size_t>(watch.end, watch.begin + kQuietNs / kLookNs)},
                          kMoreWork);
}

bool FollowsAnswers(std::span<const model::Trial> trials, const model::SoakSetup& setup) {
  size_t fell = 0, lost = 0;
  for (const model::Trial& trial : trials) {
    if (trial.setup != setup || trial.outcome != model::Outcome::kRecovered || !trial.knocked_out.empty()) continue;
    // An event without a length may take a server away, and what is sent to that is lost with any load.
    if (model::IsProbe(trial.role) || trial.trigger.length_ns == 0) continue;
    const auto made_up = MadeUp(trial.course);
    if (!made_up) continue;
    ++fell;
    lost += *made_up < kMadeUp && !KeptComing(trial) ? 1 : 0;
  }
  return fell >= kTellingTrials && 2 * lost > fell;
}

}  // namespace csnake::soak

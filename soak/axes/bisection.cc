#include "soak/axes/bisection.h"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "soak/judge/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {

void Bisection::Add(int64_t level, std::optional<bool> failed) {
  if (level > most_) return;
  Votes& votes = tried_[level];
  ++(!failed ? votes.unknown : *failed ? votes.yes : votes.no);
}

int64_t Bisection::holds() const {
  for (const auto& [level, votes] : tried_ | std::views::reverse)
    if (votes.no > 0 && votes.no >= votes.yes) return level;
  return 0;
}

int64_t Bisection::fails() const {
  for (auto at = tried_.upper_bound(holds()); at != tried_.end(); ++at)
    if (at->second.yes > at->second.no) return at->first;
  return 0;
}

std::optional<int64_t> Bisection::Between() const {
  const auto low = static_cast<double>(holds()), high = static_cast<double>(fails());
  if (low > 0 && high > 0 && high <= ratio_ * low) return std::nullopt;
  const double next = high == 0 ? kLeap * low : low == 0 ? high / kLeap : std::sqrt(low * high);
  const int64_t level = std::clamp(RoundLevel(next), least_, std::max(least_, most_));
  if (level <= holds() || (high > 0 && level >= fails())) return std::nullopt;
  const auto tried = tried_.find(level);
  return tried != tried_.end() && tried->second.unknown >= Votes::kUnknownMax ? std::nullopt : std::optional(level);
}

Votes::Result Bisection::FailsAt(int64_t level) const {
  return tried_.contains(level) ? tried_.at(level).By({kFewFresh, kFewFresh}) : Votes::Result::kOpen;
}

bool Bisection::IsRough() const { return !tried_.empty() && Between(); }

std::optional<int64_t> Bisection::Next() const {
  if (IsRough()) return Between();
  for (const int64_t level : {holds(), fails()})
    if (level > 0 && FailsAt(level) == Votes::Result::kOpen) return level;
  return std::nullopt;
}

}  // namespace csnake::soak

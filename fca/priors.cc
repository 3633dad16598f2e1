#include "fca/priors.h"

#include <algorithm>

namespace csnake::fca {

void Fits::Add(model::Kind kind, std::span<const double> amounts) {
  const auto with = static_cast<int>(std::ranges::count_if(amounts, [](double amount) { return amount > 0; }));
  const auto runs = static_cast<int>(amounts.size());
  (model::IsError(kind) ? errors_ : loops_).Add(with, runs);
  if (2 * with > runs) growth_.Add(amounts);
}

void Fits::Merge(const Fits& other) {
  errors_.Merge(other.errors_);
  loops_.Merge(other.loops_);
  growth_.Merge(other.growth_);
}

bool TakesPart(const model::Run& run) {
  if (run.ending == model::Ending::kNotStarted) return false;
  return !run.fault || run.injection.fired > 0;
}

}  // namespace csnake::fca

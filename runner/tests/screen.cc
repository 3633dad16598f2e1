#include "runner/tests/screen.h"

#include <algorithm>
#include <iterator>

namespace csnake::runner {

Extent::Counts Extent::CountsOf(const model::Run& run) {
  Counts each;
  each.reserve(run.observations.size());
  for (const auto& [key, observation] : run.observations)
    if (observation.count > 0) each.emplace_back(Key{key.site, key.value, key.callers}, observation.count);
  if (!std::ranges::is_sorted(each)) std::ranges::sort(each);  // It is unless a loop has several parents.
  Counts counts;
  counts.reserve(each.size());
  for (const auto& [key, count] : each) {
    if (counts.empty() || counts.back().first != key) counts.emplace_back(key, 0);
    counts.back().second += count;
  }
  return counts;
}

void Extent::Add(const model::Run& run) {
  Counts both;
  std::ranges::merge(most_, CountsOf(run), std::back_inserter(both));
  most_.clear();
  for (const auto& entry : both) {
    if (!most_.empty() && most_.back().first == entry.first) most_.pop_back();  // The greater count comes second.
    most_.push_back(entry);
  }
}

bool Extent::IsExceededBy(const model::Run& run) const {
  auto known = most_.begin();
  for (const auto& [key, count] : CountsOf(run)) {
    while (known != most_.end() && known->first < key) ++known;
    if (known == most_.end() || known->first != key) return true;
    if (count >= known->second + std::max<uint64_t>(2, known->second / 4)) return true;
  }
  return false;
}

}  // namespace csnake::runner

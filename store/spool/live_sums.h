// store/spool/live_sums.h — sums that are added to and read all together many times a second, while new keys are rare.
//
// Between two looks the system under load empties the caches, so a look must not walk a tree.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

namespace csnake::store {

template <typename Key>
class LiveSums {
 public:
  // A key keeps its number. A new one has the sum 0.
  uint32_t NumberOf(const Key& key) {
    const auto [at, is_new] = numbers_.try_emplace(key, static_cast<uint32_t>(sums_.size()));
    if (is_new) sums_.push_back(0);
    return at->second;
  }

  void Add(uint32_t number, uint64_t more) { sums_[number] += more; }
  void SetToZero() { std::ranges::fill(sums_, 0); }

  // In the order of the keys.
  void AppendTo(std::vector<std::pair<Key, uint64_t>>& all) {
    if (sorted_.size() != numbers_.size()) sorted_.assign(numbers_.begin(), numbers_.end());
    for (const auto& [key, number] : sorted_) all.emplace_back(key, sums_[number]);
  }

 private:
  std::map<Key, uint32_t> numbers_;
  std::vector<std::pair<Key, uint32_t>> sorted_;  // As `numbers_`, when it has their size.
  std::vector<uint64_t> sums_;
};

}  // namespace csnake::store

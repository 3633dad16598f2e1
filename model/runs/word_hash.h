// model/runs/word_hash.h — quick hashes for tables in memory. What is stored or shown uses Hash() of ids.h.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <span>

#include "model/runs/states.h"

namespace csnake::model {

inline uint64_t HashWords(std::initializer_list<uint64_t> words, uint64_t hash = kHashSeed) {
  for (const uint64_t word : words) {
    hash = (hash ^ word) * 0x9e3779b97f4a7c15ULL;
    hash ^= hash >> 29;
  }
  return hash;
}

struct WordHash {
  size_t operator()(uint64_t word) const noexcept { return HashWords({word}); }
  size_t operator()(const void* address) const noexcept { return HashWords({std::bit_cast<uintptr_t>(address)}); }
  template <typename Tag>
  size_t operator()(Id<Tag> id) const noexcept {
    return HashWords({id.value});
  }
  size_t operator()(std::span<const uint64_t> words) const noexcept {
    uint64_t hash = kHashSeed;
    for (const uint64_t word : words) hash = HashWords({word}, hash);
    return hash;
  }
  size_t operator()(const Fault& fault) const noexcept { return HashWords({fault.site.value, fault.value}); }
  size_t operator()(const LocalState& state) const noexcept {
    uint64_t hash = kHashSeed;
    for (const LocalFrame& frame : state.frames)
      hash = HashWords({frame.function.value + frame.seen, frame.taken}, hash);
    return hash;
  }
  size_t operator()(const ObservationKey& key) const noexcept {
    return HashWords({key.site.value + key.value, key.parent_loop.value, key.callers[0].value, key.callers[1].value});
  }
};

struct StatesHash {
  size_t operator()(const States& states) const noexcept {
    uint64_t hash = kHashSeed;
    for (const ContextStates& context : states) {
      hash = HashWords({context.callers[0].value, context.callers[1].value}, hash);
      for (const LocalState& state : context.states) hash = HashWords({WordHash()(state)}, hash);
    }
    return hash;
  }
};

}  // namespace csnake::model

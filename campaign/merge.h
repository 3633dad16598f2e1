// campaign/merge.h — joins campaigns that several machines made of one commit.
//
//   csnake run --shard 1/2, csnake run --shard 2/2 => stored campaigns => Merge() => one, as
//     if one machine had made all
//
// Every run and trial is kept, each once: merging the same campaign twice changes nothing.
#pragma once

#include <string>
#include <vector>

#include "store/campaign/campaign.h"

namespace csnake::campaign {

struct Merged {
  size_t runs = 0;  // Added.
  size_t trials = 0;
  // Tests that ran on another clock than in `out`. Such runs are never compared, so they stay in `in` alone.
  std::vector<std::string> other_clock = {};
};

// Adds `in` to `out`, which may be empty. `name` of it stands in messages.
// Errors: kMismatch       they differ in project, seed, configuration or programs, so their
//                         runs say nothing about each other;
//         kNothingToTest  `in` is empty; those of the store.
model::Result<Merged> Merge(const store::Campaign& in, const std::string& name, store::Campaign& out);

}  // namespace csnake::campaign

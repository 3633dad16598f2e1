// model/shard.h — one of several parts of a plan, each for a machine of its own.
//
//   csnake run --shard 1/3 ... 3/3, a machine each => three stored campaigns => Merge() (campaign/merge.h) => the whole plan
//
// A fault belongs to one shard with all of its experiments and trials, so that each shard learns whole edges. Its id
// alone decides: machines need not agree on which tests take part. Pure.
#pragma once

#include <cstdint>
#include <string>

#include "model/ids.h"
#include "model/status.h"

namespace csnake::model {

struct Shard {
  uint64_t number = 1;  // From 1 to `of`.
  uint64_t of = 1;      // 1: the whole plan.

  // `key`: the id of a site; of an event the hash of its name.
  bool Takes(uint64_t key) const { return HashMix(kHashSeed, key) % of == number - 1; }
  bool operator==(const Shard&) const = default;
};

// "2/3". An empty text is the whole plan. Errors: kInvalidArgument.
Result<Shard> ShardFromText(const std::string& text);
std::string ToText(const Shard& shard);

}  // namespace csnake::model

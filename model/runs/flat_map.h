// model/runs/flat_map.h — hash tables for lookups by the million. Entries move when a table grows.
#pragma once

#include <tsl/robin_map.h>
#include <tsl/robin_set.h>

#include "model/runs/word_hash.h"

namespace csnake::model {

template <typename Key, typename Value, typename Hasher = WordHash>
using FlatMap = tsl::robin_map<Key, Value, Hasher>;

template <typename Key, typename Hasher = WordHash>
using FlatSet = tsl::robin_set<Key, Hasher>;

}  // namespace csnake::model

// store/sweeps.h — how the last sweep of each soak ended: what the stored trials alone cannot tell.
//
//   campaign/soak_campaign.h => WriteSweeps() => a record of the campaign => ReadSweeps() => campaign/basis.h
//
// A campaign without this record has no sweeps.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/soak.h"
#include "store/campaign.h"

namespace csnake::store {

struct Sweep {
  model::SoakSetup setup;
  uint64_t shard = 1;  // From 1 to `shards`.
  uint64_t shards = 1;
  int64_t at_ns = 0;                  // Unix time.
  std::optional<uint64_t> left = {};  // Trials that the last sweep over all faults left. Absent: there was none.
  uint64_t left_chosen = 0;           // The same of a later sweep over chosen faults, such as those of a change.
  bool owed = false;                  // That later sweep made none of its trials.
  std::string failure = {};           // Why the soak did not start or could not go on.
  std::vector<std::string> notes = {};
  // The same as `left` of the trials under conditions, which `left` does not count. Absent: no sweep has planned them.
  std::optional<uint64_t> left_conditional = {};
  std::vector<model::SiteId> reached = {};  // By any of its systems, in health or after a trigger. Sorted.

  bool operator==(const Sweep&) const = default;
};

// Sorted by setup and shard. Errors: kCorrupt; those of the store.
model::Result<std::vector<Sweep>> ReadSweeps(const Campaign& campaign);

// Adds `sweeps` to the stored ones. The newest sweep of a setup and shard wins, and with it the number of shards.
// Errors: as ReadSweeps().
model::Result<void> WriteSweeps(std::span<const Sweep> sweeps, Campaign& campaign);

}  // namespace csnake::store

// store/campaign/sweeps.h — how the last sweep of each soak ended: what the stored trials alone cannot tell.
//
//   campaign/soaks/soak_campaign.h => WriteSweeps() => a record of the campaign => ReadSweeps() => campaign/gating/basis.h
//
// A campaign without this record has no sweeps.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/trials/obstacles.h"
#include "model/trials/soak.h"
#include "store/campaign/campaign.h"

namespace csnake::store {

struct Sweep {
  model::SoakSetup setup;
  uint64_t shard = 1;  // From 1 to `shards`.
  uint64_t shards = 1;
  int64_t at_ns = 0;                  // Unix time.
  std::optional<uint64_t> left = {};  // Trials that the last sweep over all faults left. Absent: there was none.
  std::string failure = {};           // Why the soak did not start or could not go on.
  std::vector<std::string> notes = {};
  // The same as `left` of the trials under conditions, which `left` does not count. Absent: no sweep has planned them.
  std::optional<uint64_t> left_conditional = {};
  std::vector<model::SiteId> reached = {};  // By any of its systems, in health or after a trigger. Sorted.
  // One for each kind of thread, with its length. Absent: no survey has ended.
  std::optional<std::vector<model::Trigger>> stalls = {};
  // These belong to the required set too: a budget cut them off, or they kept this build down before.
  std::vector<model::Trigger> again = {};
  int64_t start_ns = 0;                              // What the survey took, with the start of its system.
  int systems = 1;                                   // That could run at once.
  std::vector<model::Trigger> again_simulated = {};  // As `again`, of trials in simulated time.
  model::Obstacles obstacles = {};

  bool operator==(const Sweep&) const = default;
};

// Sorted by setup and shard. Errors: kCorrupt; those of the store.
model::Result<std::vector<Sweep>> ReadSweeps(const Campaign& campaign);

// Adds `sweeps` to the stored ones. The newest sweep of a setup and shard wins, and with it the number of shards.
// Errors: as ReadSweeps().
model::Result<void> WriteSweeps(std::span<const Sweep> sweeps, Campaign& campaign);
// The same, but no stored sweep stays.
model::Result<void> ReplaceSweeps(std::span<const Sweep> sweeps, Campaign& campaign);

}  // namespace csnake::store

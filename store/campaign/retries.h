// store/campaign/retries.h — what came of the last gate's attempts to make its findings happen again.
//
// With this record `csnake report` says what the gate said. The record counts only while the campaign has the runs,
// trials and programs that the gate judged.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "store/campaign/campaign.h"

namespace csnake::store {

struct Retry {
  // Numbers are frozen: they stand in stores.
  enum class Outcome : uint8_t { kHappened = 1, kDidNot = 2, kCannot = 3 };

  std::string finding;  // model::Cluster::id.
  Outcome outcome = Outcome::kCannot;
  std::string note = {};

  bool operator==(const Retry&) const = default;
};

// Empty when the campaign changed since they were written. Errors: kCorrupt; those of the store.
model::Result<std::vector<Retry>> ReadRetries(const Campaign& campaign);
// Replaces the stored ones. Errors: those of the store.
model::Result<void> WriteRetries(std::span<const Retry> retries, Campaign& campaign);

}  // namespace csnake::store

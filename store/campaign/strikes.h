// store/campaign/strikes.h — the strikes that a campaign has made in its tests, and what they found.
#pragma once

#include <vector>

#include "model/trials/strike.h"
#include "store/campaign/campaign.h"

namespace csnake::store {

struct Strikes {
  std::vector<model::StrikeResult> results = {};
  std::vector<model::StrikeFinding> findings = {};
  std::vector<model::Strike> again =
      {};  // They come first: each made a finding in an earlier build, or awaits its confirmation.

  bool operator==(const Strikes&) const = default;
};

// What still holds for another build: only `again`.
Strikes Outdated(Strikes strikes);

// Those of another build than the campaign's are outdated. Errors of all: those of the store.
model::Result<Strikes> ReadStrikes(const Campaign& campaign);
// Replaces those that are stored.
model::Result<void> WriteStrikes(const Strikes& strikes, Campaign& campaign);
// For when a test has changed and no program has: the same as a new build does.
model::Result<void> OutdateStrikes(Campaign& campaign);

}  // namespace csnake::store

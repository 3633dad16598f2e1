// The campaign of a generated system, as runs in a store.
//
// A test has five runs without a fault. An experiment has three runs, or one when it has no effect.
#pragma once

#include "store/campaign/campaign.h"
#include "tests/support/generated/system.h"

namespace csnake::generated {

struct Written {
  size_t runs = 0;
  size_t observations = 0;
};

// Everything but the experiments that come later.
model::Result<Written> WriteCampaign(const System& system, store::Campaign& campaign);
// Those experiments: about 1 % more runs, spread over the tests as a round of a campaign is.
model::Result<Written> WriteLater(const System& system, store::Campaign& campaign);

}  // namespace csnake::generated

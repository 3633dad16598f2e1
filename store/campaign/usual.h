// store/campaign/usual.h — what a test does without a fault.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "store/campaign/campaign.h"

namespace csnake::store {

// Site and outcome -> how often, on average over the runs without a fault. 0: reached, and it did not occur.
using Usual = std::map<std::pair<model::SiteId, uint8_t>, double>;

// It reads these runs only when they have changed since the last call. Errors: those of the campaign.
model::Result<Usual> ReadUsual(const Campaign& campaign, std::string_view workload);

}  // namespace csnake::store

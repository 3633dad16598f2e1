// store/upgrade/campaign.h — the records of a campaign other than its catalogue and its trials.
//
// Each function completes a parsed record in place, and leaves one of this release as it is.
#pragma once

#include <string_view>

#include "schema.pb.h"

namespace csnake::store {

void Upgrade(schema::Workload& workload);
void Upgrade(schema::Sweep& sweep);

// Earlier releases wrote their analysis without a checksum. It is out of date, not damaged.
bool IsUnmarkedAnalysis(std::string_view bytes);

}  // namespace csnake::store

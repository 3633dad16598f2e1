// report/text/headroom.h — what soak trials show about time-outs and limits, in words and for programs.
//
// Private to report/, report/explorer/ and cli/, as json_parts.h is.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "model/code/site.h"
#include "model/trials/headroom_summary.h"

namespace csnake::report {

// The first few of each list, for a terminal. Empty when there is nothing to say.
std::string HeadroomText(const model::Catalogue& catalogue, const model::HeadroomSummary& summary);

// The whole lists: `nearest`, `fired`, `unmeasured`, `known` and `unreached` (docs/formats.md#headroom).
nlohmann::ordered_json MarginsJson(const model::Catalogue& catalogue, const model::HeadroomSummary& summary);

}  // namespace csnake::report

// report/json_parts.h — parts of the stable machine form (json.h) that the explorer's answers have too.
// Private to report/ and explorer/.
#pragma once

#include <nlohmann/json.hpp>

#include "model/site.h"
#include "model/soak.h"

namespace csnake::report {

// `site` and `kind`, then where and what it is.
nlohmann::ordered_json SiteJson(const model::Catalogue& catalogue, const model::Site& site);
// The same of its site, with the outcome of a negation or detector; `site` and `kind` alone when
// the catalogue has no such site.
nlohmann::ordered_json FaultJson(const model::Catalogue& catalogue, const model::Fault& fault);

// `ms`; `site` and `kind`, or `event`; `process` where several reach it.
nlohmann::ordered_json TriggerJson(const model::Trigger& trigger);
// What soak trials confirmed.
nlohmann::ordered_json SoakJson(const model::Confirmation& outage);

}  // namespace csnake::report

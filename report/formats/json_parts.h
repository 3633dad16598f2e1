// report/formats/json_parts.h — parts of the stable machine form (json.h) that the explorer's answers have too.
// Private to report/, report/explorer/ and cli/.
#pragma once

#include <nlohmann/json.hpp>
#include <span>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "model/trials/soak.h"

namespace csnake::report {

// `site` and `kind`, then where and what it is.
nlohmann::ordered_json SiteJson(const model::Catalogue& catalogue, const model::Site& site);
// The same of its site, with the outcome of a negation or detector; `site` and `kind` alone when
// the catalogue has no such site.
nlohmann::ordered_json FaultJson(const model::Catalogue& catalogue, const model::Fault& fault);

// `ms`; `site` and `kind`, or `event`; `process` where several reach it.
// The `vary` settings of a soak, or what tells one held test from another.
nlohmann::ordered_json SettingsJson(const model::SoakSetup& setup);
nlohmann::ordered_json TriggerJson(const model::Trigger& trigger);
nlohmann::ordered_json TimelineJson(const model::Course& course);
// `condition`, only where the setup has one.
nlohmann::ordered_json ConditionFields(const model::Catalogue& catalogue, const model::Condition& condition);
// `tested`, `survived` and `unreached`, of a finding without an outage.
nlohmann::ordered_json TestFields(const model::Catalogue& catalogue, const model::Findings& findings,
                                  const model::Cluster& cluster);
// What soak trials confirmed, as configured or under a condition.
nlohmann::ordered_json SoakJson(const model::Catalogue& catalogue, const model::Confirmation& outage);
nlohmann::ordered_json DamageJson(const model::Catalogue& catalogue, std::span<const model::Damage> all);
// What a reader needs to check the verdict of a trial: `id`, `role`, `knocked_out`, `health`, `settled`, `void`,
// `failures`, `note`, `output`, its condition, and what it has `borne`.
nlohmann::ordered_json TrialDetailsJson(const model::Catalogue& catalogue, const model::Trial& trial);

}  // namespace csnake::report

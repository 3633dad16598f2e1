// report/formats/json_parts.h — parts of the stable machine form (json.h) that the explorer's answers have too.
// Private to report/, report/explorer/ and cli/.
#pragma once

#include <nlohmann/json.hpp>
#include <ranges>
#include <span>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"
#include "model/trials/soak.h"

namespace csnake::report {

// What `json_of` makes of each item. Both kinds of nlohmann's JSON take it as an array.
auto ArrayOf(const auto& items, const auto& json_of) {
  return items | std::views::transform(json_of) | std::ranges::to<std::vector>();
}

// Bytes that are no UTF-8 are replaced. `indent`: -1 gives one line.
std::string JsonText(const nlohmann::ordered_json& json, int indent = -1);

inline double InMilliseconds(int64_t ns) { return static_cast<double>(ns) / 1e6; }
inline std::string SiteHex(const model::Fault& fault) { return model::ToHex(fault.site.value); }

// `site` and `kind`, then where and what it is.
nlohmann::ordered_json SiteJson(const model::Catalogue& catalogue, const model::Site& site);
// The same of its site, with the outcome of a negation or detector; `site` and `kind` alone when
// the catalogue has no such site.
nlohmann::ordered_json FaultJson(const model::Catalogue& catalogue, const model::Fault& fault);
nlohmann::ordered_json FaultsJson(const model::Catalogue& catalogue, std::span<const model::Fault> faults);

// The `vary` settings of a soak, or what tells one held test from another.
nlohmann::ordered_json SettingsJson(const model::SoakSetup& setup);
// `ms`; `site` and `kind`, or `event`; `process` where several reach it.
nlohmann::ordered_json TriggerJson(const model::Trigger& trigger);
nlohmann::ordered_json TimelineJson(const model::Course& course);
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

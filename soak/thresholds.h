// soak/thresholds.h — what a time-out or limit is compared with, which orders every list of them that a user sees.
//
//   model::Site => ThresholdOf() => margin_summary.h, campaign/setup/doctor/unhooked_limits.cc
//
// A large program has far more comparisons that look like limits than limits that an operator knows. Those of a parser
// are always near and fire at once, so a list by headroom alone would show nothing else.
// The catalogue does not name the threshold, so the condition's text decides. It only orders lists; no verdict rests on it.
//
// Pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <vector>

#include "model/code/site.h"

namespace csnake::soak {

// In the order of the lists.
enum class Threshold : uint8_t {
  kTime,      // A clock or a timed wait.
  kSetting,   // A variable, a field or a call: `queue.size() > options.most`.
  kUnknown,   // The comparison stands behind a predicate or a flag.
  kConstant,  // A number or a named constant: `bits >= 8`, `held >= MAX_LOCKS`.
  kSyntax,    // A character, or a table of a generated parser: `*p >= 'a'`, `yyn > YYLAST`.
};

// Of a site whose role is that of a time-out or a limit.
Threshold ThresholdOf(const model::Catalogue& catalogue, const model::Site& site);

// Items with the same threshold keep their order. `site_of` gives the id of an item's site, which `catalogue` must have.
template <typename Item, typename SiteOf>
void SortByThreshold(const model::Catalogue& catalogue, std::vector<Item>& items, const SiteOf& site_of) {
  std::map<model::SiteId, Threshold> thresholds;
  for (const Item& item : items) thresholds[site_of(item)] = ThresholdOf(catalogue, catalogue.sites.at(site_of(item)));
  std::ranges::stable_sort(items, {}, [&](const Item& item) { return thresholds.at(site_of(item)); });
}

}  // namespace csnake::soak

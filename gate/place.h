// gate/place.h — a place in the source that people and later builds recognise.
//
//   "relay::Relay::Drain (src/relay.cc): while (!queue_.empty()) {"
//
// Findings have an id made of sites, and a site changes when its function is renamed or its text is edited. So the
// committed baseline also names places: without a line number, they stay when code moves. Pure.
#pragma once

#include <compare>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/code/site.h"

namespace csnake::gate {

struct Place {
  std::string function = {};
  std::string file = {};
  std::string text = {};

  auto operator<=>(const Place&) const = default;
};
std::string ToText(const Place& place);
std::optional<Place> PlaceFromText(std::string_view text);

Place PlaceOf(const model::Catalogue& catalogue, model::SiteId site);

// Everything that the code of a build holds.
using Places = std::set<Place>;
Places PlacesOf(const model::Catalogue& catalogue);
// Of these: the instrumenter saw them, and made no fault point there.
Places LeftOutOf(const model::Catalogue& catalogue);

// Whether `now` is what has become of `before`, a place of an older build: it is the same, or `before` is gone
// from `code` and two of function, file and text agree. So a renamed function, an edited condition and a moved
// file do not make a finding new.
bool IsSame(const Place& before, const Place& now, const Places& code);

// The same of two triggers, each the text of a place or "event NAME".
bool IsSameTrigger(const std::string& before, const std::string& now, const Places& code);

// Those of `now` that `before` has become.
std::vector<Place> Find(const Place& before, const Places& code);

}  // namespace csnake::gate

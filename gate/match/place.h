// gate/match/place.h — a place in the source that people and later builds recognise.
//
//   "relay::Relay::Drain (src/relay.cc): while (!queue_.empty()) {"
//
// Findings have an id made of sites, and a site changes when its function is renamed or its text is edited. So the
// committed baseline also names places: without a line number, they stay when code moves. Pure.
#pragma once

#include <compare>
#include <set>
#include <vector>

#include "model/code/site.h"
#include "store/committed/scenario.h"

namespace csnake::gate {

using store::Place;
using store::ProcessKey;
using store::SoakKey;
using store::TriggerKey;

Place PlaceOf(const model::Catalogue& catalogue, model::SiteId site);
TriggerKey TriggerKeyOf(const model::Catalogue& catalogue, const model::Trigger& trigger);

// Everything that the code of a build holds.
using Places = std::set<Place>;
Places PlacesOf(const model::Catalogue& catalogue);
// Of these: the instrumenter saw them, and made no fault point there.
Places LeftOutOf(const model::Catalogue& catalogue);

// Whether `now` is what has become of `before`, a place of an older build: it is the same, or `before` is gone
// from `code` and two of function, file and text agree. So a renamed function, an edited condition and a moved
// file do not make a finding new.
bool IsSame(const Place& before, const Place& now, const Places& code);

// The same of two triggers.
bool IsSameTrigger(const TriggerKey& before, const TriggerKey& now, const Places& code);

// Those of `now` that `before` has become.
std::vector<Place> Find(const Place& before, const Places& code);

}  // namespace csnake::gate

#include "gate/match/place.h"

#include <algorithm>
#include <iterator>

namespace csnake::gate {

Place PlaceOf(const model::Catalogue& catalogue, model::SiteId id) {
  const model::Site* site = catalogue.Find(id);
  if (site == nullptr) return {.function = "site " + model::ToHex(id.value), .file = "?", .text = "?"};
  const model::Function* function = catalogue.Find(site->function);
  return {.function = function == nullptr ? "?" : function->name, .file = site->file, .text = site->text};
}

TriggerKey TriggerKeyOf(const model::Catalogue& catalogue, const model::Trigger& trigger) {
  if (!trigger.event.empty() || !trigger.fault) return {.event = trigger.event};
  return {.place = PlaceOf(catalogue, trigger.fault->site)};
}

Places PlacesOf(const model::Catalogue& catalogue) {
  Places places;
  for (const auto& [id, site] : catalogue.sites) places.insert(PlaceOf(catalogue, id));
  return places;
}

Places LeftOutOf(const model::Catalogue& catalogue) {
  Places places;
  for (const auto& [id, site] : catalogue.sites)
    if (!site.excluded.empty()) places.insert(PlaceOf(catalogue, id));
  for (const auto& [id, site] : catalogue.sites)
    if (site.excluded.empty() && site.kind != model::Kind::kBranch) places.erase(PlaceOf(catalogue, id));
  return places;
}

bool IsSame(const Place& before, const Place& now, const Places& code) {
  if (before == now) return true;
  const int agree = (before.function == now.function) + (before.file == now.file) + (before.text == now.text);
  return agree == 2 && !code.contains(before);
}

bool IsSameTrigger(const TriggerKey& before, const TriggerKey& now, const Places& code) {
  return before.place && now.place ? IsSame(*before.place, *now.place, code) : before == now;
}

std::vector<Place> Find(const Place& before, const Places& code) {
  if (code.contains(before)) return {before};
  std::vector<Place> found;
  std::ranges::copy_if(code, std::back_inserter(found), [&](const Place& now) { return IsSame(before, now, code); });
  return found;
}

}  // namespace csnake::gate

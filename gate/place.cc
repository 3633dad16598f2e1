#include "gate/place.h"

#include <algorithm>
#include <iterator>

namespace csnake::gate {

std::string ToText(const Place& place) { return place.function + " (" + place.file + "): " + place.text; }

std::optional<Place> PlaceFromText(std::string_view text) {
  const size_t open = text.find(" (");  // "kv::(anonymous namespace)::Apply" has no space before its parenthesis.
  const size_t close = text.find("): ", open);
  if (open == std::string_view::npos || close == std::string_view::npos || close < open + 2) return std::nullopt;
  return Place{.function = std::string(text.substr(0, open)),
               .file = std::string(text.substr(open + 2, close - open - 2)),
               .text = std::string(text.substr(close + 3))};
}

Place PlaceOf(const model::Catalogue& catalogue, model::SiteId id) {
  const model::Site* site = catalogue.Find(id);
  if (site == nullptr) return {.function = "site " + model::ToHex(id.value), .file = "?", .text = "?"};
  const model::Function* function = catalogue.Find(site->function);
  return {.function = function == nullptr ? "?" : function->name, .file = site->file, .text = site->text};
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

bool IsSameTrigger(const std::string& before, const std::string& now, const Places& code) {
  if (before == now) return true;
  const auto place_before = PlaceFromText(before), place_now = PlaceFromText(now);
  return place_before && place_now && IsSame(*place_before, *place_now, code);
}

std::vector<Place> Find(const Place& before, const Places& code) {
  if (code.contains(before)) return {before};
  std::vector<Place> found;
  std::ranges::copy_if(code, std::back_inserter(found), [&](const Place& now) { return IsSame(before, now, code); });
  return found;
}

}  // namespace csnake::gate

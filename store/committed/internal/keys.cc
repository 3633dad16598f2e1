#include "store/committed/internal/keys.h"

#include <fmt/format.h>

#include <charconv>
#include <utility>

namespace csnake::store {

std::optional<Place> PlaceIn(input::Fields& fields, const char* key) {
  std::optional<Place> place = PlaceFromText(fields.Text(key));
  if (fields.Has(key) && !place) fields.Expected(key, "FUNCTION (FILE): TEXT");
  return place;
}

std::vector<Place> PlacesIn(input::Fields& fields, const char* key) {
  std::vector<Place> places;
  for (const std::string& text : fields.Texts(key)) {
    if (auto place = PlaceFromText(text))
      places.push_back(*std::move(place));
    else
      fields.Complain(fields[key], "`" + input::Excerpt(text) + "` names no place: FUNCTION (FILE): TEXT");
  }
  return places;
}

std::map<std::string, std::string> SettingsIn(input::Fields& fields) {
  std::map<std::string, std::string> settings;
  const input::Node map = fields["settings"];
  if (map && !map.IsMap()) fields.Expected("settings", "names with values, such as {replicas: 3}");
  for (const auto& [name, value] : map.Members()) {
    if (!value.IsScalar()) fields.Complain(value, "settings: " + name.Scalar() + ": expected one value");
    settings.emplace(name.Scalar(), value.Scalar());
  }
  return settings;
}

std::map<std::string, int64_t> ScalesIn(input::Fields& fields) {
  std::map<std::string, int64_t> scales;
  const input::Node map = fields["scales"];
  if (map && map.Members().empty()) fields.Expected("scales", "names with values, such as {rows: 80000}");
  for (const auto& [name, node] : map.Members()) {
    const std::string& text = node.Scalar();
    int64_t& value = scales[name.Scalar()];
    const char* const end = text.data() + text.size();
    if (std::from_chars(text.data(), end, value).ptr != end || value < 1 || value > kLevelMax)
      fields.Complain(node, fmt::format("scales: {}: expected a whole number from 1 to {}",
                                        input::Excerpt(name.Scalar()), kLevelMax));
  }
  return scales;
}

std::optional<model::Kind> FaultIn(input::Fields& fields) {
  const auto kind = model::KindFromName(fields.Text("fault"));
  if (fields.Has("fault") && !kind) fields.Expected("fault", "a kind of fault, as `csnake help faults` lists them");
  return kind;
}

ProcessKey ProcessIn(input::Fields& fields) {
  constexpr int64_t kProcessMax = 1'000'000;
  return {fields.Text("program"), static_cast<int>(fields.Whole("process", 0, kProcessMax))};
}

model::Clock ClockIn(input::Fields& fields) {
  const std::string name = fields.Text("clock");
  if (name == model::ToName(model::Clock::kSimulated)) return model::Clock::kSimulated;
  if (fields.Has("clock") && name != model::ToName(model::Clock::kReal)) fields.Expected("clock", "real or simulated");
  return model::Clock::kReal;
}

}  // namespace csnake::store

#include "report/explorer/api/values.h"

#include <set>

#include "report/formats/json_parts.h"

namespace csnake::explorer {
namespace {

constexpr int kContext = 8;

void FindSites(const Value& json, const model::Catalogue& catalogue, std::set<model::SiteId>& found) {
  if (json.is_structured()) {
    for (const Value& part : json) FindSites(part, catalogue, found);
  } else if (json.is_string()) {
    const auto& text = json.get_ref<const std::string&>();
    const auto id = text.size() == 16 ? model::FromHex(text) : std::nullopt;
    if (id && catalogue.Find(model::SiteId{*id})) found.insert({*id});
  }
}

}  // namespace

std::string ToText(const Value& value) { return value.dump(-1, ' ', false, Value::error_handler_t::replace); }

Value SourceValue(const SourceLines& source) {
  return {{"first_line", source.first_line}, {"lines", source.lines}, {"changed", source.changed}};
}

void AddSource(Value& json, SourceFiles& files, const model::Site& site, int context) {
  if (const auto source = files.Around(site, context))
    json["source"] = SourceValue(*source);
  else
    json["source_missing"] = source.error().message;
}

Value SitesNamedIn(const Value& json, const model::Catalogue& catalogue, SourceFiles* files) {
  std::set<model::SiteId> named;
  FindSites(json, catalogue, named);
  Value sites = Value::object();
  for (const model::SiteId id : named) {
    const model::Site& site = *catalogue.Find(id);
    Value one = report::SiteJson(catalogue, site);
    if (files) AddSource(one, *files, site, kContext);
    sites[model::ToHex(id.value)] = std::move(one);
  }
  return sites;
}

}  // namespace csnake::explorer

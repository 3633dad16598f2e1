// report/explorer/api/values.h — parts of answers that several of them share, as openapi.yaml describes them. Private to
// report/explorer/api/.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "report/explorer/api/snapshot.h"
#include "report/explorer/api/source_files.h"

namespace csnake::explorer {

using Value = nlohmann::json;

// Bytes that are no UTF-8, in names, source or logs, are replaced.
std::string ToText(const Value& value);

Value SourceValue(const SourceLines& source);
// Adds `source`, or `source_missing` with the reason.
void AddSource(Value& json, SourceFiles& files, const model::Site& site, int context);

// Every site of the catalogue that is named anywhere in `json`: id -> site, with source when `files` is given.
Value SitesNamedIn(const Value& json, const model::Catalogue& catalogue, SourceFiles* files);

}  // namespace csnake::explorer

// store/committed/internal/keys.h — reads the keys that the baseline file and guards share. An absent key is no mistake.
#pragma once

#include <vector>

#include "config/input/fields.h"
#include "store/committed/scenario.h"

namespace csnake::store {

inline constexpr int64_t kNsPerMs = 1'000'000;
inline constexpr int64_t kLevelMax = 1'000'000'000'000;

// A place is written as "FUNCTION (FILE): TEXT".
std::optional<Place> PlaceIn(input::Fields& fields, const char* key);
std::vector<Place> PlacesIn(input::Fields& fields, const char* key);

std::map<std::string, std::string> SettingsIn(input::Fields& fields);
std::map<std::string, int64_t> ScalesIn(input::Fields& fields);
std::optional<model::Kind> FaultIn(input::Fields& fields);
ProcessKey ProcessIn(input::Fields& fields);  // `program` and `process`.
model::Clock ClockIn(input::Fields& fields);  // Real where it is absent.

}  // namespace csnake::store

// gate/stress_at.h — the kind of stress that a guard or a baseline names; null for a place in code.
#pragma once

#include <optional>

#include "gate/place.h"
#include "model/disturb/stress.h"

namespace csnake::gate {

// A committed file has no ids. There an activity stands in csnake.yml, and its name is the text of its place.
inline const disturb::Stress* StressAt(const std::optional<Place>& place) {
  return place && place->file == "csnake.yml" ? disturb::StressNamed(place->text) : nullptr;
}

}  // namespace csnake::gate

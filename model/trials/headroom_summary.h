// model/trials/headroom_summary.h — what the soaks as configured show about time-outs and limits, with an outage or without.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "model/trials/margin.h"
#include "model/trials/soak.h"

namespace csnake::model {

// A margin, and the trial that it comes from.
struct SeenHeadroom {
  Margin margin;
  SoakSetup setup;
  Trigger trigger;

  bool operator==(const SeenHeadroom&) const = default;
};

struct HeadroomSummary {
  std::vector<SeenHeadroom> nearest = {};  // These never fired. Each has its nearest trial, and the nearest come first.
  std::vector<SeenHeadroom> fired = {};    // A trigger fired these. Each has its soonest trial; the soonest come first.
  std::vector<Fault> unmeasured = {};      // Some of those that were asked and never fired, and have no distance.
  size_t known = 0;                        // The time-outs and limits of the catalogue.
  // Those of them that no soak reached, by file and line. Absent: no sweep has noted what it reached.
  std::optional<std::vector<SiteId>> unreached = {};

  bool operator==(const HeadroomSummary&) const = default;
};

}  // namespace csnake::model

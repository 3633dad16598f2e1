// store/campaign/activity.h — what the csnake that writes to a campaign does right now, for those who look on.
//
//   cli/progress => Tell() => <project>/.csnake/campaign.now => ReadActivity() => report/explorer/
//
// Only the latest, and no part of the campaign: whoever writes it may be killed at any time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/runs/run.h"
#include "model/status.h"

namespace csnake::store {

struct Activity {
  std::string phase = {};  // "soak trials".
  uint64_t done = 0;       // Runs or trials of this phase.
  uint64_t total = 0;
  int64_t elapsed_ms = 0;    // Of this phase.
  int64_t remaining_ms = 0;  // Estimated; 0: unknown.
  // The test or soak that was begun last, and what is done to it: a fault, an event, or nothing.
  std::string place = {};
  std::optional<model::Fault> fault = {};
  std::string event = {};

  bool operator==(const Activity&) const = default;
};

// Replaces what this process told before. Errors: kUnavailable  disk full, no permission.
model::Result<void> Tell(const std::string& project_root, const Activity& activity);

// Absent when nobody writes to the campaign now, or the writer has told nothing yet. Times are those of now.
std::optional<Activity> ReadActivity(const std::string& project_root);

}  // namespace csnake::store

// runner/recording.h — whether a run's recording is worth storing.
//
// A stored run counts as made and is never made again. A run that recorded nothing would thus pass for good as a run in
// which nothing happened.
#pragma once

#include <cstdint>
#include <string>

#include "model/runs/run.h"
#include "model/status.h"

namespace csnake::runner {

// Whether the run has no observation because its recording was lost. A test that reaches no site lost nothing.
bool RecordedNothing(const model::Run& run);

// The error that ends a campaign when `run` recorded nothing again and again. It names the test and the losses.
model::Error NothingRecorded(const model::Run& run);

// What is free in the file system of the run directories.
struct Room {
  uint64_t bytes = UINT64_MAX;
  uint64_t files = UINT64_MAX;
};
Room RoomIn(const std::string& folder);  // Unlimited when the file system does not tell.

// `room` is what `folder` has after the run's own files were deleted, so a test that fills the disk itself passes here.
// Errors: kUnavailable  the run lost part of its recording, or failed without a fault, and the folder is nearly full.
model::Result<void> CheckRoom(const model::Run& run, const std::string& folder, Room room);

}  // namespace csnake::runner

// runner/tests/held/held_test.h — a held test as a soak.
//
// Only the test knows how to start its recovery, and a trial has to see the healthy system before its trigger. So a trial
// has two runs (held_run.h) that are held at the same point:
//
//   the first finishes its recovery at the usual speed, and is the healthy system
//   the trigger replaces it by the second, whose recovery has just begun and gets the trial's cost
//
// A control keeps the first run. Times, counts and the order of processes go on across the change.
#pragma once

#include <atomic>
#include <memory>

#include "model/trials/held_test.h"
#include "runner/system/soak.h"

namespace csnake::runner {

// Errors: kUnavailable  there is no such test, or it cannot be held (says why); those of ListTargets(); kInterrupted.
model::Result<std::unique_ptr<Soak>> StartHeldTest(const config::Config& config, const model::HeldTest& held,
                                                   RunDirectories& directories, const std::atomic<int>& stop,
                                                   model::Clock clock);

}  // namespace csnake::runner

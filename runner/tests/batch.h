// runner/tests/batch.h — many runs at once, in a fixed order of starting.
//
// A series is one experiment, or one workload's profile, with its repeats. First repeats start in the given order; a
// further repeat starts only when the first one of its series has been judged, because that may end the series.
// All callbacks come from the calling thread, so that nothing but the processes runs concurrently.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <optional>
#include <vector>

#include "runner/deadline.h"
#include "runner/process/process.h"
#include "runner/tests/executor.h"

namespace csnake::runner {

struct Series {
  RunRequest request;                // Of the next repeat; `repeat` is set from `repeats`.
  std::vector<int> repeats = {};     // Still to do, in order.
  bool judged = false;               // A repeat was judged already, in an earlier session.
  int64_t patience_ns = kNoTimeout;  // A run that takes longer is cut off, as at Deadline::end_by.
};

enum class Verdict {
  kContinue,
  kEndSeries,  // No further repeats.
  kAgain,      // This run does not count: do the same repeat again, with what is now in Series::request.
  kEmpty,      // It recorded nothing (recording.h) and was not stored: make it again, twice at most.
};

struct Batch {
  int jobs = 1;  // Sum of Target::cpus that run at once on a machine; a larger single target runs alone.
  const std::string& root;
  RunDirectories& directories;
  const std::atomic<int>& stop;  // kStopStarting, kStopNow.
  Deadline deadline = {};
  std::function<model::Result<Verdict>(Series&, RunOutcome)> judge;
  std::function<void(const RunRequest&)> started;
  std::function<void(size_t running)> tick;  // At least every 0.2 s.
  // A run was cut off before its own time limit. It is not judged, and its series starts no further one.
  std::function<void(const RunRequest&)> cut_off;
  // Whether the error of this run ends only its series.
  std::function<bool(const RunRequest&)> excused;
  std::optional<Machines> machines = {};  // Absent: this one.
  int jobs_of_simulated = 1;              // A run in simulated time never waits, so it counts for so many jobs.
  int jobs_when_idle = 0;                 // Up to so many jobs run while they leave the processors idle.
  bool completes_series = false;          // The repeats of a series start before the first run of a later one.
};

// True when everything was done, false when `stop` or the deadline ended it early, or a run was cut off.
// Errors: the first of a run or of `judge`, or NothingRecorded(); what runs then is killed and dropped.
// Cost: logarithmic in the number of series for each run.
model::Result<bool> RunAll(std::vector<Series>& series, const Batch& batch);

}  // namespace csnake::runner

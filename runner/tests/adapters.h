// runner/tests/adapters.h — test frameworks: which tests a program has, and how to run one.
//
// One file a framework below adapters/; adapters/adapter.h says how to add one.
#pragma once

#include <atomic>
#include <string>
#include <string_view>
#include <vector>

#include "config/config.h"
#include "model/status.h"
#include "runner/deadline.h"
#include "runner/process/run_directories.h"
#include "store/campaign/reader.h"

namespace csnake::runner {

// A workload and how to run it, in its own folder or project.root.
struct Target {
  store::Workload workload;
  std::vector<std::string> arguments;
  int cpus = 1;
  std::string entry = {};  // Of CTest: the entry that runs this test together with others.
};

inline const std::string& NameOf(const Target& target) { return target.workload.name; }

// What ends a listing early.
struct ListingLimits {
  const std::atomic<int>* stop = nullptr;  // The first interrupt ends it: nothing of a listing is stored.
  Instant end_by = Instant::max();         // Of the budget.
};

// Asks every configured test program for its tests. Sorted by name. An entry with a name puts it in front:
// "tls:Suite.Case". So does a test of the same name in several programs, or entries of CTest: "program:Suite.Case".
// Errors: kInvalidArgument  an adapter that this version cannot run;
//         kUnavailable      a program cannot be listed (names command and output), also within the budget;
//         kInterrupted      `stop` was raised;
//         kNothingToTest    there is no test, or none that an entry's `match` finds.
model::Result<std::vector<Target>> ListTargets(const config::Config& config, RunDirectories& directories,
                                               const ListingLimits& limits = {});

// How to run a workload of an earlier listing. Executes nothing.
// Errors: kNotFound  the listing is one of an older csnake, which did not say.
model::Result<Target> TargetOf(const store::Workload& workload);

// The test framework that is linked into a program: "gtest", "catch2", "doctest", "boost";
// empty: none of them, or no program.
std::string FrameworkOf(const std::string& program);

// Whether csnake-c++ hooks the bodies of this adapter's tests.
bool HasBodies(std::string_view adapter);
// Whether its tests are commands: what they start and load is known when they have run.
bool RunsAnyProgram(std::string_view adapter);

}  // namespace csnake::runner

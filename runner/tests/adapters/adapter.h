// runner/tests/adapters/adapter.h — what an adapter is, and what several share. Private to runner/.
//
// To add one: 1. a file beside this one with a `constexpr Adapter`, 2. a row in the table in adapters.cc, 3. its name
// in config/tests/tests.cc, 4. a test with a real listing of that framework, 5. what its tests' bodies and fatal assertions
// expand to in instrument/rewrite/harness.cc, when that is known text.
#pragma once

#include <functional>
#include <optional>

#include "runner/process/process.h"
#include "runner/tests/adapters.h"

namespace csnake::runner {

// One entry of `tests` in csnake.yml.
struct Entry {
  const config::Config& config;
  const config::Test& test;
  RunDirectories& directories;
  const ListingLimits& limits;
  // Set when `limits` ended a listing. An adapter may go on without a listing that fails, but not without this one.
  std::optional<model::Error>& cut_off;
};

struct Adapter {
  std::string_view name;
  // csnake-c++ hooks the bodies of its tests; else a fault is armed from the start of the process.
  bool has_bodies;
  // Its tests are commands: what they start and load is known when they have run.
  bool any_program;
  model::Result<void> (*list)(const Entry& entry, std::vector<Target>& targets);
};

extern const Adapter kGtest;
extern const Adapter kCatch2;
extern const Adapter kDoctest;
extern const Adapter kBoost;
extern const Adapter kCtest;
extern const Adapter kCommand;
extern const Adapter kList;

// The test program, so that it is found where its tests run. A name without a slash would be looked up in PATH.
std::string ProgramOf(const Entry& entry);

struct Listing {
  Exit exit;
  std::string output;       // Its stdout,
  std::string errors = {};  // and its stderr.
};
// Runs what lists the tests, where and as they run themselves.
// Errors: kUnavailable  it cannot be started, or the budget ended; kInterrupted.
model::Result<Listing> RunListing(const Entry& entry, const std::vector<std::string>& arguments);
// The error that a listing which is none ends with.
std::unexpected<model::Error> CannotList(const Entry& entry, const std::vector<std::string>& arguments,
                                         const Listing& listing);
// RunListing() that must end with 0.
model::Result<Listing> RunGoodListing(const Entry& entry, const std::vector<std::string>& arguments);

// A test of this name that runs as the entry says. `binary`: what it starts, relative to project.root.
Target TargetFor(const Entry& entry, std::string name, std::string binary, std::vector<std::string> arguments);

// One target for each name; of several tests of one name, which a filter cannot tell apart, one.
void AddTargets(const Entry& entry, std::vector<std::string> names,
                const std::function<std::vector<std::string>(const std::string& name)>& arguments,
                std::vector<Target>& targets);

// The next line, without its end; `text` loses it.
std::string_view TakeLine(std::string_view& text);

}  // namespace csnake::runner

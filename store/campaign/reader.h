// store/campaign/reader.h — what a campaign holds, for those who analyse it.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "model/code/site.h"
#include "model/runs/run.h"
#include "model/status.h"

namespace csnake::store {

// The reasons for excluding a test that the runner reacts to. Numbers are frozen: they stand in stores.
enum class Exclusion : uint8_t { kOther = 0, kNotRunYet = 1, kTooFewRuns = 2, kCutOff = 3, kMisbehaves = 4 };

// One test that can be run alone, as the campaign knows it.
struct Workload {
  std::string name;      // Unique in the campaign: "Suite.Case", or the configured name.
  std::string adapter;   // "gtest", ...
  std::string binary;    // Relative to project.root.
  std::string excluded;  // Why it takes no part (red, flaky, reaches no site); empty when it does.
  // How it is run.
  std::vector<std::string> arguments = {};
  std::vector<std::string> environment = {};  // Changes: "NAME=value"; "NAME" alone: not there.
  std::string directory = {};                 // Empty: project.root.
  int cpus = 1;                               // Parallel jobs that it counts for.
  Exclusion exclusion = Exclusion::kOther;    // Of `excluded`.

  // Whether it is excluded only because it lacks runs without a fault.
  bool Waits() const { return exclusion == Exclusion::kNotRunYet || exclusion == Exclusion::kTooFewRuns; }
  bool operator==(const Workload&) const = default;
};

class Keeper;

// Read side of a campaign. Threads: const calls may run concurrently.
class Reader {
 public:
  virtual ~Reader() = default;

  virtual model::Result<model::Catalogue> ReadCatalogue() const = 0;
  // Sorted by name, excluded ones too.
  virtual model::Result<std::vector<Workload>> ReadWorkloads() const = 0;
  // Calls `visit` with every run of `workload`: profile runs first by repeat, then injections by (fault, dose, repeat).
  // An unknown workload has no runs. Errors: kCorrupt names the run.
  virtual model::Result<void> ForEachRun(std::string_view workload,
                                         const std::function<void(const model::Run&)>& visit) const = 0;
  // Null when nothing can be kept from one analysis to the next (keeper.h).
  virtual const Keeper* keeper() const { return nullptr; }
};

}  // namespace csnake::store

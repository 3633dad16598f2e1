// campaign/impact/stale.h — the one rule for reuse: a stored run or trial counts only for the programs, libraries, scripts and
// settings that it was made with.
//
//   store::Inputs of the campaign + the project as it is now => FindStale() => CheckCurrent(): no verdict
//                                                                           => ForgetStale(): they are made again
//
// A trial also counts only for its work tree (work_tree.h). The only exception is for runs: those of a program whose whole
// difference its sources explain (build_difference.h).
#pragma once

#include <map>
#include <set>
#include <string>

#include "config/config.h"
#include "runner/progress.h"
#include "store/campaign/inputs.h"

namespace csnake::impact {

struct Stale {
  store::Inputs stored = {};
  store::Inputs named = {};  // NamedInputs() of now.
  // Files that differ, by name, each with its users and its digest now; that is empty when the file is gone.
  std::map<std::string, store::Input> files = {};
  std::set<std::string> missing = {};  // Programs of csnake.yml that are not built. Their results are kept for them.
  std::set<std::string> soaks = {};    // With other settings.
  std::string work_tree = {};          // How it differs from that of the trials; empty: it does not.
  bool unrecorded = false;  // The campaign does not say what it was made with, so none of its results counts.
  bool time_limits = false;
  bool faults = false;  // Other experiments are possible now; those that were made still count.
  bool tests = false;   // The entries of `tests` are others; their next listing tells which tests that concerns.
};

// What the campaign has, with its instrumented programs. Errors: those of the store.
model::Result<store::Inputs> StoredInputs(const store::Campaign& campaign);

// Reads every input. Errors: those of the store.
model::Result<Stale> FindStale(const config::Config& config, const store::Campaign& campaign);

// For whoever judges the campaign without running anything.
// Errors: kMismatch     an input is another one now; the message names it;
//         kUnavailable  a program is missing or not of these sources, or the trials are of another work tree;
//                       those of the store.
model::Result<void> CheckCurrent(const config::Config& config, const store::Campaign& campaign);

// Forgets the runs and trials that `stale` concerns and says why; the runs of the programs in `explained` are left to the
// caller. From then on the campaign belongs to the inputs as they are. Returns the tests whose runs were forgotten.
model::Result<std::set<std::string>> ForgetStale(const Stale& stale, const config::Config& config,
                                                 store::Campaign& campaign, runner::ProgressSink& sink,
                                                 const std::set<std::string>& explained = {});

// Adds the inputs of `from` to those of `to`. Returns a file or setting in which they differ, and then writes nothing;
// empty when there is none. Errors: those of the store.
model::Result<std::string> MergeInputs(const store::Campaign& from, store::Campaign& to);

}  // namespace csnake::impact

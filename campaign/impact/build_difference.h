// campaign/impact/build_difference.h — do the sources explain the whole difference between two builds?
//
//   snapshot.h of the stored build and of this one => Explain() => Changes, or why everything has to be tried
//
// They do when the compiler, its options, every file outside of the project and all code that is linked without a
// record are the same, and the texts of the other files are to be had. Git is not asked, so it does not matter whether a
// file is generated, untracked, in a submodule or oddly named, nor whether the old commit still exists. Pure.
#pragma once

#include <set>
#include <string>

#include "campaign/impact/changes.h"
#include "campaign/impact/snapshot.h"
#include "model/code/site.h"

namespace csnake::impact {

// One build: its sources, and the sites of its programs.
struct Build {
  const Snapshot& snapshot;
  const model::Catalogue& catalogue;
};

// Of `programs`, which differ between the builds. Those of `in_soaks` are run by soaks, so their test code is a load.
Changes Explain(const std::set<std::string>& programs, const std::set<std::string>& in_soaks, const Build& before,
                const Build& now);

}  // namespace csnake::impact

// campaign/setup/build/build_verdict.h — what `csnake build` says when a build has left no sites.
//
//   journal of the wrappers (model/code/build_journal.h) + the command => BuildVerdict() => cause and remedy
//
// The functions are pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace csnake::setup {

struct BuildFacts {
  std::vector<std::string> command;  // As the user gave it.
  bool succeeded = true;
  std::string cc, cxx;               // The paths of the wrappers.
  std::vector<std::string> include;  // project.include
};

// Whole lines for stderr. Empty when the build made sites, or failed for a reason that it has told itself.
std::string BuildVerdict(std::string_view journal, const BuildFacts& build);

}  // namespace csnake::setup

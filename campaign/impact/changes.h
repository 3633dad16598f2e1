// campaign/impact/changes.h — from changed lines of code to the functions with fault points, and the tests, that they concern.
//
//   line_diff.h => ChangesIn() => Changes => affected.h
//
// What changed and has no fault points (a helper, a constant, a test's fixture) is followed by its names, through all
// who mention it, up to functions with fault points and to tests (users.h). What cannot be followed concerns
// everything. Pure.
#pragma once

#include <map>
#include <set>
#include <string>

#include "campaign/impact/users.h"
#include "model/code/site.h"

namespace csnake::impact {

struct Changes {
  std::set<std::string> functions = {};  // With fault points, that changed or use what changed: qualified names.
  std::set<std::string> readers = {};    // With fault points, that mention a variable which a changed line assigns to.
  std::map<std::string, std::set<std::string>> callers = {};  // Of each of `functions`, by name; with fault points.
  std::set<std::set<std::string>> tests = {};                 // That changed or use what changed: words of their names.
  std::set<std::set<std::string>> all_tests = {};  // That the sources define; filled when `tests` is not empty.
  std::string everything = {};                     // Why all has to be tried again; empty: it has not.

  void Merge(const Changes& other);
};

// `catalogue` and `sources` are of the build in which `lines` stand.
Changes ChangesIn(const ChangedLines& lines, const model::Catalogue& catalogue, const Sources& sources);

}  // namespace csnake::impact

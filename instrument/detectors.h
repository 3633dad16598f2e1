// instrument/detectors.h — which `if` and `while` conditions are detectors: they look at time, size, count or
// state, and what they guard is handling, not an error site and not ordinary selection.
#pragma once

#include <clang/AST/Stmt.h>

#include <set>
#include <string>
#include <vector>

#include "instrument/classify.h"
#include "instrument/subjects.h"
#include "model/role.h"

namespace csnake::instrument {

struct Detector {
  Verdict verdict;        // nullopt: not even a candidate.
  std::string basis;      // Of a detector: what it looks at, and what makes the guarded code handling.
  model::Role role = {};  // The same, for the analysis.
  // Not empty: it looks at time if one of these values is a clock's, which other units know. Else
  // `excluded` and `otherwise` hold.
  std::set<std::string> values = {};
  std::string excluded = {};
  std::string otherwise = {};
  model::Role otherwise_role = {};
};

// What stands around the condition of an if, while or do statement of `function`.
struct Guarding {
  const clang::FunctionDecl* function;
  const clang::Stmt* owner;
  const clang::Stmt* once;  // The body that a `break` leaves, when it is that of `do { } while (0)`; else null.
  bool error;               // A throw or error return is hooked in what it guards.
  bool predicate;           // The condition holds a hooked call.
};

Detector ClassifyDetector(const Subjects& subjects, const Guarding& guarding);

// A case of a switch in which a result is a failure. `error`: a throw or error return is
// hooked in `guarded`, its statements.
Detector ClassifyFailingCase(const std::vector<const clang::Stmt*>& guarded, bool error);

}  // namespace csnake::instrument

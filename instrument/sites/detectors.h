// instrument/sites/detectors.h — which `if` and `while` conditions are detectors: they look at time, size, count or
// state, and what they guard is handling, not an error site and not ordinary selection.
//
// A comparison with a clock or a limit is one whenever it changes what the program does. If it is left out although
// no other fault point stands for it, its role says what it checks.
#pragma once

#include <clang/AST/Stmt.h>

#include <set>
#include <string>
#include <vector>

#include "instrument/sites/classify.h"
#include "instrument/sites/subjects.h"
#include "model/code/role.h"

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
  bool bound_only = false;    // It is a candidate only because it compares with a clock or a limit.
  bool needs_source = false;  // It is no candidate where a macro brought it along.
};

// What stands around the condition of an if, while or do statement of `function`.
struct Guarding {
  const clang::FunctionDecl* function;
  const clang::Stmt* owner;
  const clang::Stmt* once;    // The body that a `break` leaves, when it is that of `do { } while (0)`; else null.
  bool error;                 // A throw or error return is hooked in what it guards.
  bool predicate;             // The condition holds a hooked call.
  bool own_error = false;     // The condition itself is the guard of a hooked error.
  bool in_predicate = false;  // The calls of `function` are hooked.
  bool waits = false;         // A timed wait of `function` decides the condition.
  bool polls = false;         // Of `in_predicate`: it lies in a loop that pauses.
  std::set<std::string> wrappers = {};  // Functions that it calls and that may be timed waits (model::AwaitedBy).
};

Detector ClassifyDetector(const Subjects& subjects, const Guarding& guarding);

// What stands around a comparison that is no condition of an if, while or do statement.
struct Comparing {
  const clang::FunctionDecl* function;
  const clang::Expr* comparison;
  const clang::Stmt* user;   // What takes its truth: an assignment, a return, a call, ?: or a for statement.
  const clang::Stmt* child;  // Of `user`, with the comparison in it.
  bool in_predicate;
};

Detector ClassifyComparison(const Subjects& subjects, const Comparing& comparing);

// A case of a switch in which a result is a failure. `error`: a throw or error return is
// hooked in `guarded`, its statements.
Detector ClassifyFailingCase(const std::vector<const clang::Stmt*>& guarded, bool error);

}  // namespace csnake::instrument

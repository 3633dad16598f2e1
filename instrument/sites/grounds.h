// instrument/sites/grounds.h — what a condition, or the result of a function, rests on.
//
//   a site's condition, a function's returns => Grounds => knock_outs.cc => roles, long waits, model/code/answers.h
//
// Unlike subjects.h, which decides what is a detector, this follows each assignment of a local and looks at calls.
#pragma once

#include <clang/AST/ExprCXX.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "instrument/sites/scope.h"
#include "instrument/sites/socket_timeouts.h"
#include "instrument/sites/subjects.h"
#include "instrument/sites/waits.h"
#include "model/code/role.h"

namespace csnake::instrument {

struct Grounds {
  model::Checks compares = model::Checks::kNone;  // The most telling of its own comparisons.
  bool result = false;                            // It tests whether a call succeeded, or whether a value is there.
  std::set<std::string> values;                   // It compares time if one of these is a clock's.
  std::vector<TimedWait> waits;
  std::vector<const clang::CallExpr*> predicates;  // Calls that may answer yes or no and only look.
  std::vector<const clang::CallExpr*> awaited;     // Calls of the target whose result a timed wait may decide.

  // What it checks, as far as this unit knows.
  model::Checks Checks() const;
  // Whether the program can go on with the other outcome. It cannot use a value that never came.
  bool MayBeForced() const;
};

// Of one unit.
class GroundsFinder {
 public:
  GroundsFinder(const Scope& scope, const Subjects& subjects) : scope_(scope), subjects_(subjects), sockets_(scope) {}

  Grounds Of(const clang::FunctionDecl* function, const clang::Expr* condition);
  // Of what a function returns, and of the conditions that choose among its exits.
  const Grounds& OfResult(const clang::FunctionDecl* definition);

 private:
  struct Assignment {
    const clang::Expr* value;
    const clang::Stmt* region;  // What runs after the assignment within this statement never runs without it.
  };
  struct Body {
    std::map<const clang::Decl*, std::vector<Assignment>> assignments;  // Of locals, in the order of the source.
    std::map<const clang::Expr*, TimedWait> waits_before;               // By the condition that asks again.
  };
  struct Search {
    const Body& body;
    Grounds& grounds;
    std::set<const clang::Expr*>& followed;
  };

  static void Read(const clang::Stmt* stmt, const clang::Stmt* region, const clang::ASTContext& context, Body& body);
  const Body& BodyOf(const clang::FunctionDecl* function);
  void Add(const clang::FunctionDecl* function, const clang::Expr* condition, Grounds& grounds);
  void Walk(const clang::Expr* expr, const Search& search);
  bool WalkOperator(const clang::Expr* expr, const Search& search);
  void WalkComparison(const clang::Expr* expr, const Comparison& comparison, const Search& search);
  void WalkCall(const clang::CallExpr* call, const Search& search);
  void WalkLocal(const clang::DeclRefExpr* use, const Search& search);
  bool MayWait(const clang::FunctionDecl* callee);

  const Scope& scope_;
  const Subjects& subjects_;
  SocketTimeouts sockets_;
  std::map<const clang::FunctionDecl*, Body> bodies_;
  std::map<const clang::FunctionDecl*, Grounds> results_;
};

// The function as it is written: of an instance, its template.
const clang::FunctionDecl* AsWritten(const clang::FunctionDecl* function);

}  // namespace csnake::instrument

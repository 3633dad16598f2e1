// instrument/subjects.h — what a branch condition looks at: time, the end of a wait, a size, a limit, a count, a state.
//
//   clang::Expr => Subjects::Of() => detectors.h
//
// By types, operations and the calls behind them; locals are followed to what they were initialised with. A number may
// be a time without looking like one: then the subject names the values that other units know more of.
#pragma once

#include <clang/AST/ASTContext.h>
#include <clang/AST/Expr.h>

#include <map>
#include <optional>
#include <set>
#include <string>

#include "instrument/scope.h"
#include "instrument/value_flow.h"
#include "model/role.h"

namespace csnake::instrument {

struct Subject {
  // The later one of two in a condition is its subject.
  using Kind = model::Checks;
  Kind kind = Kind::kNone;
  // The count of a function's own variable: its limit ends a loop, unless something is done about it.
  bool local = false;
  std::string unfit;                  // Why a comparison that looks like a detector's is none; empty otherwise.
  bool numbers = false;               // kNone without a reason: numbers are compared all the same.
  std::set<std::string> values = {};  // It is time if one of these is a clock's (ValueFlow::From).
};

std::string_view ToText(Subject::Kind kind);

class Subjects {
 public:
  // Of one unit: looks through all of its functions.
  Subjects(clang::ASTContext& context, const Scope& scope);

  Subject Of(const clang::Expr* condition) const;
  const ValueFlow& flow() const { return flow_; }

 private:
  Subject OfComparison(clang::BinaryOperatorKind op, const clang::Expr* left, const clang::Expr* right) const;
  Subject OfSides(clang::BinaryOperatorKind op, const clang::Expr* l, const clang::Expr* r) const;
  Subject OfNumbers(clang::BinaryOperatorKind op, const clang::Expr* measure, const clang::Expr* bound) const;
  Subject OfOthers(clang::BinaryOperatorKind op, const clang::Expr* measure, const clang::Expr* bound) const;
  std::set<std::string> MaybeTimes(const clang::Expr* l, const clang::Expr* r) const;
  Subject OfFlag(const clang::Expr* flag) const;
  bool IsTime(const clang::Expr* expr, int depth = 0) const;
  bool IsSize(const clang::Expr* expr) const;
  bool IsCount(const clang::Expr* expr) const;
  // A field, global or atomic that something writes while the program runs.
  bool IsChanging(const clang::Expr* expr) const;
  bool IsConstant(const clang::Expr* expr) const;
  bool IsNothing(const clang::Expr* expr) const;  // -1, 0 or 1.
  std::optional<llvm::APSInt> NumberOf(const clang::Expr* expr) const;
  bool IsKept(const clang::Expr* expr) const;      // Of a field, a global, or what a function of the target tells.
  bool IsPosition(const clang::Expr* expr) const;  // Of a variable that elements are found with.

  clang::ASTContext& context_;
  const Scope& scope_;
  ValueFlow flow_;
  std::set<std::string> written_;  // Fields that the unit writes outside constructors (FieldName).
  // Of functions: variables that are one.
  mutable std::map<const clang::DeclContext*, std::set<const clang::Decl*>> positions_;
};

// Whether a call may come back because its time is over.
bool IsTimedWaitCall(const clang::Expr* expr);

}  // namespace csnake::instrument

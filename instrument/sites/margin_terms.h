// instrument/sites/margin_terms.h — the comparisons and predicates that tell how near a condition is to its other outcome.
//
//   a site's condition, a predicate's returns => terms => margins.cc => instrument/hooks/margin_hooks.h
//
// Unlike grounds.h it keeps the direction: whether a term that is true speaks for the condition or against it.
#pragma once

#include <clang/AST/Expr.h>

#include <optional>
#include <string>
#include <vector>

#include "instrument/sites/grounds.h"
#include "instrument/sites/subjects.h"

namespace csnake::instrument {

struct MarginTerm {
  const clang::Expr* expr;  // A comparison with a clock, a limit or a size, or a call of a predicate that may have one.
  bool flipped;             // When it is true, it speaks against the whole.
};

// Of one function.
class MarginTerms {
 public:
  MarginTerms(const Subjects& subjects, GroundsFinder& grounds, const clang::FunctionDecl* function)
      : subjects_(subjects), grounds_(grounds), function_(function) {}

  std::vector<MarginTerm> Of(const clang::Expr* condition);
  std::vector<MarginTerm> OfResult();  // The function is a predicate.

 private:
  void Walk(const clang::Expr* expr, bool flipped);
  bool WalkOperator(const clang::Expr* expr, bool flipped);
  void WalkComparison(const clang::Expr* expr, const Comparison& comparison, bool flipped);
  void WalkFlag(const clang::DeclRefExpr* use, bool flipped);
  bool MayCompare(const clang::CallExpr* call) const;

  const Subjects& subjects_;
  GroundsFinder& grounds_;
  const clang::FunctionDecl* function_;
  std::vector<MarginTerm> terms_;
  std::vector<const clang::Decl*> followed_;  // Flags.
};

// The name of a type that a hook can copy and convert to double, such as "unsigned long"; absent for any other.
std::optional<std::string> NumberType(const clang::ASTContext& context, clang::QualType type);

// The type in which a comparison's operands can be kept without a change of its meaning: that of both numbers, or ""
// for two times of std::chrono. Absent: it cannot be measured.
std::optional<std::string> OperandType(const clang::ASTContext& context, const clang::Expr* comparison);

}  // namespace csnake::instrument

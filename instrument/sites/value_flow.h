// instrument/sites/value_flow.h — where the numbers of a unit come from, as far as they may be of a clock.
//
//   all functions of a unit => From(), Flows() => model/code/open_sites.h, which knows all units
//
// By fields, not by objects, and without an order in time: a field holds whatever any function puts into it. Values
// that other units cannot see are followed here and have no name outside.
#pragma once

#include <clang/AST/ASTContext.h>
#include <clang/AST/ExprCXX.h>

#include <set>
#include <string>

#include "instrument/sites/scope.h"
#include "model/code/open_sites.h"

namespace csnake::instrument {

class ValueFlow {
 public:
  ValueFlow(clang::ASTContext& context, const Scope& scope);

  // What the expression may be made of, under the names that other units know; model::kClock among
  // them when this unit sees a clock.
  std::set<std::string> From(const clang::Expr* expr) const;
  // The same of everything that other units see.
  model::Flows Flows() const;

 private:
  void AddFunction(const clang::FunctionDecl* function);
  void AddStmt(const clang::FunctionDecl* function, const clang::Stmt* stmt);
  void AddCall(const clang::FunctionDecl* callee, llvm::ArrayRef<const clang::Expr*> arguments);
  void AddFields(const clang::InitListExpr* list);
  void Assign(const clang::Expr* target, const clang::Expr* value);
  void Store(const std::string& name, clang::QualType type, const clang::Expr* value);
  void Read(const clang::Expr* expr, std::set<std::string>& names) const;
  void ReadOperator(const clang::BinaryOperator* binary, std::set<std::string>& names) const;
  void ReadCall(const clang::CallExpr* call, std::set<std::string>& names) const;
  std::set<std::string> Outside(const std::set<std::string>& names) const;

  clang::ASTContext& context_;
  const Scope& scope_;
  model::Flows flows_;  // Names that begin with '#' are known in this unit only.
};

// A number that can hold a time: not a truth value, a character, a size.
bool MayHoldTime(clang::QualType type);
// time_t and its kin, std::chrono::time_point.
bool IsTimeType(clang::QualType type);
// A clock of the system or the standard library, not the target's own.
bool IsClock(const clang::FunctionDecl* callee);

}  // namespace csnake::instrument

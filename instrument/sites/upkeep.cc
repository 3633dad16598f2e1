#include "instrument/sites/upkeep.h"

#include <clang/AST/ExprCXX.h>

#include <algorithm>

#include "instrument/sites/guards.h"
#include "instrument/sites/loop_kinds.h"
#include "instrument/sites/scope.h"
#include "instrument/sites/status_types.h"
#include "instrument/sites/texts.h"
#include "instrument/sites/written_text.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::Stmt;

bool HasExpression(const clang::ASTContext& context, const Stmt* within, const Expr* wanted) {
  const std::string text = TextOf(context, Strip(wanted)->getSourceRange());
  return !ForEachStmt(within, [&](const Stmt* part) {
    return !llvm::isa<Expr>(part) || TextOf(context, part->getSourceRange()) != text;
  });
}

// `Drop(client, "no answer for %d s", age)` has a format too, but it gets an object that it may change.
bool IsMessage(const Expr* expr) {
  const auto* call = llvm::dyn_cast<clang::CallExpr>(expr);
  if (call == nullptr || !HasMessage(call)) return false;
  if (const auto* shift = llvm::dyn_cast<clang::CXXOperatorCallExpr>(call))
    return shift->getOperator() == clang::OO_LessLess;
  const clang::FunctionDecl* callee = call->getDirectCallee();
  if (callee == nullptr || callee->isNoReturn() || llvm::isa<clang::CXXMethodDecl>(callee) || !TakesFormat(callee))
    return false;
  return callee->getASTContext().getSourceManager().isInSystemHeader(callee->getLocation()) ||
         std::ranges::none_of(callee->parameters(), [](const clang::ParmVarDecl* parameter) {
           const clang::QualType object = parameter->getType()->getPointeeType();
           return !object.isNull() && object->isRecordType() && !object.isConstQualified();
         });
}

// `bytes = Shrink(bytes)`, or `vector.shrink_to_fit()`. A pointer to an object may be a connection that is replaced.
bool IsResize(const clang::ASTContext& context, const Expr* expr) {
  if (const auto* call = llvm::dyn_cast<clang::CXXMemberCallExpr>(expr)) {
    const clang::CXXMethodDecl* method = call->getMethodDecl();
    return method != nullptr && IsInStd(method) && IsNamed(method, {"shrink_to_fit", "reserve"});
  }
  const auto* assign = llvm::dyn_cast<clang::BinaryOperator>(expr);
  if (assign == nullptr || assign->getOpcode() != clang::BO_Assign || !assign->getType()->isPointerType()) return false;
  const clang::QualType element = assign->getType()->getPointeeType();
  const auto* call = llvm::dyn_cast<clang::CallExpr>(assign->getRHS()->IgnoreParenCasts());
  return (element->isCharType() || element->isVoidType()) && call != nullptr && call->getNumArgs() > 0 &&
         HasExpression(context, call->getArg(0), assign->getLHS());
}

class Upkeep {
 public:
  Upkeep(const clang::ASTContext& context, const Expr* condition) : context_(context), condition_(condition) {}

  // Whether the statement does nothing else. Macros of loggers bring their own `do`, `if` and `break`.
  bool Allows(const Stmt* stmt, bool in_macro = false) {
    if (stmt == nullptr || llvm::isa<clang::NullStmt>(stmt)) return true;
    if (llvm::isa<clang::BreakStmt>(stmt)) return in_macro;
    if (const auto* block = llvm::dyn_cast<clang::CompoundStmt>(stmt))
      return std::ranges::all_of(block->body(), [&](const Stmt* part) { return Allows(part, in_macro); });
    if (const auto* once = llvm::dyn_cast<clang::DoStmt>(stmt))
      return RunsOnce(context_, once) && Allows(once->getBody(), true);
    if (const auto* branch = llvm::dyn_cast<clang::IfStmt>(stmt))
      return (in_macro || !branch->getCond()->HasSideEffects(context_)) && Allows(branch->getThen(), in_macro) &&
             Allows(branch->getElse(), in_macro);
    const Expr* expr = Strip(llvm::dyn_cast<Expr>(stmt));
    if (expr == nullptr || expr->isTypeDependent()) return false;
    if (IsMessage(expr) || IsResize(context_, expr)) return was_found_ = true;
    // `last = now` only notes when the branch was taken. Any other value may reset what a timeout has given up.
    const auto* assign = llvm::dyn_cast<clang::BinaryOperator>(expr);
    return assign != nullptr && assign->getOpcode() == clang::BO_Assign &&
           HasExpression(context_, condition_, assign->getLHS()) &&
           HasExpression(context_, condition_, assign->getRHS());
  }

  bool was_found() const { return was_found_; }

 private:
  const clang::ASTContext& context_;
  const Expr* condition_;
  bool was_found_ = false;
};

}  // namespace

bool OnlyGuardsUpkeep(const clang::ASTContext& context, const Stmt* owner) {
  const auto* branch = llvm::dyn_cast<clang::IfStmt>(owner);
  if (branch == nullptr) return false;
  Upkeep upkeep(context, branch->getCond());
  return upkeep.Allows(branch->getThen()) && upkeep.Allows(branch->getElse()) && upkeep.was_found();
}

}  // namespace csnake::instrument

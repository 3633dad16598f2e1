#include "instrument/sites/last_calls.h"

#include <clang/AST/ExprCXX.h>

#include <set>
#include <vector>

namespace csnake::instrument {
namespace {

using clang::Stmt;
using Callees = std::vector<const clang::FunctionDecl*>;

// `last` is the last thing that a function does.
void AddLast(const Stmt* last, Callees& callees) {
  if (!last) return;
  if (const auto* value = llvm::dyn_cast<clang::Expr>(last)) last = value->IgnoreParenImpCasts();
  if (const auto* cleanups = llvm::dyn_cast<clang::ExprWithCleanups>(last))
    return AddLast(cleanups->getSubExpr(), callees);
  if (const auto* block = llvm::dyn_cast<clang::CompoundStmt>(last))
    return AddLast(block->body_empty() ? nullptr : block->body_back(), callees);
  if (const auto* branch = llvm::dyn_cast<clang::IfStmt>(last))
    return AddLast(branch->getThen(), callees), AddLast(branch->getElse(), callees);
  if (const auto* choice = llvm::dyn_cast<clang::ConditionalOperator>(last))
    return AddLast(choice->getTrueExpr(), callees), AddLast(choice->getFalseExpr(), callees);
  if (const auto* both = llvm::dyn_cast<clang::BinaryOperator>(last);
      both && (both->isLogicalOp() || both->isCommaOp()))
    return AddLast(both->getRHS(), callees);
  const auto* call = llvm::dyn_cast<clang::CallExpr>(last);
  if (call && call->getDirectCallee()) callees.push_back(call->getDirectCallee());
}

Callees LastCallsIn(const Stmt* body) {
  Callees callees;
  AddLast(body, callees);
  ForEachStmt(body, [&](const Stmt* stmt) {
    if (const auto* end = llvm::dyn_cast<clang::ReturnStmt>(stmt)) AddLast(end->getRetValue(), callees);
    if (const auto* block = llvm::dyn_cast<clang::CompoundStmt>(stmt))
      for (const auto* at = block->body_begin(); at != block->body_end(); ++at)
        if (const auto* end = llvm::dyn_cast<clang::ReturnStmt>(*at);
            end && !end->getRetValue() && at != block->body_begin())
          AddLast(at[-1], callees);
    return true;
  });
  return callees;
}

}  // namespace

bool ComesBackByLastCalls(const Scope& scope, const clang::FunctionDecl* function) {
  std::set<const clang::FunctionDecl*> met;
  Callees open = {function};
  while (!open.empty()) {
    const clang::FunctionDecl* definition = nullptr;
    const bool known = open.back()->hasBody(definition) && scope.Contains(definition);
    open.pop_back();
    if (!known) continue;
    for (const clang::FunctionDecl* callee : LastCallsIn(definition->getBody())) {
      if (callee->getCanonicalDecl() == function->getCanonicalDecl()) return true;
      if (met.insert(callee->getCanonicalDecl()).second) open.push_back(callee);
    }
  }
  return false;
}

}  // namespace csnake::instrument

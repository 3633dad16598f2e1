#include "instrument/sites/skips.h"

#include <clang/AST/ExprCXX.h>

#include <functional>
#include <set>

#include "instrument/sites/scope.h"
#include "instrument/sites/status_types.h"

namespace csnake::instrument {
namespace {

using clang::Stmt;

// Containers, locks and counters of the standard library do no work of their own. Its function objects run the target's.
bool IsWorkingCall(const Stmt* stmt) {
  const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt);
  if (call == nullptr) return false;
  const auto* method = llvm::dyn_cast_or_null<clang::CXXMethodDecl>(call->getDirectCallee());
  return method == nullptr || !IsInStd(method) || method->getOverloadedOperator() == clang::OO_Call;
}

// Whether there is a call in it that is given a local variable or the object.
bool MayWork(const Stmt* root) {
  const auto lacks_data = [](const Stmt* part) {
    return LocalOf(llvm::dyn_cast<clang::Expr>(part)) == nullptr && !llvm::isa<clang::CXXThisExpr>(part);
  };
  return !ForEachStmt(root, [&](const Stmt* stmt) { return !IsWorkingCall(stmt) || ForEachStmt(stmt, lacks_data); });
}

// Null: the branch does more than to skip.
const clang::ContinueStmt* ContinueOf(const clang::IfStmt* branch) {
  const Stmt* last = branch->getThen()->IgnoreContainers();
  if (const auto* block = llvm::dyn_cast<clang::CompoundStmt>(last); block != nullptr && !block->body_empty())
    last = block->body_back();
  const bool only_leaves = ForEachStmt(branch->getThen(), std::not_fn(IsWorkingCall));
  return branch->getElse() == nullptr && only_leaves ? llvm::dyn_cast<clang::ContinueStmt>(last) : nullptr;
}

}  // namespace

std::vector<const clang::ContinueStmt*> SkipsOf(const Stmt* body) {
  std::vector<const clang::ContinueStmt*> skips;
  const auto* block = llvm::dyn_cast<clang::CompoundStmt>(body);
  if (block == nullptr) return skips;
  std::set<const clang::Decl*> untested;  // Results of calls that no skip has tested.
  const auto forget_those_in = [&](const Stmt* root) {
    const size_t before = untested.size();
    ForEachStmt(root,
                [&](const Stmt* part) { return untested.erase(LocalOf(llvm::dyn_cast<clang::Expr>(part))), true; });
    return untested.size() < before;
  };
  for (const Stmt* stmt : block->body()) {
    const auto* branch = llvm::dyn_cast<clang::IfStmt>(stmt);
    if (const auto* declared = llvm::dyn_cast<clang::DeclStmt>(stmt)) {
      if (forget_those_in(stmt) || MayWork(stmt)) untested.insert(declared->decl_begin(), declared->decl_end());
    } else if (const clang::ContinueStmt* skip = branch != nullptr ? ContinueOf(branch) : nullptr) {
      forget_those_in(stmt);
      if (untested.empty() && stmt != block->body_back()) skips.push_back(skip);
    } else if (MayWork(stmt)) {
      break;
    }
  }
  return skips;
}

}  // namespace csnake::instrument

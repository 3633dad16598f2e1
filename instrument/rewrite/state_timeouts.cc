// Of FunctionRewriter: a state machine with one deadline has a time-out for each state.
//
//   if (now >= deadline(link)) switch (link->state) { case BACKOFF: connect; case IDLE: drop; ... }
//
// The whole condition fires in a healthy system too, and without it nothing would ever connect. So only the detector of a
// single state can be a suspect, or be disabled.
#include "instrument/rewrite/function_rewriter.h"
#include "instrument/sites/status_types.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::Stmt;

// The switch with which the guarded code begins; null without one.
const clang::SwitchStmt* SwitchBehind(const Stmt* owner) {
  const auto* branch = llvm::dyn_cast<clang::IfStmt>(owner);
  if (!branch) return nullptr;
  const auto* block = llvm::dyn_cast<clang::CompoundStmt>(branch->getThen());
  const auto* choice = llvm::dyn_cast_or_null<clang::SwitchStmt>(block ? block->body_front() : branch->getThen());
  return choice && !choice->getInit() && !choice->getConditionVariable() ? choice : nullptr;
}

// The hook reads the state also before the deadline. So it has to be a field of an object that the condition uses.
bool CanBeReadAt(const Expr* condition, const Expr* state) {
  const auto* field = llvm::dyn_cast<clang::MemberExpr>(state->IgnoreParenImpCasts());
  if (!field || !field->getType()->isEnumeralType() || field->getType().isVolatileQualified() ||
      !ComparisonIn(Strip(condition)))
    return false;
  if (llvm::isa<clang::CXXThisExpr>(Strip(field->getBase()))) return true;
  const clang::VarDecl* object = LocalOf(field->getBase());
  return object &&
         !ForEachStmt(condition, [&](const Stmt* part) { return LocalOf(llvm::dyn_cast<Expr>(part)) != object; });
}

}  // namespace

void FunctionRewriter::AddStateTimeouts(const Stmt* owner, const Detector& detector, BranchPoint& point) {
  const clang::SwitchStmt* choice = SwitchBehind(owner);
  if (!choice || !CanBeReadAt(ConditionOf(owner), choice->getCond())) return;
  const auto text = [this](const Expr* expr) { return TextOf(unit_.context, expr->getSourceRange()); };
  for (const clang::SwitchCase* at = choice->getSwitchCaseList(); at; at = at->getNextSwitchCase()) {
    const auto* label = llvm::dyn_cast<clang::CaseStmt>(at);
    if (!label || label->getRHS() || !llvm::isa<clang::DeclRefExpr>(Strip(label->getLHS())) ||
        llvm::isa<clang::BreakStmt>(label->getSubStmt()))
      continue;
    const std::string is_in_state = text(choice->getCond()) + " == " + text(label->getLHS());
    const model::SiteId id = AddDetectorSite(label->getLHS(), detector, true);
    unit_.catalogue.sites.at(id).text = is_in_state + " && " + unit_.catalogue.sites.at(point.detector).text;
    point.states.emplace_back(id, is_in_state);
  }
}

}  // namespace csnake::instrument

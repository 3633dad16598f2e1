// Of FunctionRewriter: calls of functions outside the target that may have to wait for a disk,
// a network or another system.
//
//   fsync(fd)   (csnake_call(F, S), fsync(fd))
//
// Calls are counted like iterations, and a fault of kind `delay` sleeps before them (docs/code.md#sites). A comma keeps
// the type and value category of the call behind it.
#include "instrument/rewrite/function_rewriter.h"
#include "instrument/sites/loop_kinds.h"
#include "instrument/sites/status_types.h"
#include "instrument/sites/words.h"
#include "instrument/sites/work.h"

namespace csnake::instrument {
namespace {

using clang::Stmt;

constexpr const char* kFatalExit = "announces a fatal exit: nothing is left to delay";

// `abort()` or `exit(1)`. Before `_exit(0)` a child process may do all of its work.
bool ExitsFatally(const clang::ASTContext& context, const Stmt* stmt) {
  const auto* call = llvm::dyn_cast_or_null<clang::CallExpr>(Strip(llvm::dyn_cast<clang::Expr>(stmt)));
  const clang::FunctionDecl* callee = call ? call->getDirectCallee() : nullptr;
  if (!callee || !callee->isNoReturn()) return false;
  return IsNamed(callee, {"abort", "terminate"}) ||
         (IsNamed(callee, {"exit", "_exit", "_Exit", "quick_exit"}) && call->getNumArgs() == 1 &&
          ConstantOf(context, call->getArg(0)).value_or(0) != 0);
}

// `recv(fd, data, size, MSG_DONTWAIT)`
bool ComesBackAtOnce(const clang::CallExpr* call) {
  return llvm::any_of(call->arguments(), [](const clang::Expr* argument) {
    return !ForEachStmt(argument, [](const Stmt* part) {
      const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(part);
      return !use || !IsNamed(use->getDecl(), {"MSG_DONTWAIT"});
    });
  });
}

// Whether each execution of `parent` comes to this child of it: it is no arm of a choice, and
// not executed once for many.
bool AlwaysComesTo(const Stmt* parent, const Stmt* child) {
  if (const auto* s = llvm::dyn_cast<clang::IfStmt>(parent)) return child != s->getThen() && child != s->getElse();
  if (const auto* s = llvm::dyn_cast<clang::SwitchStmt>(parent)) return child != s->getBody();
  if (const auto* s = llvm::dyn_cast<clang::ForStmt>(parent)) return child != s->getInit();
  if (const auto* s = llvm::dyn_cast<clang::CXXForRangeStmt>(parent)) return child == s->getBody();
  if (const auto* s = llvm::dyn_cast<clang::ConditionalOperator>(parent)) return child == s->getCond();
  if (const auto* s = llvm::dyn_cast<clang::BinaryOperator>(parent)) return !s->isLogicalOp() || child == s->getLHS();
  return !llvm::isa<clang::BinaryConditionalOperator, clang::CXXCatchStmt, clang::StmtExpr>(parent);
}

// An interface may give some of its functions a default.
bool IsLeftToOthers(const clang::FunctionDecl* function) {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
  return method && method->isVirtual() && !method->isConst() && method->getParent()->isAbstract() &&
         (method->isPureVirtual() || method->getParent()->field_empty());
}

std::string ImplementationOf(const UnitState& unit, const clang::FunctionDecl* function) {
  return "(implements)" + TitleOf(unit, AsWritten(function));
}

void NoteOverridden(UnitState& unit, const clang::CXXMethodDecl* method) {
  for (const clang::CXXMethodDecl* base : method->overridden_methods()) {
    if (IsLeftToOthers(base) && unit.scope.Contains(base)) unit.across.handlers.insert(ImplementationOf(unit, base));
    NoteOverridden(unit, base);
  }
}

// A logger or a metric is given a literal text, and a getter nothing.
bool HandsOverData(const clang::CallExpr* call) {
  return call->getNumArgs() > 0 &&
         ForEachStmt(call, [](const Stmt* part) { return !llvm::isa<clang::StringLiteral>(part); });
}

}  // namespace

void NoteImplementations(UnitState& unit) {
  ForEachFunction(unit.context, unit.scope, [&](const clang::FunctionDecl* function) {
    if (const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function)) NoteOverridden(unit, method);
  });
}

// A library may also leave the exit to its user, and then only the name of the function tells.
bool FunctionRewriter::AnnouncesFatalExit(const clang::CallExpr* call) const {
  const clang::FunctionDecl* callee = call->getDirectCallee();
  if (callee && callee->getDeclName().isIdentifier() && callee->getReturnType()->isVoidType() &&
      llvm::any_of(WordsOf(callee->getName()),
                   [](const std::string& word) { return word == "exit" || word == "fatal" || word == "panic"; }))
    return true;
  const Stmt* statement = call;
  size_t above = path_.size();
  while (above > 0 && llvm::isa<clang::Expr>(path_[above - 1])) statement = path_[--above];
  const auto* block = above > 0 ? llvm::dyn_cast<clang::CompoundStmt>(path_[above - 1]) : body_;
  if (!block) return false;
  const auto* const at = llvm::find(block->body(), statement);
  return block->body_end() - at > 1 && ExitsFatally(unit_.context, *(at + 1));
}

// A library leaves its storage and its state machine to its user, and its tests put fakes there that take no time. The
// linker tells whether hooked code implements the function, as it does for handlers.
void FunctionRewriter::VisitInterfaceCall(const clang::CallExpr* call) {
  const clang::FunctionDecl* callee = call->getDirectCallee();
  if (!callee || !IsLeftToOthers(callee) || !unit_.scope.Contains(callee) || !HandsOverData(call)) return;
  const std::string title = ImplementationOf(unit_, callee);
  if (unit_.across.handlers.contains(title) || !IsWritten(call)) return;
  const model::Site& site =
      AddSite(model::Kind::kDelay, call->getExprLoc(), TextOf(unit_.context, call->getSourceRange()),
              AnnouncesFatalExit(call) ? kFatalExit : "");
  if (!site.excluded.empty()) return;
  unit_.across.open[site.id] = {{title},
                                "calls an interface that no hooked code implements",
                                "hooked code implements this interface",
                                "",
                                {.work = model::Work::kSlowCall}};
  unit_.constants += "extern " + DeclareMark(title) + ";\n";
  const size_t begin = OffsetOf(call->getSourceRange().getBegin());
  other_loops_.push_back(begin);
  unit_.edits.Wrap(begin, EndOf(call->getEndLoc()),
                   "(&" + MarkOf(title) + " ? void() : csnake_call(" + Frame() + ", &" + SiteName(site.id) + "), ",
                   ")");
}

const Stmt* FunctionRewriter::AlwaysWithin(const Stmt* stmt) const {
  const size_t place = OffsetOf(stmt->getBeginLoc());
  for (size_t i = path_.size(); i-- > 0; stmt = path_[i]) {
    const Stmt* around = path_[i];
    if (!AlwaysComesTo(around, stmt)) return nullptr;
    const bool loop = llvm::isa<clang::ForStmt, clang::WhileStmt, clang::DoStmt, clang::CXXForRangeStmt>(around) &&
                      !RunsOnce(unit_.context, around);
    if (around != body_ && !loop) continue;
    const bool reached = ForEachStmt(around, [&](const Stmt* part) {
      const bool ends = llvm::isa<clang::ContinueStmt, clang::GotoStmt>(part) ||
                        (around == body_ && llvm::isa<clang::ReturnStmt, clang::CoreturnStmt>(part));
      return !ends || OffsetOf(part->getBeginLoc()) >= place;
    });
    return reached ? around : nullptr;
  }
  return nullptr;
}

void FunctionRewriter::VisitSlowCall(const clang::CallExpr* call) {
  std::string excluded;
  if (ComesBackAtOnce(call)) excluded = "MSG_DONTWAIT: it never waits";
  if (AnnouncesFatalExit(call)) excluded = kFatalExit;
  const Stmt* around = AlwaysWithin(call);
  if (excluded.empty() && slowed_.contains(around))
    excluded = "each iteration of the loop around it makes this call: slowing that loop is the same";
  model::Site& site =
      AddSite(model::Kind::kDelay, call->getExprLoc(), TextOf(unit_.context, call->getSourceRange()), excluded);
  if (!excluded.empty()) return;
  SetWork(site, model::Work::kSlowCall);
  always_slowed_ |= around == body_;
  const size_t begin = OffsetOf(call->getSourceRange().getBegin());
  other_loops_.push_back(begin);
  unit_.edits.Wrap(begin, EndOf(call->getEndLoc()), "(csnake_call(" + Frame() + ", &" + SiteName(site.id) + "), ", ")");
}

}  // namespace csnake::instrument

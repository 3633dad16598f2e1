// Of FunctionRewriter: detectors, which are conditions of branches, or comparisons with a clock or a limit elsewhere.
#include <algorithm>
#include <ranges>

#include "instrument/rewrite/function_rewriter.h"
#include "instrument/sites/classify.h"
#include "instrument/sites/detectors.h"
#include "instrument/sites/loop_kinds.h"
#include "instrument/sites/outcomes.h"
#include "instrument/sites/status_types.h"
#include "instrument/sites/switch_facts.h"
#include "instrument/sites/switch_tests.h"
#include "instrument/sites/texts.h"
#include "instrument/sites/upkeep.h"
#include "instrument/sites/waits.h"
#include "model/code/answers.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::Stmt;
using model::Checks;

constexpr int kPacingDepth = 2;  // Of the program's own functions around a sleep.

// `now()`, `clock_.now()`, `rate_.CostOf(bytes)`
bool OnlyReads(const clang::CallExpr* call, const clang::FunctionDecl* callee) {
  if (callee->getReturnType()->isVoidType()) return false;
  const auto* member = llvm::dyn_cast<clang::CXXMemberCallExpr>(call);
  return member ? member->getMethodDecl()->isConst() : call->getNumArgs() == 0;
}

// Whether the function only sleeps, and reads clocks to know for how long: a rate limiter, a back-off, a simulated
// device. Its conditions give nothing up, so they are no time-outs, and without them the program is merely faster.
bool OnlyPaces(const clang::FunctionDecl* function, int depth = kPacingDepth) {
  bool sleeps = false;
  const bool does_no_more = ForEachStmt(function->getBody(), [&](const Stmt* stmt) {
    const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt);
    const clang::FunctionDecl* callee = call != nullptr ? call->getDirectCallee() : nullptr;
    if (callee == nullptr) return call == nullptr && !llvm::isa<clang::CXXThrowExpr>(stmt);
    sleeps |= IsSleep(callee);
    if (function->getASTContext().getSourceManager().isInSystemHeader(callee->getLocation())) return true;
    const clang::FunctionDecl* definition = nullptr;
    const bool paces = depth > 0 && callee->hasBody(definition) && OnlyPaces(definition, depth - 1);
    sleeps |= paces;
    return paces || OnlyReads(call, callee);
  });
  const bool loops = !ForEachStmt(function->getBody(), [](const Stmt* stmt) {
    return !llvm::isa<clang::WhileStmt, clang::ForStmt, clang::DoStmt, clang::CXXForRangeStmt>(stmt);
  });
  return sleeps && does_no_more && !loops && function->getReturnType()->isVoidType();
}

// `if (batch.size() < most) sleep(interval);` paces in any function. Held at "sleep" it throttles the system, which ends
// any overload and explains none.
bool OnlyGuardsSleep(const Stmt* owner) {
  const auto* branch = llvm::dyn_cast<clang::IfStmt>(owner);
  if (branch == nullptr || branch->getElse() != nullptr) return false;
  const auto* guarded = llvm::dyn_cast<Expr>(branch->getThen()->IgnoreContainers());
  const auto* call = guarded != nullptr ? llvm::dyn_cast<clang::CallExpr>(Strip(guarded)) : nullptr;
  const clang::FunctionDecl* callee = call != nullptr ? call->getDirectCallee() : nullptr;
  const clang::FunctionDecl* definition = nullptr;
  return callee != nullptr && (IsSleep(callee) || (callee->hasBody(definition) && OnlyPaces(definition)));
}

// `leaves_with_error`: a branch that leaves with an error gives up, also when that error is no site.
// `only_paces`: it only decides when to sleep, log or tidy up, and so is no timeout.
void AdjustReactions(Detector& detector, bool leaves_with_error, bool only_paces) {
  for (model::Role* role : {&detector.role, &detector.otherwise_role}) {
    if (leaves_with_error && role->reaction == model::Reaction::kOnlyLeaves) role->reaction = model::Reaction::kGivesUp;
    if (only_paces && role->reaction != model::Reaction::kNone) role->reaction = model::Reaction::kWaits;
  }
}

void LeaveOut(Detector& detector, const char* why) {
  detector = {.verdict = why, .basis = "", .bound_only = detector.bound_only, .needs_source = detector.needs_source};
}

// Whether a hooked error forces one of `points`, which are branches or switches, within `owner`.
bool HoldsForce(const Stmt* owner, const auto& points) {
  return !ForEachStmt(owner, [&](const Stmt* part) {
    const auto point = points.find(part);
    return point == points.end() || point->second.forces.empty();
  });
}

// Where `path` ends: the body of the `do { } while (0)` that a `break` would leave; null when it leaves something else.
const Stmt* BodyThatBreakLeaves(const clang::ASTContext& context, const std::vector<const Stmt*>& path) {
  for (const Stmt* stmt : path | std::views::reverse) {
    if (RunsOnce(context, stmt)) return llvm::cast<clang::DoStmt>(stmt)->getBody();
    if (llvm::isa<clang::ForStmt, clang::WhileStmt, clang::DoStmt, clang::CXXForRangeStmt, clang::SwitchStmt>(stmt))
      return nullptr;
  }
  return nullptr;
}

bool Polls(const Stmt* stmt) {
  return llvm::isa<clang::ForStmt, clang::WhileStmt, clang::DoStmt>(stmt) && PauseOf(stmt) != model::Pause::kNone;
}

// A call that is given a length or a point of time, and says whether it succeeded.
bool LooksLikeWait(const clang::CallExpr* call) {
  return call->getType()->isBooleanType() &&
         std::ranges::any_of(call->getDirectCallee()->parameters(), [](auto* taken) {
           const clang::CXXRecordDecl* record = taken->getType().getNonReferenceType()->getAsCXXRecordDecl();
           return record && IsInStd(record) && IsNamed(record, {"duration", "time_point"});
         });
}

// Whether an expression only hands the truth of its operand on.
bool PassesTruthOn(const Stmt* stmt) {
  if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(stmt)) return unary->getOpcode() == clang::UO_LNot;
  if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(stmt)) return binary->isLogicalOp();
  return llvm::isa<clang::ParenExpr, clang::CastExpr, clang::ExprWithCleanups>(stmt);
}

// Whether a branch asks this flag, so that the branch is the detector.
bool IsAskedByBranch(const Stmt* body, const Stmt* declaration) {
  const auto* declared = llvm::dyn_cast<clang::DeclStmt>(declaration);
  const auto* flag =
      declared && declared->isSingleDecl() ? llvm::dyn_cast<clang::VarDecl>(declared->getSingleDecl()) : nullptr;
  if (!flag || !flag->getType()->isBooleanType()) return false;
  const auto others = [flag](const Stmt* part) {
    const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(part);
    return !use || use->getDecl() != flag;
  };
  return !ForEachStmt(body, [&](const Stmt* stmt) {
    const auto* branch = llvm::dyn_cast<clang::IfStmt>(stmt);
    return !branch || ForEachStmt(branch->getCond(), others);
  });
}

}  // namespace

bool FunctionRewriter::IsPredicate() const {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function_);
  if (function_->isOverloadedOperator() || (method && llvm::isa<clang::CXXConversionDecl>(method))) return false;
  if (function_->getReturnType()->isBooleanType()) return LooksInView(unit_.scope, function_);
  const auto look = unit_.across.looks.find(TitleOf(unit_, function_));
  return look != unit_.across.looks.end() && look->second.answers;
}

void FunctionRewriter::AddDetector(const Stmt* owner, bool guards_error) {
  const auto point = branches_.find(owner);
  if (point == branches_.end()) return;
  const Expr* condition = ConditionOf(owner);
  const bool asks_predicate = !ForEachStmt(condition, [&](const Stmt* part) {
    const auto* call = llvm::dyn_cast<clang::CallExpr>(part);
    return !call || ClassifyPredicate(unit_.scope, call) != "";
  });
  const Grounds grounds = unit_.grounds->Of(function_, condition);
  const bool hooked_error = guards_error && (HoldsForce(owner, branches_) || HoldsForce(owner, switches_));
  Guarding guarding{function_, owner, BodyThatBreakLeaves(unit_.context, path_), hooked_error, asks_predicate};
  guarding.own_error = std::ranges::any_of(point->second.forces, [](const Force& force) { return !force.around; });
  guarding.in_predicate = IsPredicate();
  guarding.waits = !grounds.waits.empty();
  guarding.polls = guarding.in_predicate && std::ranges::any_of(path_, Polls);
  for (const clang::CallExpr* call : grounds.awaited)
    if (LooksLikeWait(call) && ClassifyPredicate(unit_.scope, call) != "")
      guarding.wrappers.insert(model::AwaitedBy(TitleOf(unit_, AsWritten(call->getDirectCallee()))));
  Detector detector = ClassifyDetector(unit_.subjects, guarding);
  if (detector.verdict && IsLogLevelTest(owner)) LeaveOut(detector, kLogLevel);
  if (detector.verdict == "" && MeansShutdown(condition, true)) LeaveOut(detector, kShutdown);
  // Behind a timed wait that has failed, a message may be all that tells of a real timeout.
  if (detector.verdict)
    AdjustReactions(
        detector, guards_error && !guarding.in_predicate,
        OnlyGuardsSleep(owner) || OnlyPaces(function_) || (!guarding.waits && OnlyGuardsUpkeep(unit_.context, owner)));
  const model::SiteId id = AddDetectorSite(condition, detector, IsWritten(owner));
  if (!id) return;
  model::Site& site = unit_.catalogue.sites.at(id);
  site.branch = point->second.number;
  if (site.role.checks == Checks::kWait) {
    unit_.kept_branches.insert(id);
    AddLongWaits(id, grounds);
  }
  point->second.detector = id;
  if (site.role.checks == Checks::kTime) AddStateTimeouts(owner, detector, point->second);
}

model::SiteId FunctionRewriter::AddDetectorSite(const Expr* condition, const Detector& detector, bool written) {
  if (!detector.verdict || (!written && detector.needs_source)) return {};
  model::Site& site =
      AddSite(model::Kind::kDetector, condition->getBeginLoc(), TextOf(unit_.context, condition->getSourceRange()),
              *detector.verdict, detector.bound_only);
  site.role = detector.role;
  if (!detector.verdict->empty()) {
    if (!detector.values.empty()) unit_.across.flows[model::ComparedBy(site.id)] = detector.values;
    return {};
  }
  site.basis = detector.basis;
  NoteSwitches(site.id, SwitchesOfDetector(unit_.subjects, condition), unit_.across.flows);
  if (detector.role.reaction != model::Reaction::kWaits) AddMargins(site.id, condition);  // Else it only paces.
  if (!detector.values.empty())
    unit_.across.open[site.id] = {detector.values,    detector.basis, detector.excluded,
                                  detector.otherwise, detector.role,  detector.otherwise_role};
  return site.id;
}

void FunctionRewriter::VisitComparison(const Expr* expr) {
  if (!ComparisonIn(expr) || expr->isInstantiationDependent() || in_initializers_) return;
  const Stmt* child = expr;
  size_t above = path_.size();
  // The compiler makes `a >= b` of `(a <=> b) >= 0`, and `a != b` of `!(a == b)`.
  const auto is_rewritten = [&](const Stmt* stmt) {
    return llvm::isa<clang::CXXRewrittenBinaryOperator>(stmt) && stmt->getSourceRange() == expr->getSourceRange();
  };
  if (std::ranges::any_of(path_, is_rewritten)) return;
  for (; above > 0 && PassesTruthOn(path_[above - 1]); --above) child = path_[above - 1];
  if (above == 0 || IsUnused(expr) || !IsWritten(expr)) return;
  const Stmt* user = path_[above - 1];
  const bool branch = branches_.contains(user) && llvm::isa<clang::IfStmt, clang::WhileStmt, clang::DoStmt>(user);
  const bool guards_error = branches_.contains(user) && !branches_.at(user).forces.empty();
  if (branch || guards_error || IsAskedByBranch(body_, user)) return;
  if (llvm::isa<clang::ConditionalOperator>(user) && LeadsToThrow(user)) return;
  Detector detector = ClassifyComparison(unit_.subjects, {function_, expr, user, child, IsPredicate()});
  if (detector.verdict && IsLogLevelTest(expr)) LeaveOut(detector, kLogLevel);
  const model::SiteId id = AddDetectorSite(expr, detector, true);
  if (!id) return;
  const std::string hook = "csnake_negate(" + Frame() + ", &" + SiteName(id) + ", ";
  // In C a comparison is an int.
  const bool cxx = unit_.context.getLangOpts().CPlusPlus;
  unit_.edits.Wrap(OffsetOf(expr->getBeginLoc()), EndOf(expr->getEndLoc()), (cxx ? "(" : "((int)") + hook, "))");
}

}  // namespace csnake::instrument

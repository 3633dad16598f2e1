// Of FunctionRewriter: what the condition of a site checks, and the hooks that make its timed waits long
// (instrument/hooks/wait_hooks.h).
#include <algorithm>

#include "instrument/rewrite/function_rewriter.h"
#include "model/code/answers.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using model::Checks;

void AddFlows(UnitState& unit, const std::string& name, std::set<std::string> sources) {
  sources.erase(name);
  if (!sources.empty()) unit.across.flows[name].merge(sources);
}

std::string TitleOfCallee(const UnitState& unit, const clang::CallExpr* call) {
  return TitleOf(unit, AsWritten(call->getDirectCallee()));
}

std::set<std::string> ComparedIn(const UnitState& unit, const Grounds& grounds) {
  std::set<std::string> sources = grounds.values;
  for (const clang::CallExpr* call : grounds.predicates) sources.insert(model::ComparedBy(TitleOfCallee(unit, call)));
  return sources;
}

std::set<std::string> AwaitedIn(const UnitState& unit, const Grounds& grounds) {
  std::set<std::string> sources;
  for (const clang::CallExpr* call : grounds.awaited) sources.insert(model::AwaitedBy(TitleOfCallee(unit, call)));
  return sources;
}

// The text around the time of a wait. `extra`: by how many nanoseconds it gets longer.
std::pair<std::string, std::string> LongerText(TimedWait::Time time, const std::string& extra, bool cxx) {
  if (time == TimedWait::Time::kChrono) return {"::csnake_longer(0, " + extra + ", ", ")"};
  if (time == TimedWait::Time::kMilliseconds) return {"csnake_longer_ms(" + extra + ", ", ")"};
  if (time == TimedWait::Time::kOfSocket) return {"csnake_longer_receive(" + extra + ", ", ")"};
  const std::string type = time == TimedWait::Time::kTimespec ? "timespec" : "timeval";
  const std::string hook = "csnake_longer_" + type + "(" + extra + ", ";
  return {cxx ? "static_cast<struct ::" + type + "*>(" + hook : "(" + hook, "))"};
}

Grounds OfAResult() {
  Grounds grounds;
  grounds.result = true;
  return grounds;
}

bool IsScalar(const clang::CallExpr* call) { return call->isPRValue() && call->getType()->isScalarType(); }

}  // namespace

void FunctionRewriter::DescribeCondition(model::Site& site, const Grounds& grounds) {
  site.role.checks = grounds.Checks();
  AddFlows(unit_, model::ComparedBy(site.id), ComparedIn(unit_, grounds));
  AddFlows(unit_, model::AwaitedBy(site.id), AwaitedIn(unit_, grounds));
  if (!grounds.MayBeForced()) unit_.kept_branches.insert(site.id);
  AddLongWaits(site.id, grounds);
}

void FunctionRewriter::DescribeGuard(model::Site& site, const clang::Stmt* owner) {
  const auto* choice = llvm::dyn_cast<clang::AbstractConditionalOperator>(owner);
  const auto* logical = llvm::dyn_cast<clang::BinaryOperator>(owner);
  const Expr* condition = choice ? choice->getCond() : logical ? logical->getLHS() : ConditionOf(owner);
  const Grounds grounds = unit_.grounds->Of(function_, condition);
  const bool bounded = grounds.Checks() == Checks::kWait || grounds.Checks() == Checks::kTime ||
                       grounds.Checks() == Checks::kLimit || !grounds.values.empty();
  const bool search = llvm::isa<clang::WhileStmt, clang::ForStmt>(owner) && !bounded;
  // A search that went on behind its last element would read what is not there.
  DescribeCondition(site, search ? OfAResult() : grounds);
  if (!search) AddMargins(site.id, condition, !site.guard_forced_to);
}

void FunctionRewriter::DescribePredicate(model::Site& site, const clang::CallExpr* call) {
  Grounds grounds = unit_.grounds->Of(function_, call);
  // `reply.ok()` only reads a result. The error that it guards stands for the wait behind that result.
  if (std::ranges::find(grounds.predicates, call) == grounds.predicates.end())
    grounds = OfAResult();
  else
    grounds.result = false;
  DescribeCondition(site, grounds);
  AddMargins(site.id, call);
  if (const auto open = unit_.across.open.find(site.id); open != unit_.across.open.end()) open->second.role = site.role;
}

void FunctionRewriter::AddLongWaits(model::SiteId site, const Grounds& grounds) {
  const auto add = [site](std::vector<model::SiteId>& sites) {
    if (std::ranges::find(sites, site) == sites.end()) sites.push_back(site);
  };
  for (const TimedWait& wait : grounds.waits) add(LongWaitAt(wait).sites);
  // A coroutine may go on in another thread than the one that the call has marked.
  if (coroutine_ || in_initializers_) return;
  for (const clang::CallExpr* call : grounds.awaited) add(awaited_[call]);
}

FunctionRewriter::LongWait& FunctionRewriter::LongWaitAt(const TimedWait& wait) {
  return long_waits_.try_emplace(wait.argument, LongWait{wait.time, {}, false}).first->second;
}

void FunctionRewriter::DescribeResult() {
  if (BlockOf(function_->getBody()) != body_ || coroutine_) return;
  const Grounds& grounds = unit_.grounds->OfResult(function_);
  for (const TimedWait& wait : grounds.waits) LongWaitAt(wait).for_callers = true;
  const std::string title = TitleOf(unit_, function_);
  std::set<std::string> awaited = AwaitedIn(unit_, grounds);
  if (!grounds.waits.empty()) awaited.insert(model::kTimedWait);
  const bool answers = IsPredicate();
  if (answers) AddMarginsOfResult();
  std::set<std::string> compared = answers ? ComparedIn(unit_, grounds) : std::set<std::string>();
  if (answers)
    compared.insert(grounds.compares == Checks::kTime    ? model::kClock
                    : grounds.compares == Checks::kLimit ? model::kBound
                                                         : model::kAnyState);
  std::vector<std::string> titles = {title};
  if (const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function_))
    for (const clang::CXXMethodDecl* base : method->overridden_methods())
      titles.push_back(TitleOf(unit_, AsWritten(base)));
  for (const std::string& name : titles) {
    AddFlows(unit_, model::AwaitedBy(name), awaited);
    AddFlows(unit_, model::ComparedBy(name), compared);
  }
}

// These wraps come last, so they stand inside any other wrap of the same expression.
void FunctionRewriter::FinishWaits() {
  const bool cxx = unit_.context.getLangOpts().CPlusPlus;
  const auto wrap = [this](const Expr* expr, const std::string& before, const std::string& after) {
    unit_.edits.Wrap(OffsetOf(expr->getBeginLoc()), EndOf(expr->getEndLoc()), before, after);
  };
  for (const auto& [argument, wait] : long_waits_) {
    std::string extra = wait.for_callers ? "csnake_extra_for_callers()" : "0";
    for (const model::SiteId site : wait.sites) extra.insert(0, "csnake_extra(&" + SiteName(site) + ", ").append(")");
    const auto [before, after] = LongerText(wait.time, extra, cxx);
    TimeWait(argument, wait, [&] { wrap(argument, before, after); });
  }
  for (const auto& [call, sites] : awaited_) {
    for (const model::SiteId id : sites) {
      const std::string site = "&" + SiteName(id);
      if (cxx && IsScalar(call)) {
        wrap(call, "::csnake_awaiting(" + site + ").done(", ")");
      } else if (cxx) {
        wrap(call, "(static_cast<void>(::csnake_awaiting(" + site + ")), ", ")");
      } else if (call->getType()->isIntegralOrEnumerationType()) {
        // The name is made of the place, because a name that depends on addresses would change the object.
        const std::string name = "csnake_w" + std::to_string(EndOf(call->getEndLoc())) + "_" + model::ToHex(id.value);
        std::string before = "__extension__ ({ csnake_await " + name;
        before += " __attribute__((cleanup(csnake_await_end))) = {" + site;
        before += ", csnake_await_begin(" + site + "), csnake_waits}; ";
        wrap(call, before, "; })");
      }
    }
  }
}

}  // namespace csnake::instrument

// Of FunctionRewriter: in `p && now > p->deadline` only the check is forced, because the code behind the condition relies
// on the other operands (instrument/hooks/operand_hooks.h). The same holds for `p && p->id == id`.
#include <algorithm>
#include <ranges>
#include <vector>

#include "instrument/rewrite/function_rewriter.h"
#include "instrument/sites/outcomes.h"

namespace csnake::instrument {
namespace {

using clang::Expr;

void AddOperands(const Expr* expr, clang::BinaryOperatorKind joint, std::vector<const Expr*>& operands) {
  const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(Strip(expr));
  if (binary == nullptr || binary->getOpcode() != joint) return operands.push_back(expr);
  AddOperands(binary->getLHS(), joint, operands);
  AddOperands(binary->getRHS(), joint, operands);
}

// Other units may show that compared numbers are times. A test for equality is then a test of a state, not a timeout.
bool IsCheck(const Subjects& subjects, const Expr* operand) {
  const Subject subject = subjects.Of(operand);
  if (subject.Checks() == model::Checks::kTime || subject.Checks() == model::Checks::kLimit) return true;
  const auto comparison = ComparisonIn(Strip(operand));
  return !subject.values.empty() && comparison && clang::BinaryOperator::isRelationalOp(comparison->op);
}

}  // namespace

// Wraps that are added first stand outside, and the margin of a check has to be that of its natural outcome.
void FunctionRewriter::ReserveChecks(const Expr* condition, BranchPoint& point) {
  const auto* chain = llvm::dyn_cast<clang::BinaryOperator>(Strip(condition));
  if (in_initializers_ || chain == nullptr || !chain->isLogicalOp() || condition->isTypeDependent()) return;
  std::vector<const Expr*> operands;
  AddOperands(chain, chain->getOpcode(), operands);
  const auto is_check = [this](const Expr* operand) { return IsCheck(unit_.subjects, operand); };
  if (std::ranges::all_of(operands, is_check)) return;
  point.needs_all = chain->getOpcode() == clang::BO_LAnd;
  const auto reserve = [&](const Expr* operand) {
    point.checks.push_back(unit_.edits.Wrap(OffsetOf(operand->getBeginLoc()), EndOf(operand->getEndLoc())));
  };
  std::ranges::for_each(operands | std::views::filter(is_check), reserve);
  if (!point.checks.empty() || !MeansPresent(chain, point.needs_all)) return;
  // Any operand may guard those behind it, so only the last one that tests no pointer is forced.
  const auto last =
      std::ranges::find_last_if(operands, [&](const Expr* operand) { return !MeansPresent(operand, point.needs_all); });
  if (!last.empty()) reserve(last.front());
}

// Returns the site that the checks stand for: the detector, or else the only error that the condition leads to.
model::SiteId FunctionRewriter::HookChecks(const BranchPoint& point, const std::string& state) {
  const auto is_own = [&](const Force& force) { return !force.around && force.wanted == point.needs_all; };
  const bool has_one_error = std::ranges::count_if(point.forces, is_own) == 1;
  if (point.checks.empty() || (!point.detector && !has_one_error)) return {};
  const model::SiteId site = point.detector ? point.detector : std::ranges::find_if(point.forces, is_own)->site;
  const std::string hook = "csnake_assume(" + point.frame + ", &" + SiteName(site) + ", &" + state +
                           (point.needs_all ? ", 1, " : ", 0, ") +
                           (unit_.context.getLangOpts().CPlusPlus ? "static_cast<bool>(" : "!!(");
  for (const size_t wrap : point.checks) {
    unit_.edits.Before(wrap) = hook;
    unit_.edits.After(wrap) = "))";
  }
  unit_.edits.Before(body_wrap_).insert(0, " int " + state + "; ");
  return site;
}

}  // namespace csnake::instrument

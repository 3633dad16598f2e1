// Of FunctionRewriter: the hooks that measure how near time-outs and limits come to firing (instrument/hooks/margin_hooks.h).
//
// Operands and answers are kept in variables that the function declares at its beginning. A statement expression would
// end the life of the temporaries in them too early.
#include <algorithm>
#include <string>
#include <vector>

#include "instrument/rewrite/function_rewriter.h"
#include "instrument/sites/margin_terms.h"

namespace csnake::instrument {
namespace {

using clang::Expr;

// The call that has the time of a wait among its arguments.
const clang::CallExpr* CallWith(const clang::Stmt* body, const Expr* time) {
  const clang::CallExpr* found = nullptr;
  ForEachStmt(body, [&](const clang::Stmt* stmt) {
    const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt);
    if (call != nullptr && llvm::is_contained(call->arguments(), time)) found = call;
    return found == nullptr;
  });
  return found;
}

// The text in front of the time of a wait, up to the parenthesis that opens.
std::string AllowText(TimedWait::Time time, const clang::CallExpr* call) {
  if (time == TimedWait::Time::kChrono) return "::csnake_allow(";
  if (time == TimedWait::Time::kMilliseconds) return "csnake_allow_ms(";
  if (time == TimedWait::Time::kTimeval) return "csnake_allow_timeval(";
  const bool is_length = IsNamed(call->getDirectCallee(), {"ppoll", "pselect", "epoll_pwait2", "sigtimedwait"});
  return is_length ? "csnake_allow_timespec(0, " : "csnake_allow_timespec(1, ";
}

}  // namespace

// Wraps that are added first stand outside, and those of an operand must be around whatever hooks that operand gets.
// An expression that the rewriter never comes to, because the compiler evaluates it, gets none.
void FunctionRewriter::ReserveMargin(const Expr* expr) {
  const auto sides = ComparisonIn(expr);
  // A coroutine may go on in another thread than the one whose notes it has counted.
  if (in_initializers_ || (!sides && (coroutine_ || !llvm::isa<clang::CallExpr>(expr)))) return;
  if (sides ? !OperandType(unit_.context, expr) : !expr->getType()->isIntegerType()) return;
  const auto reserve = [this](const Expr* part) {
    return unit_.edits.Wrap(OffsetOf(part->getBeginLoc()), EndOf(part->getEndLoc()));
  };
  margins_[expr].wrap = reserve(expr);
  if (!sides) return;
  reserve(sides->left);
  reserve(sides->right);
}

void FunctionRewriter::AddMargins(model::SiteId site, const Expr* condition, bool flipped) {
  for (const MarginTerm& term : MarginTerms(unit_.subjects, *unit_.grounds, function_).Of(condition))
    margins_[term.expr].sites.emplace(site, term.flipped != flipped);
}

void FunctionRewriter::AddMarginsOfResult() {
  for (const MarginTerm& term : MarginTerms(unit_.subjects, *unit_.grounds, function_).OfResult())
    if (term.flipped || ComparisonIn(term.expr))  // The notes of a callee pass by themselves.
      margins_[term.expr].for_callers = term.flipped;
}

void FunctionRewriter::FinishMargins() {
  std::map<size_t, const Expr*> measured;  // In an order that does not depend on addresses.
  for (const auto& [expr, point] : margins_)
    if (point.wrap && (!point.sites.empty() || point.for_callers)) measured[*point.wrap] = expr;
  for (const auto& [wrap, expr] : measured) {
    const MarginPoint& point = margins_.at(expr);
    const std::string declared =
        ComparisonIn(expr) ? MeasureComparison(expr, point, wrap) : MeasureAnswer(expr, point, wrap);
    unit_.edits.Before(body_wrap_).insert(0, declared);
  }
}

std::string FunctionRewriter::MeasureComparison(const Expr* expr, const MarginPoint& point, size_t wrap) {
  const std::string name = "csnake_m" + std::to_string(wrap), value = name + "v", left = name + "l", right = name + "r";
  const std::string type = OperandType(unit_.context, expr).value_or("");
  const auto keep = [&](size_t operand, const std::string& variable) {
    unit_.edits.Before(operand) = type.empty() ? "::csnake_operand(" + variable + ", (" : "(" + variable + " = (";
    unit_.edits.After(operand) = "))";
  };
  keep(wrap + 1, left);
  keep(wrap + 2, right);
  const uint64_t id = model::Hash(TextOf(unit_.context, expr->getSourceRange()), model::Hash(signature_));
  const auto arguments = [&](bool flipped) {
    return Hex(id) + (flipped ? ", !" : ", ") + value + ", (double)" + left + ", (double)" + right + "), ";
  };
  unit_.constants += "static csnake_quota " + name + ";\n";
  std::string hooks = "csnake_spend(&" + name + "), ";
  for (const auto& [site, flipped] : point.sites)
    hooks += "csnake_compared(" + Hex(site.value) + ", " + arguments(flipped);
  if (point.for_callers) hooks += "csnake_compared_for_callers(" + arguments(*point.for_callers);
  unit_.edits.Before(wrap) = "(" + value + " = ";
  // `!=` makes an int in C and a bool in C++, as the comparison does.
  unit_.edits.After(wrap) = ", csnake_wanted(&" + name + ") ? (" + hooks + "(void)0) : (void)0, " + value + " != 0)";
  return " int " + value + "; " + (type.empty() ? "double" : type) + " " + left + ", " + right + "; ";
}

std::string FunctionRewriter::MeasureAnswer(const Expr* call, const MarginPoint& point, size_t wrap) {
  const std::string name = "csnake_m" + std::to_string(wrap), value = name + "v", since = name + "n";
  const std::string type = NumberType(unit_.context, call->getType()).value_or("int");
  std::string hooks;
  for (const auto& [site, flipped] : point.sites)
    hooks += "csnake_take_notes(" + Hex(site.value) + ", " + since + (flipped ? ", 1), " : ", 0), ");
  if (point.for_callers) hooks += "csnake_flip_notes(" + since + "), ";
  unit_.edits.Before(wrap) = "(" + since + " = csnake_notes, " + value + " = ";
  unit_.edits.After(wrap) =
      ", csnake_has_notes(" + since + ") ? (" + hooks + "(void)0) : (void)0, (" + type + ")" + value + ")";
  return " unsigned " + since + "; " + type + " " + value + "; ";
}

// Calls `lengthen`, whose wrap belongs between the two of this function.
void FunctionRewriter::TimeWait(const Expr* time, const LongWait& wait, const std::function<void()>& lengthen) {
  const clang::CallExpr* call = CallWith(body_, time);
  const bool cxx = unit_.context.getLangOpts().CPlusPlus;
  if (coroutine_ || (call == nullptr && wait.time != TimedWait::Time::kChrono)) return lengthen();
  if (wait.time == TimedWait::Time::kOfSocket) return lengthen();  // Asking for its time would cost a system call.
  const auto wrap = [this](const Expr* expr, const std::string& before, const std::string& after) {
    unit_.edits.Wrap(OffsetOf(expr->getBeginLoc()), EndOf(expr->getEndLoc()), before, after);
  };
  std::vector<model::SiteId> sites = wait.sites;
  if (wait.for_callers) sites.emplace_back();
  for (const model::SiteId site : sites) {
    if (cxx) {
      wrap(time, "(static_cast<void>(::csnake_timing(" + Hex(site.value) + ")), ", ")");
      continue;
    }
    std::string before = "__extension__ ({ csnake_u64 csnake_t" + model::ToHex(site.value);
    before += " __attribute__((cleanup(csnake_timing_end))) = " + Hex(site.value) + "; ";
    wrap(call, before, "; })");
  }
  lengthen();
  wrap(time, AllowText(wait.time, call), ")");
}

}  // namespace csnake::instrument

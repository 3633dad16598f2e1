#include "instrument/sites/texts.h"

#include <clang/AST/ExprCXX.h>
#include <llvm/ADT/StringExtras.h>

#include <algorithm>
#include <optional>
#include <set>

#include "instrument/sites/guards.h"
#include "instrument/sites/scope.h"
#include "instrument/sites/status_types.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::Stmt;
using Statements = std::vector<const Stmt*>;

template <typename Node, typename Test>
bool Has(const Stmt* root, Test test) {
  return !ForEachStmt(root, [&](const Stmt* stmt) {
    const auto* node = llvm::dyn_cast<Node>(stmt);
    return !node || !test(node);
  });
}

Statements StatementsOf(const Stmt* stmt) {
  if (!stmt || llvm::isa<clang::NullStmt>(stmt)) return {};
  if (const auto* label = llvm::dyn_cast<clang::SwitchCase>(stmt)) return StatementsOf(label->getSubStmt());
  if (!llvm::isa<clang::CompoundStmt>(stmt)) return {stmt};
  Statements all;
  for (const Stmt* child : stmt->children()) std::ranges::copy(StatementsOf(child), std::back_inserter(all));
  return all;
}

// A call like printf's, or `stream << "text"`.
bool Prints(const Expr* expr) {
  const auto* call = llvm::dyn_cast<clang::CallExpr>(Strip(expr));
  if (const auto* shift = llvm::dyn_cast_or_null<clang::CXXOperatorCallExpr>(call))
    return shift->getOperator() == clang::OO_LessLess;
  const clang::FunctionDecl* callee = call ? call->getDirectCallee() : nullptr;
  return callee && !callee->isNoReturn() && (TakesFormat(callee) || HasText(call));
}

// Whether the statement prints, or prepares a message in the variables that the guarded code declares (`own`).
bool OnlyPrints(const Stmt* stmt, std::set<const clang::Decl*>& own) {
  if (const auto* declared = llvm::dyn_cast<clang::DeclStmt>(stmt))
    return own.insert(declared->decl_begin(), declared->decl_end()), true;
  if (const auto* expr = llvm::dyn_cast<Expr>(stmt)) {
    const auto is_own = [&](const clang::DeclRefExpr* use) { return own.contains(use->getDecl()); };
    const Expr* target = WrittenBy(Strip(expr));
    return target ? own.contains(LocalOf(target)) : Prints(expr) || Has<clang::DeclRefExpr>(expr, is_own);
  }
  if (llvm::isa<clang::ReturnStmt, clang::GotoStmt, clang::ContinueStmt>(stmt)) return false;
  const auto* branch = llvm::dyn_cast<clang::IfStmt>(stmt);
  const auto* once = llvm::dyn_cast<clang::DoStmt>(stmt);
  return std::ranges::all_of(stmt->children(), [&](const Stmt* child) {
    return !child || (branch && child == branch->getCond()) || (once && child == once->getCond()) ||
           OnlyPrints(child, own);
  });
}

// A constant, also by way of a local variable, or else a parameter or local variable.
struct Level {
  std::optional<int64_t> number;
  const clang::Decl* variable = nullptr;

  explicit operator bool() const { return number || variable; }
  bool operator==(const Level&) const = default;
};

Level LevelOf(const clang::ASTContext& context, const Expr* expr) {
  expr = Strip(expr);
  if (const auto* masked = llvm::dyn_cast<clang::BinaryOperator>(expr); masked && masked->getOpcode() == clang::BO_And)
    return LevelOf(context, masked->getLHS());
  const clang::VarDecl* variable = LocalOf(expr);
  if (!llvm::isa_and_nonnull<clang::ParmVarDecl>(variable))
    if (const auto number = ConstantOf(context, variable && variable->getInit() ? variable->getInit() : expr))
      return {number};
  return {{}, variable && variable->getType()->isIntegralOrEnumerationType() ? variable : nullptr};
}

// What a condition compares, or what it gives to the function that it asks.
std::vector<const Expr*> OperandsOf(const Expr* condition) {
  condition = Strip(condition);
  if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(condition)) return OperandsOf(unary->getSubExpr());
  if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(condition); binary && binary->isRelationalOp())
    return {binary->getLHS(), binary->getRHS()};
  // `logger && logger->level() >= 4`
  if (const auto* chain = llvm::dyn_cast<clang::BinaryOperator>(condition); chain && chain->isLogicalOp()) {
    std::vector<const Expr*> operands = OperandsOf(chain->getLHS());
    std::ranges::copy(OperandsOf(chain->getRHS()), std::back_inserter(operands));
    return operands;
  }
  const auto* call = llvm::dyn_cast<clang::CallExpr>(condition);
  if (!call) return {};
  if (call->getBuiltinCallee() != 0 && call->getNumArgs() > 0) return OperandsOf(call->getArg(0));
  return {call->arg_begin(), call->arg_end()};
}

// Whether the statement gives the level to a function, and not as one of the values that a format prints.
bool PassesLevel(const clang::ASTContext& context, const Stmt* stmt, const Level& level) {
  const auto is_level = [&](const Expr* argument) { return LevelOf(context, argument) == level; };
  const auto by_call = [&](const clang::CallExpr* call) {
    const clang::FunctionDecl* callee = call->getDirectCallee();
    return callee && !llvm::isa<clang::CXXOperatorCallExpr>(call) && Prints(call) &&
           std::any_of(call->arg_begin(), call->arg_begin() + std::min(call->getNumArgs(), callee->getNumParams()),
                       is_level);
  };
  return Has<clang::CallExpr>(stmt, by_call) || Has<clang::CXXConstructExpr>(stmt, [&](const auto* made) {
           return std::ranges::any_of(made->arguments(), is_level);
         });
}

// What follows a lone `break` in `do { } while (0)` is guarded as well.
Statements GuardedBy(const Statements& around, const clang::IfStmt* branch) {
  Statements guarded = StatementsOf(branch->getThen());
  if (guarded.size() == 1 && llvm::isa<clang::BreakStmt>(guarded[0]) && around.size() >= 2 &&
      llvm::isa<clang::DoStmt>(around[around.size() - 2])) {
    guarded = StatementsOf(around.back());
    std::erase(guarded, branch);
  }
  std::ranges::copy(StatementsOf(branch->getElse()), std::back_inserter(guarded));
  return guarded;
}

// A setting of the whole program: no variable of the function and no object of `this` is needed to read it.
bool IsGlobal(const Expr* expr) {
  return !Has<Expr>(expr, [](const Expr* part) { return LocalOf(part) || llvm::isa<clang::CXXThisExpr>(part); });
}

bool IsText(const Expr* value) {
  value = Strip(value);
  if (const auto* made = llvm::dyn_cast<clang::CXXConstructExpr>(value); made && made->getNumArgs() > 0)
    return IsInStd(made->getConstructor()) && IsText(made->getArg(0));
  return llvm::isa<clang::StringLiteral, clang::UserDefinedLiteral>(value);
}

// Whether the statement returns, assigns or prints a literal text and nothing else that varies.
bool GivesName(const Stmt* stmt) {
  const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt);
  const Expr* value = Strip(returned ? returned->getRetValue() : llvm::dyn_cast<Expr>(stmt));
  if (!value) return false;
  if (const auto [target, given] = AssignmentOf(value); target) return LocalOf(target) && IsText(given);
  const auto* call = llvm::dyn_cast<clang::CallExpr>(value);
  return IsText(value) || (call && call->getNumArgs() > 0 && call->getNumArgs() <= 2 &&
                           IsText(call->getArg(call->getNumArgs() - 1)) && (returned || !HasMessage(call)));
}

// What such a switch does about a value that has no name.
bool IsFallback(const Stmt* stmt) {
  const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt);
  if (!returned || !returned->getRetValue()) return NeverFallsThrough(stmt) && !llvm::isa<clang::GotoStmt>(stmt);
  const Expr* value = Strip(returned->getRetValue());
  return HasText(value) || !llvm::isa<clang::CallExpr>(value);
}

}  // namespace

bool HasText(const Stmt* stmt) {
  return Has<clang::StringLiteral>(stmt, [](const clang::StringLiteral*) { return true; });
}

bool HasMessage(const Stmt* stmt) {
  return Has<clang::StringLiteral>(stmt, [](const clang::StringLiteral* literal) {
    const llvm::StringRef text = literal->getBytes();
    const auto letters = [](char a, char b) { return llvm::isAlpha(a) && llvm::isAlpha(b); };
    return text.trim().contains(' ') && std::ranges::adjacent_find(text, letters) != text.end();
  });
}

bool TakesFormat(const clang::FunctionDecl* function) {
  size_t count = function->getNumParams();
  if (!function->isVariadic()) {
    const clang::ASTContext& context = function->getASTContext();
    if (count < 2 ||
        !context.hasSameType(function->parameters().back()->getOriginalType(), context.getBuiltinVaListType()))
      return false;
    --count;
  }
  const clang::QualType last = count > 0 ? function->parameters()[count - 1]->getType() : clang::QualType();
  return !last.isNull() && last->isPointerType() && last->getPointeeType()->isCharType();
}

bool TestsLogLevel(const clang::FunctionDecl* function, const Statements& around, const clang::IfStmt* branch,
                   bool written) {
  if (!branch->getCond() || branch->getCond()->isTypeDependent()) return false;
  const clang::ASTContext& context = function->getASTContext();
  const Statements guarded = GuardedBy(around, branch);
  const std::vector<const Expr*> operands = OperandsOf(branch->getCond());
  std::set<const clang::Decl*> own;
  const bool prints = std::ranges::all_of(guarded, [&](const Stmt* stmt) { return OnlyPrints(stmt, own); });
  const bool skips_logger = guarded.size() == 1 && llvm::isa<clang::ReturnStmt>(guarded[0]) && TakesFormat(function) &&
                            function->getReturnType()->isVoidType();
  return std::ranges::any_of(operands, [&](const Expr* operand) {
    const Level level = LevelOf(context, operand);
    const bool is_parameter = llvm::isa_and_nonnull<clang::ParmVarDecl>(level.variable);
    if (skips_logger) return is_parameter;
    if (!level || !prints || std::ranges::none_of(guarded, HasText)) return false;
    const auto global = [&](const Expr* other) { return other == operand || IsGlobal(other); };
    const bool is_passed =
        std::ranges::any_of(guarded, [&](const Stmt* stmt) { return PassesLevel(context, stmt, level); });
    // A computed number is more often an amount, as in `if (waited > most) Complain(waited, "...")`.
    if (level.variable && !is_parameter) return is_passed && !written;
    return is_passed || (!written && std::ranges::all_of(operands, global));
  });
}

bool OnlyNamesValues(const clang::SwitchStmt* choice) {
  const Statements cases = StatementsOf(choice->getBody());
  const auto returns = [](const Stmt* stmt) { return llvm::isa<clang::ReturnStmt>(stmt) && GivesName(stmt); };
  // Printing is all the handling that the result of a call may get.
  if (llvm::isa<clang::CallExpr>(Strip(choice->getCond())) && std::ranges::none_of(cases, returns)) return false;
  return std::ranges::count_if(cases, GivesName) >= 2 &&
         std::ranges::all_of(cases, [](const Stmt* stmt) { return GivesName(stmt) || IsFallback(stmt); });
}

bool OnlyNamesValues(const clang::FunctionDecl* function) {
  const Statements body = StatementsOf(function->getBody());
  const auto* choice = body.empty() ? nullptr : llvm::dyn_cast<clang::SwitchStmt>(body.front());
  return choice && OnlyNamesValues(choice) && std::all_of(body.begin() + 1, body.end(), IsFallback);
}

}  // namespace csnake::instrument

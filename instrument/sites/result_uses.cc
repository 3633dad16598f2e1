#include "instrument/sites/result_uses.h"

#include <clang/AST/ExprCXX.h>
#include <clang/Basic/Builtins.h>

#include <algorithm>
#include <optional>

#include "instrument/sites/guards.h"
#include "instrument/sites/status_types.h"
#include "instrument/sites/texts.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::FunctionDecl;
using clang::Stmt;

const clang::ValueDecl* VariableOf(const Expr* expr) {
  if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(expr)) return member->getMemberDecl();
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(expr);
  return use ? use->getDecl() : nullptr;
}

// Follows the results of calls through one function.
class Caller {
 public:
  Caller(clang::ASTContext& context, const FunctionDecl* function, ResultUses& uses)
      : context_(context), function_(function), uses_(uses) {}

  void Note(const Stmt* stmt) {
    NoteAssignment(stmt);
    if (const auto* branch = llvm::dyn_cast<clang::IfStmt>(stmt)) NoteBranch(branch);
    if (const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt))
      if (const clang::CallExpr* call = CallBehind(returned->getRetValue()))
        uses_[function_->getCanonicalDecl()].passes_on.insert(call->getDirectCallee()->getCanonicalDecl());
    if (const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt)) NoteArguments(call);
    const auto* member = llvm::dyn_cast<clang::MemberExpr>(stmt);
    if (!member || !member->isArrow() || shown_.contains(member)) return;
    const Expr* base = Strip(member->getBase());
    if (const auto* arrow = llvm::dyn_cast<clang::CXXOperatorCallExpr>(base)) base = arrow->getArg(0);
    if (const clang::CallExpr* call = CallBehind(base); call && dereferenced_.insert(call).second)
      ++UseOf(call).dereferenced;
  }

 private:
  ResultUse& UseOf(const clang::CallExpr* call) { return uses_[call->getDirectCallee()->getCanonicalDecl()]; }

  const clang::CallExpr* CallBehind(const Expr* value) const {
    value = Strip(value);
    if (!value) return nullptr;
    if (const auto* assign = llvm::dyn_cast<clang::BinaryOperator>(value))
      return assign->getOpcode() == clang::BO_Assign ? CallBehind(assign->getRHS()) : nullptr;
    if (const auto* asks = llvm::dyn_cast<clang::CXXMemberCallExpr>(value);
        asks && asks->getMethodDecl() && IsInStd(asks->getMethodDecl()) && asks->getType()->isBooleanType())
      return IsNamed(asks->getMethodDecl(), {"has_value"}) || llvm::isa<clang::CXXConversionDecl>(asks->getMethodDecl())
                 ? CallBehind(asks->getImplicitObjectArgument())
                 : nullptr;
    if (const auto* call = llvm::dyn_cast<clang::CallExpr>(value)) return call->getDirectCallee() ? call : nullptr;
    const auto held = held_.find(VariableOf(value));
    return held == held_.end() ? nullptr : held->second;
  }

  void NoteAssignment(const Stmt* stmt) {
    if (const auto* declared = llvm::dyn_cast_or_null<clang::DeclStmt>(stmt))
      for (const clang::Decl* decl : declared->decls())
        if (const auto* variable = llvm::dyn_cast<clang::VarDecl>(decl))
          held_[variable] = CallBehind(variable->getInit());
    const auto [target, value] = AssignmentOf(stmt);
    if (const clang::ValueDecl* variable = target ? VariableOf(target) : nullptr) held_[variable] = CallBehind(value);
  }

  // `log("%s", error->message)` shows a result and does not work with it.
  void NoteArguments(const clang::CallExpr* call) {
    if (HasText(call)) ForEachStmt(call, [this](const Stmt* part) { return shown_.insert(part), true; });
    for (const Expr* argument : call->arguments())
      if (const auto* inner = llvm::dyn_cast<clang::CallExpr>(Strip(argument));
          inner && inner->getDirectCallee() && call->getBuiltinCallee() != clang::Builtin::BI__builtin_expect)
        ++UseOf(inner).passed;
  }

  void NoteBranch(const clang::IfStmt* branch) {
    // An empty first branch is how `assert` is written, and an assertion may expect a failure.
    if (!branch->getCond() || llvm::isa<clang::NullStmt>(branch->getThen())) return;
    NoteAssignment(branch->getInit());
    NoteAssignment(branch->getConditionVariableDeclStmt());
    NoteTest(branch->getCond(), ResponseOf(branch->getThen()), ResponseOf(branch->getElse()));
  }

  void NoteTest(const Expr* condition, Response if_true, Response if_false) {
    condition = Strip(condition);
    const auto* negated = llvm::dyn_cast<clang::UnaryOperator>(condition);
    const auto* call = llvm::dyn_cast<clang::CallExpr>(condition);
    const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(condition);
    if (negated && negated->getOpcode() == clang::UO_LNot) return NoteTest(negated->getSubExpr(), if_false, if_true);
    if (call && call->getBuiltinCallee() == clang::Builtin::BI__builtin_expect)
      return NoteTest(call->getArg(0), if_true, if_false);
    if (binary && binary->isLogicalOp()) {
      Response& shared = binary->getOpcode() == clang::BO_LAnd ? if_true : if_false;
      shared = std::min(shared, Response::kActs);  // One operand alone does not lead there.
      NoteTest(binary->getLHS(), if_true, if_false);
      return NoteTest(binary->getRHS(), if_true, if_false);
    }
    if (binary && (binary->isRelationalOp() || binary->isEqualityOp())) {
      const auto turned = clang::BinaryOperator::reverseComparisonOp(binary->getOpcode());
      if (const auto bound = NumberOf(binary->getRHS()))
        Add(binary->getLHS(), {binary->getOpcode(), *bound, if_true, if_false});
      else if (const auto left = NumberOf(binary->getLHS()))
        Add(binary->getRHS(), {turned, *left, if_true, if_false});
      return;
    }
    Add(condition, {clang::BO_NE, 0, if_true, if_false});
  }

  void Add(const Expr* result, const ResultTest& test) {
    if (const clang::CallExpr* call = CallBehind(result)) UseOf(call).tests.push_back(test);
  }

  std::optional<int64_t> NumberOf(const Expr* value) const {
    return IsEmptyResult(context_, value) ? std::optional<int64_t>(0) : ConstantOf(context_, Strip(value));
  }

  Response ResponseOf(const Stmt* branch) const {
    if (!branch) return Response::kNothing;
    if (!NeverFallsThrough(branch)) return Response::kActs;
    const Stmt* last = branch;
    while (const auto* block = llvm::dyn_cast<clang::CompoundStmt>(last)) last = block->body_back();
    return Fails(last, HasMessage(branch)) ? Response::kFails : Response::kLeaves;
  }

  // `false` and null also end a search that has succeeded, so they count only beside a message.
  bool Fails(const Stmt* last, bool message) const {
    if (const auto* expr = llvm::dyn_cast<Expr>(last)) {
      const auto* ends = llvm::dyn_cast<clang::CallExpr>(Strip(expr));
      return !ends || ends->getNumArgs() != 1 || NumberOf(ends->getArg(0)) != 0;  // All but exit(0).
    }
    const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(last);
    if (!returned || !returned->getRetValue()) return false;
    const auto number = NumberOf(returned->getRetValue());
    if (!number) return false;
    return *number < 0 || (*number == 0 && message && !function_->getReturnType()->isSignedIntegerType());
  }

  clang::ASTContext& context_;
  const FunctionDecl* function_;
  ResultUses& uses_;
  std::map<const clang::ValueDecl*, const clang::CallExpr*> held_;
  std::set<const clang::CallExpr*> dereferenced_;
  std::set<const Stmt*> shown_;
};

}  // namespace

bool ResultTest::Holds(int64_t result) const {
  if (result == bound) return op == clang::BO_EQ || op == clang::BO_LE || op == clang::BO_GE;
  if (result < bound) return op == clang::BO_NE || op == clang::BO_LE || op == clang::BO_LT;
  return op == clang::BO_NE || op == clang::BO_GE || op == clang::BO_GT;
}

ResultUses FindResultUses(clang::ASTContext& context, const Scope& scope) {
  ResultUses uses;
  ForEachFunction(context, scope, [&](const FunctionDecl* function) {
    Caller caller(context, function, uses);
    ForEachStmt(function->getBody(), [&](const Stmt* stmt) { return caller.Note(stmt), true; });
  });
  return uses;
}

}  // namespace csnake::instrument

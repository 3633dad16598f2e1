#include "instrument/sites/margin_terms.h"

#include <clang/AST/DeclTemplate.h>
#include <clang/AST/ExprCXX.h>

#include <algorithm>
#include <utility>

#include "instrument/sites/scope.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::Stmt;
using model::Checks;

// `true`, `false`, 1 or 0.
std::optional<bool> TruthOf(const Expr* expr) {
  expr = Strip(expr);
  if (const auto* truth = llvm::dyn_cast_or_null<clang::CXXBoolLiteralExpr>(expr)) return truth->getValue();
  const auto* number = llvm::dyn_cast_or_null<clang::IntegerLiteral>(expr);
  if (number == nullptr || number->getValue().ugt(1)) return std::nullopt;
  return number->getValue().isOne();
}

// The answer that a branch ends with.
std::optional<bool> AnswerOf(const Stmt* branch) {
  if (const auto* block = llvm::dyn_cast_or_null<clang::CompoundStmt>(branch)) branch = block->body_back();
  const auto* returned = llvm::dyn_cast_or_null<clang::ReturnStmt>(branch);
  return returned != nullptr ? TruthOf(returned->getRetValue()) : std::nullopt;
}

// A duration or time_point of std::chrono whose ticks are plain numbers.
bool IsPlainChrono(clang::QualType type) {
  const auto* record = llvm::dyn_cast_or_null<clang::ClassTemplateSpecializationDecl>(type->getAsCXXRecordDecl());
  if (record == nullptr || !IsInStd(record) || !IsNamed(record, {"duration", "time_point"})) return false;
  const clang::TemplateArgumentList& arguments = record->getTemplateArgs();
  if (IsNamed(record, {"time_point"})) return IsPlainChrono(arguments[1].getAsType());
  return arguments[0].getAsType()->isRealType();
}

// A class of the program may convert in another way when it is assigned than when it is compared.
bool IsPlainNumber(const Expr* operand) {
  const clang::CXXRecordDecl* record = operand->IgnoreUnlessSpelledInSource()->getType()->getAsCXXRecordDecl();
  return record == nullptr || IsInStd(record);
}

}  // namespace

std::optional<std::string> NumberType(const clang::ASTContext& context, clang::QualType type) {
  const clang::CanQualType plain = context.getCanonicalType(type).getUnqualifiedType();
  for (const clang::CanQualType known :
       {context.BoolTy, context.IntTy, context.UnsignedIntTy, context.LongTy, context.UnsignedLongTy,
        context.LongLongTy, context.UnsignedLongLongTy, context.FloatTy, context.DoubleTy, context.LongDoubleTy})
    if (plain == known) return clang::QualType(plain).getAsString(clang::PrintingPolicy(context.getLangOpts()));
  return std::nullopt;
}

std::optional<std::string> OperandType(const clang::ASTContext& context, const Expr* comparison) {
  const auto sides = ComparisonIn(comparison);
  if (!sides || comparison->isTypeDependent()) return std::nullopt;
  const clang::QualType left = sides->left->getType(), right = sides->right->getType();
  if (llvm::isa<clang::BinaryOperator>(comparison)) {
    const bool plain = IsPlainNumber(sides->left) && IsPlainNumber(sides->right);
    return plain && context.hasSameUnqualifiedType(left, right) ? NumberType(context, left) : std::nullopt;
  }
  const auto* rewritten = llvm::dyn_cast<clang::CXXRewrittenBinaryOperator>(comparison);
  const auto* call = llvm::dyn_cast<clang::CallExpr>(
      rewritten != nullptr ? rewritten->getDecomposedForm().InnerBinOp->IgnoreImplicit() : comparison);
  const clang::FunctionDecl* callee = call != nullptr ? call->getDirectCallee() : nullptr;
  const auto is_time = [](const Expr* side) { return IsPlainChrono(side->IgnoreUnlessSpelledInSource()->getType()); };
  if (callee == nullptr || !IsInStd(callee) || !is_time(sides->left) || !is_time(sides->right)) return std::nullopt;
  return "";
}

std::vector<MarginTerm> MarginTerms::Of(const Expr* condition) {
  Walk(condition, false);
  return std::exchange(terms_, {});
}

std::vector<MarginTerm> MarginTerms::OfResult() {
  ForEachStmt(function_->getBody(), [this](const Stmt* stmt) {
    if (const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt)) Walk(returned->getRetValue(), false);
    const auto* branch = llvm::dyn_cast<clang::IfStmt>(stmt);
    if (branch == nullptr) return true;
    if (const auto answer = AnswerOf(branch->getThen()))
      Walk(branch->getCond(), !*answer);
    else if (const auto other = AnswerOf(branch->getElse()))
      Walk(branch->getCond(), *other);
    return true;
  });
  return std::exchange(terms_, {});
}

void MarginTerms::Walk(const Expr* expr, bool flipped) {
  expr = Strip(expr);
  if (expr == nullptr || expr->getType().isNull() || WalkOperator(expr, flipped)) return;
  const auto* call = llvm::dyn_cast<clang::CallExpr>(expr);
  if (const auto comparison = ComparisonIn(expr))
    WalkComparison(expr, *comparison, flipped);
  else if (const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(expr))
    WalkFlag(use, flipped);
  else if (call != nullptr && MayCompare(call))
    terms_.push_back({call, flipped});
}

// Whether it is an operator that passes on what its operands say.
bool MarginTerms::WalkOperator(const Expr* expr, bool flipped) {
  std::vector<MarginTerm> parts;
  if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(expr)) {
    if (unary->getOpcode() == clang::UO_LNot) parts = {{unary->getSubExpr(), !flipped}};
  } else if (const auto* choice = llvm::dyn_cast<clang::ConditionalOperator>(expr)) {
    parts = {{choice->getTrueExpr(), flipped}, {choice->getFalseExpr(), flipped}};
    if (const auto then = TruthOf(choice->getTrueExpr()))
      parts.push_back({choice->getCond(), *then ? flipped : !flipped});
    else if (const auto otherwise = TruthOf(choice->getFalseExpr()))
      parts.push_back({choice->getCond(), *otherwise ? !flipped : flipped});
  } else if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(expr)) {
    if (binary->isLogicalOp()) parts = {{binary->getLHS(), flipped}, {binary->getRHS(), flipped}};
    if (binary->getOpcode() == clang::BO_Assign || binary->isCommaOp()) parts = {{binary->getRHS(), flipped}};
  } else if (const auto* call = llvm::dyn_cast<clang::CallExpr>(expr)) {
    const clang::FunctionDecl* callee = call->getDirectCallee();
    if (callee != nullptr && IsNamed(callee, {"__builtin_expect"})) parts = {{call->getArg(0), flipped}};
  }
  for (const MarginTerm& part : parts) Walk(part.expr, part.flipped);
  return !parts.empty();
}

void MarginTerms::WalkComparison(const Expr* expr, const Comparison& comparison, bool flipped) {
  const Subject subject = subjects_.Of(expr);
  const Checks checks = subject.Checks();
  if (checks == Checks::kTime || checks == Checks::kLimit || checks == Checks::kSize || !subject.values.empty()) {
    if (!subject.orders && OperandType(function_->getASTContext(), expr)) terms_.push_back({expr, flipped});
    return;
  }
  // `IsLate(x) == 0`
  const auto truth = TruthOf(comparison.right);
  if (truth && clang::BinaryOperator::isEqualityOp(comparison.op))
    Walk(comparison.left, flipped != (*truth != (comparison.op == clang::BO_EQ)));
}

// `late = now > deadline; ... if (late)`
void MarginTerms::WalkFlag(const clang::DeclRefExpr* use, bool flipped) {
  const auto* flag = llvm::dyn_cast<clang::VarDecl>(use->getDecl());
  if (flag == nullptr || !flag->hasLocalStorage() || llvm::isa<clang::ParmVarDecl>(flag) ||
      !flag->getType()->isIntegerType() || llvm::is_contained(followed_, flag))
    return;
  followed_.push_back(flag);
  Walk(flag->getInit(), flipped);
  ForEachStmt(function_->getBody(), [&](const Stmt* stmt) {
    const auto* assign = llvm::dyn_cast<clang::BinaryOperator>(stmt);
    if (assign == nullptr || (assign->getOpcode() != clang::BO_Assign && assign->getOpcode() != clang::BO_OrAssign))
      return true;
    const auto* target = llvm::dyn_cast<clang::DeclRefExpr>(Strip(assign->getLHS()));
    if (target != nullptr && target->getDecl() == flag && assign->getEndLoc() < use->getBeginLoc())
      Walk(assign->getRHS(), flipped);
    return true;
  });
}

// Whether it asks a predicate of the program, unless this unit shows that the predicate compares no clock or limit.
bool MarginTerms::MayCompare(const clang::CallExpr* call) const {
  if (call->isTypeDependent() || !call->isPRValue() || !NumberType(function_->getASTContext(), call->getType()) ||
      !llvm::is_contained(grounds_.Of(function_, call).predicates, call))
    return false;
  const clang::FunctionDecl* callee = call->getDirectCallee();
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(callee);
  const clang::FunctionDecl* definition = nullptr;
  if ((method != nullptr && method->isVirtual()) || !AsWritten(callee)->hasBody(definition)) return true;
  const Grounds& result = grounds_.OfResult(definition);
  return result.compares == Checks::kTime || result.compares == Checks::kLimit || !result.values.empty() ||
         !result.predicates.empty();
}

}  // namespace csnake::instrument

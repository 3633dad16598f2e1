#include "instrument/sites/subjects.h"

#include <clang/AST/DeclTemplate.h>
#include <clang/AST/ExprCXX.h>

#include <algorithm>
#include <array>
#include <optional>

#include "instrument/sites/conditions.h"
#include "instrument/sites/waits.h"

namespace csnake::instrument {
namespace {

using clang::BinaryOperatorKind;
using clang::Expr;
using Kind = Subject::Kind;

bool IsClockCall(const clang::FunctionDecl* callee, int depth);

bool CallsClock(const clang::Stmt* root, int depth) {
  return !ForEachStmt(root, [&](const clang::Stmt* stmt) {
    const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt);
    return !call || !call->getDirectCallee() || !IsClockCall(call->getDirectCallee(), depth);
  });
}

bool IsClockCall(const clang::FunctionDecl* callee, int depth) {
  if (IsClock(callee)) return true;
  const clang::FunctionDecl* definition = nullptr;
  if (!callee->getDeclName().isIdentifier() || IsInStd(callee) || depth == 0 || !callee->hasBody(definition) ||
      callee->getReturnType()->isVoidType())
    return false;
  return CallsClock(definition->getBody(), depth - 1);
}

bool IsDuration(clang::QualType type) {
  const clang::CXXRecordDecl* record = type.getNonReferenceType()->getAsCXXRecordDecl();
  return record && IsInStd(record) && IsNamed(record, {"duration"});
}

bool IsAtomic(clang::QualType type) {
  if (type.getNonReferenceType()->isAtomicType()) return true;
  const clang::CXXRecordDecl* record = type.getNonReferenceType()->getAsCXXRecordDecl();
  return record && IsInStd(record) && IsNamed(record, {"atomic", "__atomic_base", "atomic_flag"});
}

// What an atomic is read through: `a`, `a.load()`, `a.test()`.
const Expr* ReadThrough(const Expr* expr) {
  expr = Strip(expr);
  const auto* call = llvm::dyn_cast<clang::CXXMemberCallExpr>(expr);
  if (call && call->getMethodDecl() && IsAtomic(call->getImplicitObjectArgument()->getType()))
    return Strip(call->getImplicitObjectArgument());
  return expr;
}

bool IsRelational(BinaryOperatorKind op) { return op >= clang::BO_LT && op <= clang::BO_GE; }

std::optional<BinaryOperatorKind> OperatorOf(clang::OverloadedOperatorKind kind) {
  switch (kind) {
    case clang::OO_EqualEqual:
      return clang::BO_EQ;
    case clang::OO_ExclaimEqual:
      return clang::BO_NE;
    case clang::OO_Less:
      return clang::BO_LT;
    case clang::OO_LessEqual:
      return clang::BO_LE;
    case clang::OO_Greater:
      return clang::BO_GT;
    case clang::OO_GreaterEqual:
      return clang::BO_GE;
    default:
      return std::nullopt;
  }
}

bool IsParameter(const Expr* expr) {
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(Strip(expr));
  return use && llvm::isa<clang::ParmVarDecl>(use->getDecl());
}

bool IsLocal(const Expr* expr) {
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(Strip(expr));
  const auto* variable = use ? llvm::dyn_cast<clang::VarDecl>(use->getDecl()) : nullptr;
  return variable && variable->hasLocalStorage() && !llvm::isa<clang::ParmVarDecl>(variable);
}

// A difference, sum or increment counts by its parts.
const Expr* CountedPart(const Expr* expr) {
  expr = Strip(expr);
  if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(expr); unary && unary->isIncrementDecrementOp())
    return Strip(unary->getSubExpr());
  if (const auto* call = llvm::dyn_cast<clang::CXXOperatorCallExpr>(expr);
      call && (call->getOperator() == clang::OO_PlusPlus || call->getOperator() == clang::OO_MinusMinus))
    return Strip(call->getArg(0));
  const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(expr);
  return binary && binary->isAdditiveOp() ? CountedPart(binary->getLHS()) : expr;
}

Subject Later(Subject a, Subject b) {
  const bool first = a.kind == Kind::kNone && b.kind == Kind::kNone ? !a.unfit.empty() : a.kind >= b.kind;
  Subject later = first ? a : b;
  later.checks = MoreTelling(a.Checks(), b.Checks());
  later.orders = a.orders || b.orders;
  later.numbers = a.numbers || b.numbers;
  later.values.merge(first ? b.values : a.values);
  return later;
}

// `now - last`, also by way of a variable.
bool IsDifference(const Expr* expr) {
  const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(Behind(expr));
  return binary && binary->getOpcode() == clang::BO_Sub;
}

}  // namespace

const Expr* Behind(const Expr* expr) {
  expr = Strip(expr);
  for (int depth = 0; depth < 3; ++depth) {
    const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(expr);
    const auto* variable = use ? llvm::dyn_cast<clang::VarDecl>(use->getDecl()) : nullptr;
    if (!variable || !variable->hasLocalStorage() || llvm::isa<clang::ParmVarDecl>(variable) || !variable->getInit())
      return expr;
    const Expr* initializer = Strip(variable->getInit());
    if (initializer->getType().isNull()) return expr;  // In a template: `T x(y)`.
    expr = initializer;
  }
  return expr;
}

Kind MoreTelling(Kind a, Kind b) {
  const auto rank = [](Kind kind) {
    return kind == Kind::kLimit ? Kind::kSize : kind == Kind::kSize ? Kind::kLimit : kind;
  };
  return rank(a) >= rank(b) ? a : b;
}

std::optional<Comparison> ComparisonIn(const Expr* expr) {
  if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(expr);
      binary && binary->isComparisonOp() && binary->getOpcode() != clang::BO_Cmp)
    return Comparison{binary->getOpcode(), binary->getLHS(), binary->getRHS()};
  if (const auto* call = llvm::dyn_cast<clang::CXXOperatorCallExpr>(expr))
    if (const auto op = OperatorOf(call->getOperator()); op && call->getNumArgs() == 2)
      return Comparison{*op, call->getArg(0), call->getArg(1)};
  const auto* rewritten = llvm::dyn_cast<clang::CXXRewrittenBinaryOperator>(expr);
  if (!rewritten) return std::nullopt;
  const auto form = rewritten->getDecomposedForm();
  return Comparison{form.Opcode, form.LHS, form.RHS};
}

std::string_view ToText(Kind kind) {
  switch (kind) {
    case Kind::kNone:
      return "nothing";
    case Kind::kState:
      return "a state";
    case Kind::kCount:
      return "a count";
    case Kind::kLimit:
      return "a limit";
    case Kind::kSize:
      return "a size";
    case Kind::kTime:
      return "time";
    case Kind::kWait:
      return "how a timed wait ended";
    case Kind::kResult:
      return "a result";
  }
  return "";
}

bool IsTimedWaitCall(const Expr* expr) {
  const auto* call = llvm::dyn_cast<clang::CallExpr>(Behind(expr));
  const clang::FunctionDecl* callee = call ? call->getDirectCallee() : nullptr;
  return callee && IsTimedWait(callee);
}

Subjects::Subjects(clang::ASTContext& context, const Scope& scope)
    : context_(context), scope_(scope), flow_(context, scope) {
  ForEachFunction(context, scope, [&](const clang::FunctionDecl* function) {
    written_.merge(FindMutatedFields(context, scope, function));
    NoteWrites(function);
  });
}

Subject Subjects::Of(const Expr* condition) const {
  condition = Strip(condition);
  if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(condition);
      unary && unary->getOpcode() == clang::UO_LNot)
    return Of(unary->getSubExpr());
  if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(condition); binary && binary->isLogicalOp())
    return Later(Of(binary->getLHS()), Of(binary->getRHS()));
  if (const auto comparison = ComparisonIn(condition))
    return OfComparison(comparison->op, comparison->left, comparison->right);
  if (IsTimedWaitCall(condition)) return {Kind::kWait, false, ""};
  const Expr* behind = Behind(condition);
  if (behind != condition && behind->getType()->isBooleanType() && !llvm::isa<clang::CXXBoolLiteralExpr>(behind))
    return Of(behind);
  return OfFlag(condition);
}

Subject Subjects::OfFlag(const Expr* flag) const {
  const Expr* read = ReadThrough(flag);
  if (!IsAtomic(read->getType()) && !read->getType()->isBooleanType()) return {};
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(read);
  const auto* variable = use ? llvm::dyn_cast<clang::VarDecl>(use->getDecl()) : nullptr;
  if (!llvm::isa<clang::MemberExpr>(read) && !IsAtomic(read->getType()) && !(variable && !variable->hasLocalStorage()))
    return {};
  if (!IsChanging(read))
    return {Kind::kNone, false, "a flag that nothing in this unit sets after construction: configuration"};
  return {Kind::kState, false, ""};
}

Subject Subjects::OfComparison(BinaryOperatorKind op, const Expr* left, const Expr* right) const {
  const Expr* l = Strip(left);
  const Expr* r = Strip(right);
  if (l->isTypeDependent() || r->isTypeDependent()) return {};
  Subject subject = OfSides(op, l, r);
  if (subject.kind < Kind::kTime && IsRelational(op)) subject.values = MaybeTimes(l, r);
  subject.checks = ChecksOf(subject, {op, l, r});
  const auto* left_field = llvm::dyn_cast<clang::MemberExpr>(l);
  const auto* right_field = llvm::dyn_cast<clang::MemberExpr>(r);
  subject.orders = left_field && right_field && left_field->getMemberDecl() == right_field->getMemberDecl();
  return subject;
}

Kind Subjects::ChecksOf(const Subject& subject, const Comparison& comparison) const {
  const auto& [op, l, r] = comparison;
  if (subject.kind == Kind::kWait) return Kind::kWait;
  if (subject.kind == Kind::kTime) {
    const Expr* measure = IsNothing(l) ? r : l;
    // `deadline > 0` asks whether one is set. An `int` is the status of a function that reads a clock on its way.
    const bool is_left =
        IsDifference(measure) || (llvm::isa<clang::CallExpr>(Behind(measure)) &&
                                  !context_.hasSameUnqualifiedType(measure->getType(), context_.IntTy));
    return IsRelational(op) && (is_left || !(IsNothing(l) || IsNothing(r))) ? Kind::kTime : Kind::kState;
  }
  // What a caller passes is a position or an argument that is checked, not an amount that grows.
  if (!IsParameter(CountedPart(l)) && IsLimit(comparison)) return Kind::kLimit;
  return subject.kind == Kind::kLimit ? Kind::kCount : subject.kind;
}

bool Subjects::AsksForFailure(const Comparison& comparison) const {
  const auto bound = NumberOf(Strip(comparison.right));
  if (!bound) return false;
  if (clang::BinaryOperator::isEqualityOp(comparison.op)) return bound->isNegative();
  return bound->isZero() && (comparison.op == clang::BO_LT || comparison.op == clang::BO_GE);
}

// What the numbers may be made of, when they could be times. A number of the caller's is none when it is compared with
// a constant: what prints or stores any number gets times as well.
std::set<std::string> Subjects::MaybeTimes(const Expr* l, const Expr* r) const {
  const bool constant = IsConstant(l) || IsConstant(r);
  if ((IsConstant(l) && IsConstant(r)) || !MayHoldTime(l->getType()) || !MayHoldTime(r->getType())) return {};
  const Expr* measure = IsConstant(l) ? r : l;
  if (constant && !IsDifference(measure) && (IsNothing(measure == l ? r : l) || IsParameter(measure))) return {};
  std::set<std::string> values = flow_.From(l);
  values.merge(flow_.From(r));
  return values;
}

Subject Subjects::OfSides(BinaryOperatorKind op, const Expr* l, const Expr* r) const {
  if (IsTimedWaitCall(l) || IsTimedWaitCall(r)) {
    const bool of_failure = l->getType()->isIntegerType() && (op == clang::BO_LT || op == clang::BO_GE);
    if (!of_failure) return {Kind::kWait, false, ""};
    return {Kind::kNone, false, "asks whether the wait failed, not whether its time is over"};
  }
  if (IsConstant(l) && IsConstant(r)) {
    const bool of_interest = IsDuration(l->getType()) || l->getType()->isIntegralOrEnumerationType();
    return {Kind::kNone, false, of_interest ? "depends only on constants or configuration" : ""};
  }
  if (IsTime(l) || IsTime(r)) return {Kind::kTime, false, ""};
  if (IsDuration(l->getType())) {
    if (IsConstant(l) || IsConstant(r))
      return {Kind::kNone, false, "compares lengths of time, none of which a clock made"};
    return {Kind::kTime, false, ""};
  }
  const clang::QualType type = l->getType().getNonReferenceType();
  if (type->isEnumeralType()) {
    const Expr* read = IsConstant(r) ? ReadThrough(l) : ReadThrough(r);
    const auto* call = llvm::dyn_cast<clang::CallExpr>(read);
    if (IsChanging(read)) return {Kind::kState, false, ""};
    const bool named = llvm::isa<clang::MemberExpr>(read) || call;
    return {Kind::kNone, false,
            named
                ? "an enumerator that nothing in this unit sets after construction: kind of a message or configuration"
                : ""};
  }
  if (!(type->isIntegerType() && !type->isBooleanType() && !type->isAnyCharacterType()) && !IsAtomic(type) &&
      !type->isFloatingType())
    return {};
  if (IsSize(r) && (IsLocal(l) || IsParameter(l))) return {Kind::kNone, false, "compares a position with a length"};
  const bool measure_right = IsConstant(l) || (!IsSize(l) && IsSize(r)) || (!IsCount(l) && IsCount(r));
  const auto turned = op == clang::BO_EQ || op == clang::BO_NE ? op : clang::BinaryOperator::reverseComparisonOp(op);
  return measure_right ? OfNumbers(turned, r, l) : OfNumbers(op, l, r);
}

Subject Subjects::OfNumbers(BinaryOperatorKind op, const Expr* measure, const Expr* bound) const {
  const bool size = IsSize(measure);
  if (!size && !IsCount(measure)) return OfOthers(op, measure, bound);
  if (IsNothing(bound)) return {Kind::kNone, false, "only tells something from nothing"};
  if (size && IsLocal(bound) && !IsConstant(Behind(bound)))
    return {Kind::kNone, false, "compares a position with a length"};
  if (size && IsSize(bound) && !IsRelational(op)) return {Kind::kNone, false, "compares two lengths"};
  const bool local = !size && !IsChanging(ReadThrough(CountedPart(measure)));
  if (!IsRelational(op) && (NumberOf(bound) || local) && !size)
    return {Kind::kNone, false, "compares a number with one value, not with a limit"};
  return {size ? Kind::kSize : Kind::kCount, local, ""};
}

// Neither a size nor a count, as far as this unit shows: `used >= hard_limit`.
Subject Subjects::OfOthers(BinaryOperatorKind op, const Expr* measure, const Expr* bound) const {
  if (IsParameter(measure) && (IsConstant(bound) || IsParameter(bound)))
    return {Kind::kNone, false, "checks an argument"};
  const bool two = IsRelational(op) && !IsConstant(measure) && !IsConstant(bound) && (IsKept(measure) || IsKept(bound));
  if (!two || IsPosition(measure) || IsPosition(bound)) return {Kind::kNone, false, "", true};
  return {Kind::kLimit, false, ""};
}

bool Subjects::IsTime(const Expr* expr, int depth) const {
  expr = Strip(expr);
  if (IsTimeType(expr->getType())) return true;
  const bool number = expr->getType()->isArithmeticType();
  if (!number && !IsDuration(expr->getType())) return false;
  if (CallsClock(expr, 2)) return true;
  if (depth > 3) return false;
  return !ForEachStmt(expr, [&](const clang::Stmt* part) {
    const auto* inner = llvm::dyn_cast<Expr>(part);
    if (!inner || inner->getType().isNull() || inner->isTypeDependent()) return true;
    if (inner != expr && IsTimeType(inner->getType())) return false;
    const Expr* behind = Behind(inner);
    return behind == Strip(inner) || !IsTime(behind, depth + 1);
  });
}

bool Subjects::IsSize(const Expr* expr) const {
  const auto* call = llvm::dyn_cast<clang::CXXMemberCallExpr>(Behind(expr));
  const clang::CXXMethodDecl* method = call ? call->getMethodDecl() : nullptr;
  if (!method || !method->isConst() || call->getNumArgs() != 0 || !method->getReturnType()->isIntegerType())
    return false;
  if (IsInStd(method))
    return IsNamed(method, {"size", "length"}) &&
           !IsNamed(method->getParent(), {"basic_string", "basic_string_view", "span", "array"});
  return scope_.Contains(method) && !method->getReturnType()->isBooleanType();
}

bool Subjects::IsCount(const Expr* expr) const {
  const Expr* part = ReadThrough(CountedPart(expr));
  if (IsChanging(part)) return true;
  if (!IsLocal(part) || !part->getType()->isIntegerType()) return false;
  // A local that counts: it is stepped somewhere, not only set.
  return llvm::isa<clang::IntegerLiteral>(Behind(part)) && Behind(part)->getType()->isIntegerType();
}

bool Subjects::IsChanging(const Expr* expr) const {
  expr = Strip(expr);
  if (IsAtomic(expr->getType())) return true;
  if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(expr)) {
    const auto* field = llvm::dyn_cast<clang::FieldDecl>(member->getMemberDecl());
    return field && !field->getType().isConstQualified() && written_.contains(FieldName(field));
  }
  if (const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(expr)) {
    const auto* variable = llvm::dyn_cast<clang::VarDecl>(use->getDecl());
    return variable && !variable->hasLocalStorage() && !variable->getType().isConstQualified();
  }
  const auto* call = llvm::dyn_cast<clang::CXXMemberCallExpr>(expr);
  const clang::FunctionDecl* definition = nullptr;
  if (!call || !call->getMethodDecl() || call->getNumArgs() != 0 || !call->getMethodDecl()->hasBody(definition))
    return false;
  // An accessor: `return state_;`.
  const auto* body = llvm::dyn_cast_or_null<clang::CompoundStmt>(definition->getBody());
  const auto* only = body && body->size() == 1 ? llvm::dyn_cast<clang::ReturnStmt>(body->body_front()) : nullptr;
  return only && only->getRetValue() && !llvm::isa<clang::CXXMemberCallExpr>(Strip(only->getRetValue())) &&
         IsChanging(ReadThrough(only->getRetValue()));
}

bool Subjects::IsKept(const Expr* expr) const {
  return !ForEachStmt(Behind(expr), [this](const clang::Stmt* part) {
    if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(part))
      return !llvm::isa<clang::FieldDecl>(member->getMemberDecl());
    if (const auto* call = llvm::dyn_cast<clang::CallExpr>(part)) return !scope_.Contains(call->getDirectCallee());
    const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(part);
    const auto* variable = use ? llvm::dyn_cast<clang::VarDecl>(use->getDecl()) : nullptr;
    return !variable || variable->hasLocalStorage();
  });
}

bool Subjects::IsPosition(const Expr* expr) const {
  const auto add = [](const Expr* index, std::set<const clang::Decl*>& positions) {
    ForEachStmt(index, [&](const clang::Stmt* part) {
      if (const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(part)) positions.insert(use->getDecl());
      return true;
    });
  };
  const auto is = [&](const clang::VarDecl* variable) {
    const clang::DeclContext* function = variable->getDeclContext();
    const auto [known, is_new] = positions_.try_emplace(function);
    if (is_new && llvm::isa<clang::FunctionDecl>(function))
      ForEachStmt(llvm::cast<clang::FunctionDecl>(function)->getBody(), [&](const clang::Stmt* stmt) {
        const auto* element = llvm::dyn_cast<clang::ArraySubscriptExpr>(stmt);
        const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(stmt);
        if (element && !element->isTypeDependent()) add(element->getIdx(), known->second);
        if (binary && binary->isAdditiveOp() && binary->getType()->isPointerType())
          add(binary->getRHS(), known->second);
        return true;
      });
    return known->second.contains(variable);
  };
  return !ForEachStmt(Strip(expr), [&](const clang::Stmt* part) {
    const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(part);
    const auto* variable = use ? llvm::dyn_cast<clang::VarDecl>(use->getDecl()) : nullptr;
    return !variable || !variable->hasLocalStorage() || !is(variable);
  });
}

std::optional<llvm::APSInt> Subjects::NumberOf(const Expr* expr) const {
  Expr::EvalResult value;
  if (expr->isValueDependent() || !expr->getType()->isIntegralOrEnumerationType() ||
      !expr->EvaluateAsInt(value, context_))
    return std::nullopt;
  return value.Val.getInt();
}

bool Subjects::IsNumber(const Expr* expr) const { return NumberOf(expr).has_value(); }

bool Subjects::IsNegativeNumber(const Expr* expr) const {
  const auto number = NumberOf(expr);
  return number && number->isNegative();
}

bool Subjects::IsNothing(const Expr* expr) const {
  const auto number = NumberOf(expr);
  return number && number->getSExtValue() <= 1 && number->getSExtValue() >= -1;
}

bool Subjects::IsConstant(const Expr* expr) const {
  expr = Strip(expr);
  return Conditions::IsConfiguration(expr) || NumberOf(expr);
}

}  // namespace csnake::instrument

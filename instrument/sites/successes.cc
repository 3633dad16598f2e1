#include "instrument/sites/successes.h"

#include <clang/AST/DeclTemplate.h>
#include <clang/AST/ExprCXX.h>

#include <algorithm>

#include "instrument/sites/error_values.h"
#include "instrument/sites/status_types.h"
#include "instrument/sites/texts.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::FunctionDecl;
using clang::QualType;
using clang::Stmt;

constexpr int kDepthMax = 3;  // Of functions that return what another one returns.

// What a pointer, owning pointer or optional holds; null for other types.
QualType HeldBy(QualType type) {
  if (type->isPointerType()) return type->getPointeeType();
  const auto* holder = llvm::dyn_cast_or_null<clang::ClassTemplateSpecializationDecl>(type->getAsCXXRecordDecl());
  if (!holder || !IsHolder(holder) || type->isDependentType()) return {};
  return holder->getTemplateArgs()[0].getAsType();
}

// Null for `char*`, `void*` and std::string, which mean something else in each function.
const clang::Decl* ClassOf(const FunctionDecl* function) {
  const QualType held = HeldBy(function->getReturnType());
  const clang::RecordDecl* record = held.isNull() ? nullptr : held->getAsRecordDecl();
  return record && !IsInStd(record) ? record->getCanonicalDecl() : nullptr;
}

bool IsInEveryUnit(const FunctionDecl* function) {
  return function->isExternallyVisible() && (function->isInlined() || function->isTemplated());
}

// The values that a function returns; for a local variable, all that it is given. The last return comes last.
std::vector<const Expr*> ValuesOf(const FunctionDecl* function) {
  std::vector<const Expr*> values;
  std::map<const clang::Decl*, std::vector<const Expr*>> given;
  ForEachStmt(function->getBody(), [&](const Stmt* stmt) {
    if (const auto* declared = llvm::dyn_cast<clang::DeclStmt>(stmt))
      for (const clang::Decl* decl : declared->decls())
        if (const auto* variable = llvm::dyn_cast<clang::VarDecl>(decl); variable && variable->getInit())
          given[variable].push_back(variable->getInit());
    if (const auto [target, value] = AssignmentOf(stmt); LocalOf(target)) given[LocalOf(target)].push_back(value);
    const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt);
    if (!returned || !returned->getRetValue()) return true;
    for (const Expr* arm : ArmsOf(returned->getRetValue())) {
      const auto known = given.find(LocalOf(arm));
      if (known == given.end()) values.push_back(arm);
      for (const Expr* value : known == given.end() ? std::vector<const Expr*>() : known->second)
        std::ranges::copy(ArmsOf(value), std::back_inserter(values));
    }
    return true;
  });
  return values;
}

// Whether the body ends in the return of an empty result, or of a variable that may hold one.
bool EndsEmpty(const clang::ASTContext& context, const FunctionDecl* function) {
  const auto* body = llvm::dyn_cast_or_null<clang::CompoundStmt>(function->getBody());
  const Stmt* last = body && !body->body_empty() ? body->body_back() : nullptr;
  while (const auto* label = llvm::dyn_cast_or_null<clang::LabelStmt>(last)) last = label->getSubStmt();
  const auto* returned = llvm::dyn_cast_or_null<clang::ReturnStmt>(last);
  if (!returned || !returned->getRetValue()) return false;
  return std::ranges::any_of(ArmsOf(returned->getRetValue()),
                             [&](const Expr* arm) { return IsEmptyResult(context, arm) || LocalOf(arm); });
}

}  // namespace

Successes::Successes(clang::ASTContext& context, const Scope& scope)
    : context_(context), uses_(FindResultUses(context, scope)) {
  for (const auto& [function, use] : uses_)
    if (const clang::Decl* held = ClassOf(function); held && !TakesFormat(function)) Count(use, votes_[held]);
  ForEachFunction(context, scope, [this](const FunctionDecl* function) {
    if (ClassOf(function) && DescribesFailures(function)) described_.insert(ClassOf(function));
  });
  for (const clang::Decl* decl : context.getTranslationUnitDecl()->decls())
    if (const auto* function = llvm::dyn_cast<FunctionDecl>(decl); function && TakesFormat(function))
      formatted_.insert(ClassOf(function));
}

const ResultUse& Successes::UseOf(const FunctionDecl* function) const {
  static const ResultUse kNone;
  const auto use = uses_.find(function->getCanonicalDecl());
  return use == uses_.end() || IsInEveryUnit(function) ? kNone : use->second;
}

void Successes::Count(const ResultUse& use, Votes& votes) {
  votes.want += use.dereferenced;
  for (const ResultTest& test : use.tests) {
    const Response empty = test.To(0);
    const Response full = test.To(1);
    if (empty >= Response::kLeaves && empty >= full)
      ++votes.want;
    else if (full >= Response::kLeaves)
      ++(full == Response::kFails ? votes.fail : votes.leave);
  }
}

// The function returns messages, results of calls and at its end nothing; it never returns an object that it found.
bool Successes::DescribesFailures(const FunctionDecl* function) const {
  if (!function->hasBody(function) || !EndsEmpty(context_, function) || OnlyNamesValues(function)) return false;
  const std::vector<const Expr*> values = ValuesOf(function);
  const auto empty = [this](const Expr* value) { return IsEmptyResult(context_, value); };
  const auto message = [this](const Expr* value) { return HasMessage(value) && MakesError(value); };
  const auto found = [&](const Expr* value) {
    return !empty(value) && !MakesError(value) && !llvm::isa<clang::CallExpr>(value);
  };
  return std::ranges::any_of(values, empty) && std::ranges::any_of(values, message) &&
         std::ranges::none_of(values, found);
}

bool Successes::ReturnsError(const FunctionDecl* function, int depth) const {
  if (HeldBy(function->getReturnType()).isNull() || depth > kDepthMax) return false;
  if (IsInEveryUnit(function)) return DescribesFailures(function);
  const clang::Decl* held = ClassOf(function);
  const ResultUse& use = UseOf(function);
  Votes own;
  Count(use, own);
  if (held && (described_.contains(held) || formatted_.contains(held))) {
    const Votes all = votes_.contains(held) ? votes_.at(held) : Votes();
    return all.fail + all.leave + (described_.contains(held) ? 1 : 0) > all.want;
  }
  const auto same = [&](const FunctionDecl* other) {
    return other != function->getCanonicalDecl() && ReturnsError(other, depth + 1);
  };
  if (DescribesFailures(function) || std::ranges::any_of(use.passes_on, same))
    return own.fail + own.leave >= own.want + use.passed;
  // Callers in other units may want what these callers reject.
  return !function->isExternallyVisible() && own.fail > 0 && own.want + use.passed == 0;
}

bool Successes::IsSuccess(const FunctionDecl* function, int64_t result) const {
  bool confirmed = false;
  for (const ResultTest& test : UseOf(function).tests) {
    const Response response = test.To(result);
    const Response other = test.Holds(result) ? test.if_false : test.if_true;
    const bool amount = result > 0 && test.Holds(result) == test.Holds(INT64_MAX) && response < Response::kLeaves;
    if (response > other && !amount) return false;
    // A caller that picks out one error code says nothing about the other codes.
    const auto fails = [&](int64_t number) { return test.To(number) == Response::kFails; };
    confirmed |= response < Response::kFails && (result > 0 ? fails(0) || fails(-1) : fails(1) && fails(2));
  }
  return confirmed;
}

bool Successes::MakesError(const Expr* value, int depth) const {
  value = Strip(value);
  if (value->isTypeDependent() || IsEmptyResult(context_, value)) return false;
  if (llvm::isa<clang::StringLiteral, clang::CXXNewExpr>(value)) return true;
  if (const auto* address = llvm::dyn_cast<clang::UnaryOperator>(value))
    return address->getOpcode() == clang::UO_AddrOf && llvm::isa<clang::DeclRefExpr>(Strip(address->getSubExpr()));
  if (llvm::isa<clang::CXXConstructExpr, clang::InitListExpr>(value)) return HasText(value);
  const auto* call = llvm::dyn_cast<clang::CallExpr>(value);
  const FunctionDecl* callee = call ? call->getDirectCallee() : nullptr;
  if (!callee) return false;
  if (IsInStd(callee)) return HasText(call) || IsNamed(callee, {"make_unique", "make_shared"});
  const auto wraps = [&](const Expr* argument) {
    return ClassOf(callee) && context_.hasSameType(Strip(argument)->getType(), callee->getReturnType());
  };
  if (std::ranges::any_of(call->arguments(), wraps)) return false;
  if (TakesFormat(callee) || (depth > 0 && callee->getReturnType()->isVoidPointerType())) return true;
  if (const FunctionDecl* definition = nullptr; callee->hasBody(definition)) return NeverEmpty(definition, depth + 1);
  // A function that gets something to work on may succeed, whatever text it gets as well.
  return HasMessage(call) && std::ranges::all_of(call->arguments(), [](const Expr* argument) {
           return HasText(argument) || Strip(argument)->getType()->isIntegralOrEnumerationType();
         });
}

bool Successes::NeverEmpty(const FunctionDecl* definition, int depth) const {
  if (depth > kDepthMax) return false;
  const std::vector<const Expr*> values = ValuesOf(definition);
  return !values.empty() && std::ranges::all_of(values, [&](const Expr* value) { return MakesError(value, depth); });
}

}  // namespace csnake::instrument

#include "instrument/sites/given_errors.h"

#include "instrument/sites/scope.h"
#include "instrument/sites/status_types.h"
#include "instrument/sites/subjects.h"

namespace csnake::instrument {
namespace {

using clang::ParmVarDecl;
using clang::Stmt;
using Form = GivenError::Form;

// Whether `has` holds for a part of the condition of any `if` in the function.
bool AnyCondition(const clang::FunctionDecl* function, const std::function<bool(const clang::Expr*)>& has) {
  return !ForEachStmt(function->getBody(), [&](const Stmt* stmt) {
    const auto* branch = llvm::dyn_cast<clang::IfStmt>(stmt);
    return !branch || ForEachStmt(branch->getCond(), [&](const Stmt* part) {
      const auto* expr = llvm::dyn_cast<clang::Expr>(part);
      return !expr || !has(expr);
    });
  });
}

bool IsTested(const clang::FunctionDecl* function, const ParmVarDecl* parameter) {
  return AnyCondition(function, [&](const clang::Expr* part) { return LocalOf(part) == parameter; });
}

bool IsSignTested(const clang::FunctionDecl* function, const ParmVarDecl* parameter) {
  return AnyCondition(function, [&](const clang::Expr* part) {
    const auto sides = ComparisonIn(part);
    return sides && clang::BinaryOperator::isRelationalOp(sides->op) && LocalOf(sides->left) == parameter &&
           ConstantOf(function->getASTContext(), sides->right) == 0;
  });
}

// `on_read(uv_stream_t* stream, ssize_t got, ...)`: a library passes its own handle, and then the result.
bool FollowsLibraryHandle(const clang::FunctionDecl* function, const ParmVarDecl* parameter) {
  const clang::QualType first = function->getParamDecl(0)->getType();
  const clang::RecordDecl* handle = first->isPointerType() ? first->getPointeeType()->getAsRecordDecl() : nullptr;
  return parameter->getFunctionScopeIndex() == 1 && handle &&
         function->getASTContext().getSourceManager().isInSystemHeader(handle->getLocation());
}

}  // namespace

const ParmVarDecl* ErrorCodeOf(const clang::FunctionDecl* function) {
  for (const ParmVarDecl* parameter : function->parameters()) {
    const clang::QualType type = parameter->getType().getNonReferenceType();
    // The function reports its own error through a reference that is not const.
    if (parameter->getType()->isLValueReferenceType() && !type.isConstQualified()) continue;
    const clang::CXXRecordDecl* record = type->getAsCXXRecordDecl();
    if (record && IsNamed(record, {"error_code"}) && record->hasDefinition() &&
        llvm::any_of(record->methods(), [](const auto* method) { return IsNamed(method, {"category"}); }))
      return parameter;
    if (type->isTemplateTypeParmType() && parameter->getFunctionScopeIndex() == 0 &&
        IsNamed(parameter, {"ec", "error_code"}))
      return parameter;
  }
  return nullptr;
}

std::optional<GivenError> GivenErrorOf(const clang::FunctionDecl* function, bool is_handler) {
  if (const ParmVarDecl* code = ErrorCodeOf(function); code && IsTested(function, code))
    return GivenError{code, Form::kErrorCode};
  if (!is_handler) return std::nullopt;
  for (const ParmVarDecl* parameter : function->parameters()) {
    const clang::QualType type = parameter->getType();
    if (!type->isSignedIntegerType() || type->isEnumeralType() || type.isConstQualified()) continue;
    const bool is_named = IsNamed(parameter, {"status", "err", "error", "errcode", "error_code", "rc", "rv", "nread"});
    if ((is_named || FollowsLibraryHandle(function, parameter)) && IsSignTested(function, parameter))
      return GivenError{parameter, Form::kNegative};
    if (is_named && IsTested(function, parameter)) return GivenError{parameter, Form::kNonzero};
  }
  return std::nullopt;
}

}  // namespace csnake::instrument

#include "instrument/sites/value_flow.h"

#include <clang/AST/Attr.h>
#include <clang/AST/DeclTemplate.h>

#include <vector>

#include "model/ids.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::FunctionDecl;
using clang::QualType;

std::string Hidden(const clang::Decl* decl) {
  return "#" + model::ToHex(reinterpret_cast<uintptr_t>(decl->getCanonicalDecl()));
}

bool IsSeenOutside(const FunctionDecl* function) {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
  return function->isExternallyVisible() && !(method && method->getParent()->isLambda());
}

std::string ResultOf(const FunctionDecl* function) {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
  return (method && method->getParent()->isLambda() ? Hidden(function) : function->getQualifiedNameAsString()) + "()";
}

std::string ParameterOf(const FunctionDecl* function, unsigned index) {
  const FunctionDecl* pattern = function->getTemplateInstantiationPattern();
  if (pattern) function = pattern;
  return (IsSeenOutside(function) ? function->getQualifiedNameAsString() : Hidden(function)) + "(" +
         std::to_string(index) + ")";
}

std::string NameOf(const clang::ValueDecl* decl) {
  if (const auto* field = llvm::dyn_cast<clang::FieldDecl>(decl)) {
    const clang::RecordDecl* record = field->getParent();
    const clang::TypedefNameDecl* alias = record->getIdentifier() ? nullptr : record->getTypedefNameForAnonDecl();
    return (alias ? alias->getQualifiedNameAsString() : record->getQualifiedNameAsString()) +
           "::" + field->getNameAsString();
  }
  if (const auto* parameter = llvm::dyn_cast<clang::ParmVarDecl>(decl)) {
    const auto* function = llvm::dyn_cast<FunctionDecl>(parameter->getDeclContext());
    return function ? ParameterOf(function, parameter->getFunctionScopeIndex()) : Hidden(decl);
  }
  const auto* variable = llvm::dyn_cast<clang::VarDecl>(decl);
  return variable && variable->hasGlobalStorage() && variable->isExternallyVisible()
             ? variable->getQualifiedNameAsString()
             : Hidden(decl);
}

// The variable or field behind subscripts, dereferences and `&`; null when there is none.
const clang::ValueDecl* Variable(const Expr* expr) {
  for (expr = Strip(expr); expr;) {
    if (const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(expr))
      return llvm::dyn_cast<clang::VarDecl>(use->getDecl());
    if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(expr))
      return IsInStd(member->getMemberDecl()) ? nullptr : member->getMemberDecl();
    const auto* element = llvm::dyn_cast<clang::ArraySubscriptExpr>(expr);
    const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(expr);
    if (!element && !(unary && !unary->isArithmeticOp())) return nullptr;
    expr = Strip(element ? element->getBase() : unary->getSubExpr());
  }
  return nullptr;
}

bool IsChrono(QualType type) {
  const clang::CXXRecordDecl* record = type.getNonReferenceType()->getAsCXXRecordDecl();
  return record && IsInStd(record) && IsNamed(record, {"duration", "time_point"});
}

bool IsPointerToFunction(QualType type) { return type.getNonReferenceType()->isFunctionPointerType(); }

// A function outside `project.include` may be a clock that `faults.clocks` names, or have its body in an included file.
bool IsOfProgram(const Scope& scope, const FunctionDecl* callee) {
  return scope.Contains(callee) ||
         (callee->getBuiltinID() == 0 && !IsInStd(callee) && !callee->isImplicit() &&
          !callee->getASTContext().getSourceManager().isInSystemHeader(callee->getLocation()));
}

// The caller's variable, through which a function gives something back.
bool GivesBack(QualType parameter) {
  return (parameter->isPointerType() || parameter->isReferenceType()) &&
         !parameter->getPointeeType().isConstQualified();
}

}  // namespace

bool IsTimeType(QualType type) {
  if (const auto* atomic = type.getNonReferenceType()->getAs<clang::AtomicType>()) type = atomic->getValueType();
  for (QualType at = type; const auto* alias = at->getAs<clang::TypedefType>(); at = alias->desugar())
    if (IsNamed(alias->getDecl(), {"time_t", "clock_t", "suseconds_t", "__time_t", "__clock_t", "__suseconds_t"}))
      return true;
  return IsChrono(type) && IsNamed(type.getNonReferenceType()->getAsCXXRecordDecl(), {"time_point"});
}

bool MayHoldTime(QualType type) {
  type = type.getNonReferenceType();
  if (type->isPointerType()) type = type->getPointeeType();
  if (const clang::ArrayType* array = type->getAsArrayTypeUnsafe()) type = array->getElementType();
  if (const auto* atomic = type->getAs<clang::AtomicType>()) type = atomic->getValueType();
  for (QualType at = type; const auto* alias = at->getAs<clang::TypedefType>(); at = alias->desugar())
    if (IsNamed(alias->getDecl(), {"size_t", "ssize_t", "off_t", "ptrdiff_t", "socklen_t", "mode_t"})) return false;
  if (IsChrono(type)) return true;
  const auto* builtin = type->getAs<clang::BuiltinType>();
  if (!builtin || !builtin->isArithmeticType() || type->isAnyCharacterType()) return false;
  return builtin->getKind() != clang::BuiltinType::Bool && builtin->getKind() != clang::BuiltinType::Short &&
         builtin->getKind() != clang::BuiltinType::UShort;
}

bool IsClock(const FunctionDecl* callee) {
  if (!callee->getDeclName().isIdentifier()) return false;
  if (IsInStd(callee)) return callee->getName() == "now";
  return callee->isExternC() &&
         IsNamed(callee, {"clock_gettime", "gettimeofday", "time", "clock", "timespec_get", "uv_now", "uv_hrtime"});
}

ValueFlow::ValueFlow(clang::ASTContext& context, const Scope& scope) : context_(context), scope_(scope) {
  ForEachFunction(context, scope, [this](const FunctionDecl* function) { AddFunction(function); });
}

void ValueFlow::AddFunction(const FunctionDecl* function) {
  if (const auto* constructor = llvm::dyn_cast<clang::CXXConstructorDecl>(function))
    for (const clang::CXXCtorInitializer* initializer : constructor->inits())
      if (const clang::FieldDecl* field = initializer->getAnyMember()) {
        const auto* standard = llvm::dyn_cast<clang::CXXDefaultInitExpr>(initializer->getInit());
        Store(NameOf(field), field->getType(), standard ? standard->getExpr() : initializer->getInit());
      }
  if (const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
      method && MayHoldTime(function->getReturnType()))
    for (const clang::CXXMethodDecl* overridden : method->overridden_methods())
      flows_[ResultOf(overridden)].insert(ResultOf(method));
  ForEachStmt(function->getBody(), [&](const clang::Stmt* stmt) { return AddStmt(function, stmt), true; });
}

void ValueFlow::AddStmt(const FunctionDecl* function, const clang::Stmt* stmt) {
  if (const auto* declared = llvm::dyn_cast<clang::DeclStmt>(stmt)) {
    for (const clang::Decl* decl : declared->decls())
      if (const auto* variable = llvm::dyn_cast<clang::VarDecl>(decl); variable && variable->getInit())
        Store(NameOf(variable), variable->getType(), variable->getInit());
  } else if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(stmt)) {
    if (binary->isAssignmentOp()) Assign(binary->getLHS(), binary->getRHS());
  } else if (const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt)) {
    if (returned->getRetValue()) Store(ResultOf(function), function->getReturnType(), returned->getRetValue());
  } else if (const auto* list = llvm::dyn_cast<clang::InitListExpr>(stmt)) {
    AddFields(list);
  } else if (const auto* made = llvm::dyn_cast<clang::CXXConstructExpr>(stmt)) {
    AddCall(made->getConstructor(), {made->getArgs(), made->getNumArgs()});
  } else if (const auto* assigns = llvm::dyn_cast<clang::CXXOperatorCallExpr>(stmt)) {
    if (assigns->isAssignmentOp()) Assign(assigns->getArg(0), assigns->getArg(1));
  } else if (const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt); call && call->getDirectCallee()) {
    const auto* member = llvm::dyn_cast<clang::CXXMemberCallExpr>(call);
    if (member && IsInStd(call->getDirectCallee()) && IsNamed(call->getDirectCallee(), {"store", "exchange"}) &&
        call->getNumArgs() > 0)
      Assign(member->getImplicitObjectArgument(), call->getArg(0));
    AddCall(call->getDirectCallee(), {call->getArgs(), call->getNumArgs()});
  }
}

void ValueFlow::AddCall(const FunctionDecl* callee, llvm::ArrayRef<const Expr*> arguments) {
  if (!IsOfProgram(scope_, callee)) return;
  for (unsigned i = 0; i < callee->getNumParams() && i < arguments.size(); ++i) {
    const QualType type = callee->getParamDecl(i)->getType();
    if (!GivesBack(type)) {
      Store(ParameterOf(callee, i), type, arguments[i]);
    } else if (const clang::ValueDecl* variable =
                   MayHoldTime(type) && !arguments[i]->isTypeDependent() ? Variable(arguments[i]) : nullptr) {
      flows_[NameOf(variable)].insert(ParameterOf(callee, i));
    }
  }
}

// `{.deadline = now + 5}`
void ValueFlow::AddFields(const clang::InitListExpr* list) {
  if (list->getType().isNull() || list->isTypeDependent()) return;
  const clang::RecordDecl* type = list->getType()->isStructureType() ? list->getType()->getAsRecordDecl() : nullptr;
  if (!type || !scope_.Contains(type)) return;
  if (const auto* record = llvm::dyn_cast<clang::CXXRecordDecl>(type); record && record->getNumBases() > 0) return;
  unsigned index = 0;
  for (const clang::FieldDecl* field : type->fields()) {
    if (field->isUnnamedBitField()) continue;
    if (index == list->getNumInits()) return;
    Store(NameOf(field), field->getType(), list->getInit(index++));
  }
}

void ValueFlow::Assign(const Expr* target, const Expr* value) {
  if (target->isTypeDependent()) return;
  if (const clang::ValueDecl* variable = Variable(target)) Store(NameOf(variable), target->getType(), value);
}

void ValueFlow::Store(const std::string& name, QualType type, const Expr* value) {
  if (type->isDependentType() || !value) return;
  if (IsPointerToFunction(type)) {  // What is called through it returns what the function does.
    const Expr* stored = Strip(value);
    if (const auto* address = llvm::dyn_cast<clang::UnaryOperator>(stored)) stored = Strip(address->getSubExpr());
    const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(stored);
    const auto* function = use ? llvm::dyn_cast<FunctionDecl>(use->getDecl()) : nullptr;
    const clang::ValueDecl* other = function ? nullptr : Variable(stored);
    if (function || other)
      flows_[name + "()"].insert(function ? IsClock(function) ? model::kClock : ResultOf(function)
                                          : NameOf(other) + "()");
    return;
  }
  if (!MayHoldTime(type)) return;
  std::set<std::string> sources;
  Read(value, sources);
  sources.erase(name);
  if (!sources.empty()) flows_[name].merge(sources);
}

void ValueFlow::Read(const Expr* expr, std::set<std::string>& names) const {
  expr = Strip(expr);
  if (!expr || expr->getType().isNull() || expr->isTypeDependent()) return;
  if (IsTimeType(expr->getType())) {
    names.insert(model::kClock);
  } else if (const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(expr)) {
    if (const auto* variable = llvm::dyn_cast<clang::VarDecl>(use->getDecl())) names.insert(NameOf(variable));
  } else if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(expr)) {
    if (!IsInStd(member->getMemberDecl())) names.insert(NameOf(member->getMemberDecl()));
  } else if (const auto* element = llvm::dyn_cast<clang::ArraySubscriptExpr>(expr)) {
    Read(element->getBase(), names);
  } else if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(expr)) {
    if (unary->getOpcode() != clang::UO_LNot && unary->getOpcode() != clang::UO_Not) Read(unary->getSubExpr(), names);
  } else if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(expr)) {
    ReadOperator(binary, names);
  } else if (const auto* choice = llvm::dyn_cast<clang::AbstractConditionalOperator>(expr)) {
    Read(choice->getTrueExpr(), names);
    Read(choice->getFalseExpr(), names);
  } else if (const auto* call = llvm::dyn_cast<clang::CallExpr>(expr)) {
    ReadCall(call, names);
  } else if (const auto* made = llvm::dyn_cast<clang::CXXConstructExpr>(expr)) {
    if (IsInStd(made->getConstructor()))
      for (const Expr* argument : made->arguments()) Read(argument, names);
  } else if (const auto* list = llvm::dyn_cast<clang::InitListExpr>(expr); list && list->getNumInits() == 1) {
    Read(list->getInit(0), names);
  }
}

// Sums, differences, and other units of the same time; a rate or a part of it is none.
void ValueFlow::ReadOperator(const clang::BinaryOperator* binary, std::set<std::string>& names) const {
  const auto constant = [this](const Expr* side) { return !side->isValueDependent() && side->isEvaluatable(context_); };
  const bool scaled = binary->isMultiplicativeOp() && constant(binary->getRHS());
  const bool times = binary->getOpcode() == clang::BO_Mul && constant(binary->getLHS());
  if (binary->isAdditiveOp() || binary->isCompoundAssignmentOp() || scaled) Read(binary->getLHS(), names);
  if (binary->isAdditiveOp() || binary->isAssignmentOp() || times || binary->getOpcode() == clang::BO_Comma)
    Read(binary->getRHS(), names);
}

void ValueFlow::ReadCall(const clang::CallExpr* call, std::set<std::string>& names) const {
  const FunctionDecl* callee = call->getDirectCallee();
  if (!callee) {
    if (const clang::ValueDecl* pointer = Variable(call->getCallee())) names.insert(NameOf(pointer) + "()");
    return;
  }
  if (IsClock(callee)) {
    names.insert(model::kClock);
    return;
  }
  if (IsOfProgram(scope_, callee)) names.insert(ResultOf(callee));
  if (scope_.Contains(callee)) return;
  if (const auto* member = llvm::dyn_cast<clang::CXXMemberCallExpr>(call)) {  // count(), load(), value().
    Read(member->getImplicitObjectArgument(), names);
  } else if (const auto* calculates = llvm::dyn_cast<clang::CXXOperatorCallExpr>(call);
             calculates && !IsChrono(call->getType())) {
    Read(call->getArg(0), names);                                       // An element of a container.
  } else if (IsInStd(callee) || callee->hasAttr<clang::ConstAttr>()) {  // max(), duration_cast(), llabs().
    for (const Expr* argument : call->arguments()) Read(argument, names);
  }
}

std::set<std::string> ValueFlow::Outside(const std::set<std::string>& names) const {
  std::set<std::string> outside, seen = names;
  for (std::vector<std::string> left(names.begin(), names.end()); !left.empty();) {
    const std::string name = std::move(left.back());
    left.pop_back();
    if (!name.starts_with('#')) {
      outside.insert(name);
      continue;
    }
    const auto sources = flows_.find(name);
    if (sources == flows_.end()) continue;
    for (const std::string& source : sources->second)
      if (seen.insert(source).second) left.push_back(source);
  }
  return outside;
}

std::set<std::string> ValueFlow::From(const Expr* expr) const {
  std::set<std::string> names;
  Read(expr, names);
  return Outside(names);
}

model::Flows ValueFlow::Flows() const {
  model::Flows flows;
  for (const auto& [name, sources] : flows_) {
    if (name.starts_with('#')) continue;
    std::set<std::string> outside = Outside(sources);
    outside.erase(name);
    if (!outside.empty()) flows.emplace(name, std::move(outside));
  }
  return flows;
}

}  // namespace csnake::instrument

#include "instrument/sites/switch_tests.h"

#include <llvm/Support/Path.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "instrument/sites/status_types.h"
#include "instrument/sites/words.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::Stmt;
using model::Checks;

// One part of a condition, between its !, && and ||.
struct Test {
  std::string name;
  bool when_on = true;  // The outcome that it has only while the switch is on.
};

bool IsGetenv(const clang::FunctionDecl* function) { return IsNamed(function, {"getenv", "secure_getenv"}); }

// Without casts and hints for the branch predictor, and through constant locals.
const Expr* Bare(const Expr* expr) {
  expr = Strip(expr);
  const auto* call = llvm::dyn_cast<clang::CallExpr>(expr);
  if (call && call->getDirectCallee() && call->getNumArgs() == 2 &&
      IsNamed(call->getDirectCallee(), {"__builtin_expect"}))
    return Bare(call->getArg(0));
  const clang::VarDecl* local = LocalOf(expr);
  const bool kept = local && local->getType().isConstQualified() && !llvm::isa<clang::ParmVarDecl>(local);
  return kept ? Behind(expr) : expr;
}

std::optional<int64_t> NumberIn(const Expr* expr, const clang::Decl* beside) {
  const clang::ASTContext& context = beside->getASTContext();
  if (expr->isInstantiationDependent()) return std::nullopt;
  if (expr->isNullPointerConstant(beside->getASTContext(), Expr::NPC_ValueDependentIsNotNull)) return 0;
  return ConstantOf(context, Strip(expr));
}

// A constant, or an object that is made of one literal text.
bool IsFixed(const Expr* argument, const clang::ASTContext& context) {
  argument = Strip(argument);
  return llvm::isa<clang::StringLiteral, clang::CXXDefaultArgExpr>(argument) ||
         (!argument->isInstantiationDependent() && argument->isEvaluatable(context));
}

// The variable or the function whose value the expression is; null when it cannot be a switch.
const clang::NamedDecl* SourceOf(const Expr* expr) {
  expr = Bare(expr);
  if (expr->getType().isNull() || expr->isTypeDependent()) return nullptr;
  if (const auto* masked = llvm::dyn_cast<clang::BinaryOperator>(expr); masked && masked->getOpcode() == clang::BO_And)
    return SourceOf(masked->getLHS());
  if (const clang::ValueDecl* variable = StoredIn(expr)) return MayBeSwitch(expr->getType()) ? variable : nullptr;
  const auto* call = llvm::dyn_cast<clang::CallExpr>(expr);
  const clang::FunctionDecl* callee = call ? call->getDirectCallee() : nullptr;
  if (!callee || IsGetenv(callee)) return callee;
  if (IsInStd(callee) || !MayBeSwitch(call->getType())) return nullptr;
  const bool fixed = std::ranges::all_of(
      call->arguments(), [&](const Expr* argument) { return IsFixed(argument, callee->getASTContext()); });
  return fixed || WordsSayInjection(callee) ? callee : nullptr;
}

std::string NameOf(const clang::NamedDecl* source, const Expr* tested) {
  const auto* function = llvm::dyn_cast<clang::FunctionDecl>(source);
  if (!function) return SwitchName(source);
  if (!IsGetenv(function)) return ResultName(function);
  return ReadsOrderedFault(Bare(tested)) ? kOrderedFault : kEnvironment;
}

std::optional<Test> TestOf(clang::BinaryOperatorKind op, const Expr* tested, const Expr* other) {
  const Expr* counted = CountedDown(Bare(tested));
  const clang::NamedDecl* source = SourceOf(counted ? counted : tested);
  if (!source) return std::nullopt;
  const bool above = op == clang::BO_GT || op == clang::BO_GE;
  if (DrawsLots(other))
    return clang::BinaryOperator::isRelationalOp(op) ? std::optional(Test{NameOf(source, tested), above})
                                                     : std::nullopt;
  const auto number = NumberIn(other, source);
  if (!number || *number < 0) return std::nullopt;
  if (clang::BinaryOperator::isEqualityOp(op))
    return Test{NameOf(source, tested), (op == clang::BO_EQ) == (*number != 0 || counted)};
  const int64_t least_on = op == clang::BO_GT || op == clang::BO_LE ? *number + 1 : *number;
  return *number <= 1 && least_on == 1 ? std::optional(Test{NameOf(source, tested), above}) : std::nullopt;
}

std::optional<Test> TestIn(const Expr* part) {
  const auto comparison = ComparisonIn(part);
  if (!comparison) {
    const clang::NamedDecl* source = SourceOf(part);
    return source ? std::optional(Test{NameOf(source, part)}) : std::nullopt;
  }
  const auto& [op, left, right] = *comparison;
  if (!DrawsLots(left))
    if (const auto test = TestOf(op, left, right)) return test;
  return DrawsLots(right) ? std::nullopt : TestOf(clang::BinaryOperator::reverseComparisonOp(op), right, left);
}

void AddParts(const Expr* condition, std::vector<const Expr*>& parts) {
  condition = Bare(condition);
  const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(condition);
  const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(condition);
  if (unary && unary->getOpcode() == clang::UO_LNot) return AddParts(unary->getSubExpr(), parts);
  if (!binary || !binary->isLogicalOp()) return parts.push_back(condition);
  AddParts(binary->getLHS(), parts);
  AddParts(binary->getRHS(), parts);
}

bool ChecksABound(const Subjects& subjects, const Expr* condition) {
  std::vector<const Expr*> parts;
  AddParts(condition, parts);
  return std::ranges::any_of(parts, [&](const Expr* part) {
    if (part->isTypeDependent() || TestIn(part)) return false;
    const Subject subject = subjects.Of(part);
    return subject.Checks() >= Checks::kLimit || !subject.values.empty();
  });
}

const Expr* ConditionIn(const Stmt* owner) {
  if (const auto* branch = llvm::dyn_cast<clang::IfStmt>(owner)) return branch->getCond();
  const auto* choice = llvm::dyn_cast<clang::ConditionalOperator>(owner);
  return choice ? choice->getCond() : nullptr;
}

SwitchNames SwitchesOfCase(const clang::SwitchStmt* choice, const clang::SwitchCase* label) {
  const auto* one = llvm::dyn_cast<clang::CaseStmt>(label);
  const auto test = one ? TestOf(clang::BO_EQ, choice->getCond(), one->getLHS()) : std::nullopt;
  return test && test->when_on ? SwitchNames{test->name} : SwitchNames{};
}

bool Calls(const Stmt* root, const auto& is) {
  return !ForEachStmt(root, [&](const Stmt* stmt) {
    const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt);
    return !call || !call->getDirectCallee() || !is(call->getDirectCallee());
  });
}

bool IsAtomic(clang::QualType type) {
  const clang::CXXRecordDecl* record = type->getAsCXXRecordDecl();
  return type->isAtomicType() || (record && IsInStd(record) && IsNamed(record, {"atomic", "__atomic_base"}));
}

}  // namespace

const clang::ValueDecl* StoredIn(const Expr* expr) {
  expr = Strip(expr);
  if (const auto* element = llvm::dyn_cast<clang::ArraySubscriptExpr>(expr)) return StoredIn(element->getLHS());
  if (const auto* call = llvm::dyn_cast<clang::CXXMemberCallExpr>(expr)) {
    const clang::CXXMethodDecl* method = call->getMethodDecl();
    const bool loads = method && method->isConst() && IsAtomic(call->getObjectType());
    return loads ? StoredIn(call->getImplicitObjectArgument()) : nullptr;
  }
  const auto* member = llvm::dyn_cast<clang::MemberExpr>(expr);
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(expr);
  const clang::ValueDecl* decl = member ? member->getMemberDecl() : use ? use->getDecl() : nullptr;
  const auto* variable = llvm::dyn_cast_or_null<clang::VarDecl>(decl);
  const bool stored = llvm::isa_and_nonnull<clang::FieldDecl>(decl) || (variable && variable->hasGlobalStorage());
  if (!decl || !stored || decl->getASTContext().getSourceManager().isInSystemHeader(decl->getLocation()))
    return nullptr;
  return decl;
}

bool MayBeSwitch(clang::QualType type) {
  if (type.isNull()) return false;
  type = type.getNonReferenceType();
  return IsAtomic(type) || type->isArithmeticType() || type->isEnumeralType();
}

std::string SwitchName(const clang::NamedDecl* decl) {
  if (const auto* field = llvm::dyn_cast<clang::FieldDecl>(decl)) {
    const clang::RecordDecl* record = field->getParent();
    const clang::NamedDecl* alias = record->getTypedefNameForAnonDecl();
    const clang::NamedDecl* owner = record->getIdentifier() ? record : alias;
    return (owner ? owner->getNameAsString() : "") + "::" + field->getNameAsString();
  }
  if (const auto* function = llvm::dyn_cast<clang::FunctionDecl>(decl))
    if (const clang::FunctionDecl* pattern = function->getTemplateInstantiationPattern()) decl = pattern;
  if (decl->isExternallyVisible()) return decl->getQualifiedNameAsString();
  // Only the file's own name, so that the catalogue is the same wherever the sources lie.
  const auto place = decl->getASTContext().getSourceManager().getPresumedLoc(decl->getCanonicalDecl()->getLocation());
  return decl->getNameAsString() + "@" + (place.isValid() ? llvm::sys::path::filename(place.getFilename()).str() : "");
}

bool ReadsEnvironment(const Stmt* stmt) { return Calls(stmt, IsGetenv); }

bool ReadsOrderedFault(const Stmt* stmt) {
  return ReadsEnvironment(stmt) && !ForEachStmt(stmt, [](const Stmt* part) {
           const auto* name = llvm::dyn_cast<clang::StringLiteral>(part);
           return !name || !name->isOrdinary() || !WordsSayFault(name->getString());
         });
}

bool DrawsLots(const Stmt* stmt) { return Calls(stmt, WordsSayChance); }

const Expr* CountedDown(const Stmt* stmt) {
  if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(stmt))
    return unary->isDecrementOp() ? unary->getSubExpr() : nullptr;
  const auto* call = llvm::dyn_cast<clang::CXXOperatorCallExpr>(stmt);
  return call && call->getOperator() == clang::OO_MinusMinus ? call->getArg(0) : nullptr;
}

SwitchNames SwitchesNeeded(const Expr* condition, bool outcome) {
  condition = Bare(condition);
  if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(condition);
      unary && unary->getOpcode() == clang::UO_LNot)
    return SwitchesNeeded(unary->getSubExpr(), !outcome);
  if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(condition); binary && binary->isLogicalOp()) {
    SwitchNames left = SwitchesNeeded(binary->getLHS(), outcome), right = SwitchesNeeded(binary->getRHS(), outcome);
    if ((binary->getOpcode() == clang::BO_LAnd) == outcome)
      left.merge(right);
    else
      std::erase_if(left, [&](const std::string& name) { return !right.contains(name); });
    return left;
  }
  const auto test = TestIn(condition);
  return test && test->when_on == outcome ? SwitchNames{test->name} : SwitchNames{};
}

SwitchNames SwitchesOfError(const Subjects& subjects, const Guard& guard) {
  if (guard.way == Guard::Way::kSwitch) return SwitchesOfCase(llvm::cast<clang::SwitchStmt>(guard.owner), guard.label);
  if (guard.way != Guard::Way::kBranch) return {};
  auto branches = guard.outer;
  branches.emplace_back(guard.owner, guard.wanted);
  SwitchNames names;
  for (const auto& [owner, wanted] : branches) {
    const Expr* condition = ConditionIn(owner);
    if (!condition) continue;
    if (ChecksABound(subjects, condition)) return {};
    names.merge(SwitchesNeeded(condition, wanted));
  }
  return names;
}

SwitchNames SwitchesOfDetector(const Subjects& subjects, const Expr* condition) {
  if (ChecksABound(subjects, condition)) return {};
  std::vector<const Expr*> parts;
  AddParts(condition, parts);
  SwitchNames looked_at;
  for (const Expr* part : parts) {
    if (part->isTypeDependent()) continue;
    const Subject subject = subjects.Of(part);
    if (subject.kind == Checks::kNone && subject.values.empty()) continue;
    const auto test = TestIn(part);
    looked_at.insert(test ? test->name : "");
  }
  SwitchNames names = SwitchesNeeded(condition, true);
  if (looked_at.size() == 1 && !looked_at.contains("")) names.merge(looked_at);
  return names;
}

}  // namespace csnake::instrument

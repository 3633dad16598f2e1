// Of Subjects: whether a comparison holds an amount against a limit, which is a setting or a constant.
#include <clang/AST/ExprCXX.h>

#include <algorithm>
#include <vector>

#include "instrument/sites/subjects.h"

namespace csnake::instrument {
namespace {

using clang::Expr;

constexpr int kDepthMax = 4;  // Of locals and accessors that stand for one another.

// The variable or field that an expression names; null for anything else.
const clang::ValueDecl* NamedBy(const Expr* expr) {
  expr = Strip(expr);
  if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(expr))
    return llvm::dyn_cast<clang::FieldDecl>(member->getMemberDecl());
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(expr);
  const auto* variable = use ? llvm::dyn_cast<clang::VarDecl>(use->getDecl()) : nullptr;
  return variable ? variable->getCanonicalDecl() : nullptr;
}

const clang::VarDecl* AsLocal(const clang::ValueDecl* decl) {
  const auto* variable = llvm::dyn_cast_or_null<clang::VarDecl>(decl);
  return variable && variable->hasLocalStorage() ? variable : nullptr;
}

// The parameter or local that a field is reached through; null when it is `this` or a global.
// An index owns nothing: `limits[kind].most` belongs to `limits`.
const clang::VarDecl* OwnerOf(const clang::Stmt* stmt) {
  if (!stmt || llvm::isa<clang::LambdaExpr>(stmt)) return nullptr;
  if (const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(stmt)) return AsLocal(use->getDecl());
  if (const auto* element = llvm::dyn_cast<clang::ArraySubscriptExpr>(stmt)) return OwnerOf(element->getLHS());
  for (const clang::Stmt* child : stmt->children())
    if (const clang::VarDecl* owner = OwnerOf(child)) return owner;
  return nullptr;
}

// All that a local is given by its declaration and by plain assignments; nothing when only a lambda assigns it.
std::vector<const Expr*> ValuesOf(const clang::VarDecl* local) {
  const auto* function = llvm::dyn_cast<clang::FunctionDecl>(local->getDeclContext());
  if (!function || llvm::isa<clang::ParmVarDecl>(local) || local->getType()->isReferenceType()) return {};
  std::vector<const Expr*> values;
  ForEachStmt(function->getBody(), [&](const clang::Stmt* stmt) {
    const auto* assign = llvm::dyn_cast<clang::BinaryOperator>(stmt);
    if (assign && assign->getOpcode() == clang::BO_Assign && NamedBy(assign->getLHS()) == local)
      values.push_back(assign->getRHS());
    return true;
  });
  if (!values.empty() && local->getInit()) values.push_back(local->getInit());
  return values;
}

// `most = options.most; if (bulk) most = options.most_in_bulk;` is as steady as its least steady value. A value of an
// argument or a message makes it move, as in the search for a maximum.
template <typename Steady>
Steady SteadinessOfAssigned(const clang::VarDecl* local, const auto& of) {
  const std::vector<const Expr*> values = ValuesOf(local);
  Steady least = values.empty() ? Steady::kMoves : Steady::kSetting;
  for (const Expr* value : values) {
    const Steady steady = of(value);
    if (steady == Steady::kMoves || (steady == Steady::kGiven && OwnerOf(value))) return Steady::kMoves;
    least = std::min(least, steady);
  }
  return least;
}

// What a setter or a configuration gives has no number of a message or of the function's own in it.
bool IsComputed(const Expr* value, int depth = 0) {
  return !ForEachStmt(value, [depth](const clang::Stmt* part) {
    if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(part)) return OwnerOf(member) == nullptr;
    const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(part);
    const clang::VarDecl* local = use ? AsLocal(use->getDecl()) : nullptr;
    if (!local || llvm::isa<clang::ParmVarDecl>(local)) return true;
    return depth < kDepthMax && local->getType().isConstQualified() && !IsComputed(local->getInit(), depth + 1);
  });
}

// An enumerator without a value of its own is a step in an order of states. A negative number is an error code.
// A character sorts letters, although its type in C is int.
bool IsCode(const Expr* bound, bool negative) {
  if (llvm::isa<clang::CharacterLiteral>(Strip(bound))) return true;
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(Strip(bound));
  const auto* enumerator = use ? llvm::dyn_cast<clang::EnumConstantDecl>(use->getDecl()) : nullptr;
  return (enumerator && !enumerator->getInitExpr()) || negative;
}

// `term_`, unlike `options_.most`: another unit of the class may change it.
bool IsOwnField(const Expr* expr) {
  const auto* member = llvm::dyn_cast<clang::MemberExpr>(Behind(expr));
  return member && llvm::isa<clang::CXXThisExpr>(Strip(member->getBase()));
}

const Expr* ReturnedByAccessor(const clang::CallExpr* call) {
  const clang::FunctionDecl* definition = nullptr;
  if (!call->getDirectCallee() || !call->getDirectCallee()->hasBody(definition) || IsInStd(definition)) return nullptr;
  const auto* body = llvm::dyn_cast_or_null<clang::CompoundStmt>(definition->getBody());
  const auto* only = body && body->size() == 1 ? llvm::dyn_cast<clang::ReturnStmt>(body->body_front()) : nullptr;
  return only ? only->getRetValue() : nullptr;
}

}  // namespace

void Subjects::NoteWrites(const clang::FunctionDecl* function) {
  const bool constructs = llvm::isa<clang::CXXConstructorDecl>(function);
  ForEachStmt(function->getBody(), [&](const clang::Stmt* stmt) {
    const Expr* target = WrittenBy(stmt);
    const clang::ValueDecl* decl = target ? NamedBy(target) : nullptr;
    if (!decl || (constructs && !AsLocal(decl))) return true;
    const auto* assign = llvm::dyn_cast<clang::BinaryOperator>(stmt);
    const bool steps = !assign || assign->getOpcode() != clang::BO_Assign;
    Writes& writes = writes_[decl];
    writes.steps |= steps;
    writes.computes |= steps || AsLocal(decl) || IsComputed(assign->getRHS());
    return true;
  });
}

Subjects::Steady Subjects::SteadinessOf(const Expr* expr, int depth) const {
  expr = Strip(expr);
  if (expr->getType().isNull() || expr->isTypeDependent() || depth > kDepthMax) return Steady::kMoves;
  if (IsConstant(expr)) return Steady::kConstant;
  const auto of = [&](const Expr* part) { return SteadinessOf(part, depth + 1); };
  if (const auto* choice = llvm::dyn_cast<clang::ConditionalOperator>(expr))
    return std::min({of(choice->getTrueExpr()), of(choice->getFalseExpr()), Steady::kSetting});
  if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(expr)) {
    const Steady left = of(binary->getLHS()), right = of(binary->getRHS());
    // A setting times a factor that grows is a limit that backs off.
    const bool scales =
        binary->getOpcode() == clang::BO_Mul && !IsNumber(binary->getLHS()) && !IsNumber(binary->getRHS());
    return scales ? std::min(std::max(left, right), Steady::kSetting) : std::min(left, right);
  }
  if (const auto* call = llvm::dyn_cast<clang::CallExpr>(expr)) {
    const Expr* returned = ReturnedByAccessor(call);
    return returned ? std::min(of(returned), OwnerOf(call->getCallee()) ? Steady::kGiven : Steady::kConstant)
                    : Steady::kMoves;
  }
  const clang::ValueDecl* decl = NamedBy(expr);
  if (!decl || IsInStd(decl) || !decl->getType().getNonReferenceType()->isArithmeticType()) return Steady::kMoves;
  const clang::VarDecl* local = AsLocal(decl);
  if (const auto writes = writes_.find(decl); writes != writes_.end()) {
    if (local && !writes->second.steps) return SteadinessOfAssigned<Steady>(local, of);
    return writes->second.computes ? Steady::kMoves : Steady::kGiven;
  }
  if (local && !llvm::isa<clang::ParmVarDecl>(local)) return local->getInit() ? of(local->getInit()) : Steady::kMoves;
  return OwnerOf(expr) ? Steady::kGiven : Steady::kSetting;
}

// A size, or a number that is counted up or down.
bool Subjects::IsAmount(const Expr* expr) const {
  return IsSize(expr) || !ForEachStmt(expr, [this](const clang::Stmt* part) {
           const auto* inner = llvm::dyn_cast<Expr>(part);
           if (!inner || inner->getType().isNull()) return true;
           const auto writes = writes_.find(NamedBy(inner));
           return !inner->getType()->isAtomicType() && (writes == writes_.end() || !writes->second.steps);
         });
}

bool Subjects::IsLimitOf(clang::BinaryOperatorKind op, const Expr* amount, const Expr* bound) const {
  const Steady limit = SteadinessOf(bound);
  const bool assigned = writes_.contains(NamedBy(bound));
  if (limit == Steady::kMoves || (!assigned && IsNothing(Behind(bound))) || IsPosition(amount)) return false;
  if (IsCode(bound, IsNegativeNumber(bound))) return false;
  const Steady measure = SteadinessOf(amount);
  if (measure == Steady::kConstant || measure > limit || (NamedBy(amount) && NamedBy(amount) == NamedBy(bound)))
    return false;
  const bool counted = IsAmount(amount);
  if (clang::BinaryOperator::isEqualityOp(op) && (!counted || IsNumber(bound))) return false;
  const auto* call = llvm::dyn_cast<clang::CallExpr>(Behind(amount));
  const bool of_function = call && !llvm::isa<clang::CXXMemberCallExpr>(call);
  const bool measured = of_function && scope_.Contains(call->getDirectCallee());
  if (limit == Steady::kGiven) {
    // A field of another object is more likely that of a message: a term, an offset.
    const clang::VarDecl* owner = OwnerOf(Behind(bound));
    const bool argument = owner && owner == NamedBy(Behind(bound));
    if (argument && clang::BinaryOperator::isEqualityOp(op)) return false;
    if (argument) return !IsPosition(bound) && (IsSize(amount) || (counted && AsLocal(NamedBy(amount))));
    if (!owner) return counted || (measured && !IsOwnField(bound));
    return counted && owner == OwnerOf(amount);
  }
  if (limit == Steady::kSetting && measure != Steady::kMoves && IsOwnField(bound)) return false;
  const bool of_library = of_function && !measured;
  return counted || (!of_library && IsKept(amount));
}

bool Subjects::IsLimit(const Comparison& comparison) const {
  const auto is_number = [](const Expr* side) {
    const clang::QualType type = Strip(side)->getType().getNonReferenceType();
    const clang::CXXRecordDecl* record = type->getAsCXXRecordDecl();
    if (type->isAtomicType() || (record && IsNamed(record, {"atomic", "__atomic_base"}))) return true;
    return type->isArithmeticType() && !type->isBooleanType() && !type->isAnyCharacterType();
  };
  const auto& [op, left, right] = comparison;
  const bool numbers = (is_number(left) && !left->getType()->isEnumeralType()) ||
                       (is_number(right) && !right->getType()->isEnumeralType());
  return numbers && (IsLimitOf(op, left, right) || IsLimitOf(op, right, left));
}

}  // namespace csnake::instrument

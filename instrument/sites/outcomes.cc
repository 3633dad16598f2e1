#include "instrument/sites/outcomes.h"

#include <clang/AST/ExprCXX.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "instrument/sites/scope.h"
#include "instrument/sites/status_types.h"
#include "instrument/sites/subjects.h"
#include "instrument/sites/words.h"

namespace csnake::instrument {
namespace {

using clang::Expr;

constexpr auto kShutdownWords =
    std::to_array<std::string_view>({"stop", "stopping", "shutdown", "shutting", "quit", "exiting", "terminating"});
constexpr auto kFillers =
    std::to_array<std::string_view>({"m", "g", "is", "should", "must", "down", "flag", "requested"});

// Each `!` that is removed inverts `outcome`. `flag.load()` and `held.has_value()` become their objects.
const Expr* Tested(const Expr* condition, bool& outcome) {
  condition = Strip(condition);
  if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(condition);
      unary != nullptr && unary->getOpcode() == clang::UO_LNot)
    return Tested(unary->getSubExpr(), outcome = !outcome);
  const auto* call = llvm::dyn_cast<clang::CXXMemberCallExpr>(condition);
  const clang::CXXMethodDecl* method = call != nullptr ? call->getMethodDecl() : nullptr;
  const bool only_reads = method != nullptr && IsInStd(method) &&
                          (llvm::isa<clang::CXXConversionDecl>(method) || IsNamed(method, {"load", "has_value"}));
  return only_reads ? Strip(call->getImplicitObjectArgument()) : condition;
}

bool MayBeEmpty(const Expr* value) {
  const clang::QualType type = value->getType();
  return !type.isNull() && (type->isPointerType() || IsHolder(type->getAsCXXRecordDecl()));
}

const clang::ValueDecl* NamedBy(const clang::Stmt* stmt) {
  if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(stmt)) return member->getMemberDecl();
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(stmt);
  return use != nullptr ? use->getDecl() : nullptr;
}

// `nullptr`, `NULL`, or `0`.
bool IsNull(const Expr* value) {
  const auto* number = llvm::dyn_cast<clang::IntegerLiteral>(value);
  return llvm::isa<clang::CXXNullPtrLiteralExpr, clang::GNUNullExpr>(value) ||
         (number != nullptr && number->getValue().isZero());
}

}  // namespace

bool MeansPresent(const Expr* condition, bool outcome) {
  const Expr* tested = Tested(condition, outcome);
  if (const auto* chain = llvm::dyn_cast<clang::BinaryOperator>(tested); chain != nullptr && chain->isLogicalOp())
    return outcome == (chain->getOpcode() == clang::BO_LAnd) &&
           (MeansPresent(chain->getLHS(), outcome) || MeansPresent(chain->getRHS(), outcome));
  const auto comparison = ComparisonIn(tested);
  if (!comparison) return outcome && MayBeEmpty(tested);
  const Expr* left = Strip(comparison->left);
  const Expr* right = Strip(comparison->right);
  return comparison->op == (outcome ? clang::BO_NE : clang::BO_EQ) &&
         ((MayBeEmpty(left) && IsNull(right)) || (IsNull(left) && MayBeEmpty(right)));
}

bool SharesPointer(const Expr* condition, const clang::Stmt* code) {
  return !ForEachStmt(condition, [&](const clang::Stmt* part) {
    const clang::ValueDecl* named = NamedBy(part);
    return named == nullptr || !MayBeEmpty(llvm::cast<Expr>(part)) ||
           ForEachStmt(code, [&](const clang::Stmt* use) { return NamedBy(use) != named; });
  });
}

bool MeansShutdown(const Expr* condition, bool outcome) {
  const Expr* tested = Tested(condition, outcome);
  const clang::ValueDecl* flag = LocalOf(tested) == nullptr ? NamedBy(tested) : nullptr;
  if (!outcome || flag == nullptr || !flag->getDeclName().isIdentifier()) return false;
  std::vector<std::string> words = WordsOf(flag->getName());
  std::erase_if(words, [](const std::string& word) { return std::ranges::contains(kFillers, word); });
  return words.size() == 1 && std::ranges::contains(kShutdownWords, words[0]);
}

}  // namespace csnake::instrument

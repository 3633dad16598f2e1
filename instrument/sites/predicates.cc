#include "instrument/sites/predicates.h"

#include <clang/AST/Attr.h>
#include <clang/AST/StmtCXX.h>

#include <algorithm>
#include <optional>

#include "instrument/sites/error_values.h"
#include "instrument/sites/status_types.h"
#include "instrument/sites/value_flow.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::FunctionDecl;
using clang::Stmt;

constexpr int kDepthMax = 2;  // Of functions whose answer is that of another.

bool ReturnsInt(const FunctionDecl* function) {
  return function->getReturnType().getCanonicalType().getUnqualifiedType() == function->getASTContext().IntTy;
}

bool AnswersYesOrNo(const FunctionDecl* definition, int depth);

// Whether a local variable holds nothing but answers.
bool HoldsAnswers(const clang::VarDecl* variable, const FunctionDecl* function, int depth);

bool IsAnswer(const Expr* value, const FunctionDecl* function, int depth) {
  return std::ranges::all_of(ArmsOf(value), [&](const Expr* arm) {
    if (arm->getType()->isBooleanType()) return true;
    if (const auto* literal = llvm::dyn_cast<clang::IntegerLiteral>(arm)) return literal->getValue().ule(1);
    if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(arm)) return unary->getOpcode() == clang::UO_LNot;
    if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(arm))
      return binary->isComparisonOp() || binary->isLogicalOp() || binary->getOpcode() == clang::BO_And;
    if (const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(arm)) {
      const auto* variable = llvm::dyn_cast<clang::VarDecl>(use->getDecl());
      return variable && depth > 0 && HoldsAnswers(variable, function, depth - 1);
    }
    const auto* call = llvm::dyn_cast<clang::CallExpr>(arm);
    const FunctionDecl* definition = nullptr;
    return call && depth > 0 && call->getDirectCallee() && call->getDirectCallee()->hasBody(definition) &&
           AnswersYesOrNo(definition, depth - 1);
  });
}

bool HoldsAnswers(const clang::VarDecl* variable, const FunctionDecl* function, int depth) {
  if (!variable->hasLocalStorage() || llvm::isa<clang::ParmVarDecl>(variable)) return false;
  if (variable->getInit() && !IsAnswer(variable->getInit(), function, depth)) return false;
  return ForEachStmt(function->getBody(), [&](const Stmt* stmt) {
    const auto names = [&](const Expr* expr) {
      const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(Strip(expr));
      return use && use->getDecl() == variable;
    };
    if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(stmt))
      return !(unary->isIncrementDecrementOp() || unary->getOpcode() == clang::UO_AddrOf) ||
             !names(unary->getSubExpr());
    const auto* assign = llvm::dyn_cast<clang::BinaryOperator>(stmt);
    if (!assign || !assign->isAssignmentOp() || !names(assign->getLHS())) return true;
    return (assign->getOpcode() == clang::BO_Assign || assign->getOpcode() == clang::BO_OrAssign ||
            assign->getOpcode() == clang::BO_AndAssign) &&
           IsAnswer(assign->getRHS(), function, depth);
  });
}

// All that it returns is yes or no, and not always the same constant.
bool AnswersYesOrNo(const FunctionDecl* definition, int depth) {
  if (!ReturnsInt(definition) || definition->isMain()) return false;
  bool no = false, yes = false;
  const bool answers = ForEachStmt(definition->getBody(), [&](const Stmt* stmt) {
    const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt);
    if (!returned || !returned->getRetValue()) return true;
    for (const Expr* arm : ArmsOf(returned->getRetValue())) {
      const auto* literal = llvm::dyn_cast<clang::IntegerLiteral>(arm);
      yes |= !literal || literal->getValue() != 0;
      no |= !literal || literal->getValue() == 0;
    }
    return IsAnswer(returned->getRetValue(), definition, depth);
  });
  return answers && yes && no;
}

// `assert` and its kin: what is called before the program ends is no deed of the function.
bool NeverComesBack(const Stmt* stmt) {
  if (const auto* block = llvm::dyn_cast<clang::CompoundStmt>(stmt))
    return !block->body_empty() && NeverComesBack(block->body_back());
  const auto* expr = llvm::dyn_cast<Expr>(stmt);
  if (!expr) return false;
  expr = Strip(expr);
  if (const auto* pair = llvm::dyn_cast<clang::BinaryOperator>(expr); pair && pair->getOpcode() == clang::BO_Comma)
    return NeverComesBack(pair->getRHS());
  const auto* call = llvm::dyn_cast<clang::CallExpr>(expr);
  return call && call->getDirectCallee() && call->getDirectCallee()->isNoReturn();
}

// A variable of the function's own, or a number in an object: it notes something, and changes no structure. Not a
// number that the caller wants back, nor a pointer.
bool OnlyNotes(const Expr* target) {
  target = Strip(target);
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(target);
  const auto* variable = use ? llvm::dyn_cast<clang::VarDecl>(use->getDecl()) : nullptr;
  if (variable && variable->hasLocalStorage() && !variable->getType()->isReferenceType()) return true;
  return (variable || llvm::isa<clang::MemberExpr>(target)) &&
         target->getType().getNonReferenceType()->isArithmeticType();
}

bool IsLocking(const FunctionDecl* callee) {
  return callee->isExternC() && IsNamed(callee, {"pthread_mutex_lock", "pthread_mutex_unlock", "pthread_rwlock_rdlock",
                                                 "pthread_rwlock_unlock"});
}

bool IsGetter(const FunctionDecl* function) {
  const auto* only =
      function->hasBody() ? llvm::dyn_cast<clang::ReturnStmt>(function->getBody()->IgnoreContainers()) : nullptr;
  return only && llvm::isa_and_nonnull<clang::MemberExpr>(Strip(only->getRetValue()));
}

class Looker {
 public:
  Looker(const Scope& scope, const std::function<std::string(const FunctionDecl*)>& title)
      : scope_(scope), title_(title) {}

  bool Looks(const Stmt* stmt) {
    if (!stmt || NeverComesBack(stmt)) return true;
    if (llvm::isa<clang::CXXNewExpr, clang::CXXDeleteExpr, clang::CXXThrowExpr, clang::LambdaExpr, clang::AsmStmt,
                  clang::CoroutineSuspendExpr>(stmt))
      return false;
    if (const Expr* target = WrittenBy(stmt); target && !OnlyNotes(target)) return false;
    if (const auto* made = llvm::dyn_cast<clang::CXXConstructExpr>(stmt);
        made && !IsInStd(made->getConstructor()) && !made->getConstructor()->isTrivial())
      return false;
    if (const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt); call && !CallLooks(call->getDirectCallee()))
      return false;
    return std::ranges::all_of(stmt->children(), [this](const Stmt* child) { return Looks(child); });
  }

  std::set<std::string> calls;

 private:
  bool CallLooks(const FunctionDecl* callee) {
    if (!callee) return false;
    const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(callee);
    if (IsInStd(callee)) return !method || method->isConst();
    if (scope_.Contains(callee)) return calls.insert(title_(callee)), true;
    return callee->hasAttr<clang::PureAttr>() || callee->hasAttr<clang::ConstAttr>() || IsCompilerBuiltin(callee) ||
           IsClock(callee) || IsLocking(callee) || IsNamed(callee, {"poll", "ppoll", "select", "pselect"});
  }

  const Scope& scope_;
  const std::function<std::string(const FunctionDecl*)>& title_;
};

}  // namespace

bool IsTruthValue(const std::vector<const Stmt*>& path, const Stmt* expr) {
  for (size_t i = path.size(); i-- > 0; expr = path[i]) {
    const Stmt* parent = path[i];
    if (llvm::isa<clang::ParenExpr, clang::ImplicitCastExpr, clang::ExprWithCleanups>(parent)) continue;
    if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(parent)) return unary->getOpcode() == clang::UO_LNot;
    if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(parent)) return binary->isLogicalOp();
    if (const auto* choice = llvm::dyn_cast<clang::AbstractConditionalOperator>(parent))
      return expr == choice->getCond();
    if (const auto* s = llvm::dyn_cast<clang::IfStmt>(parent)) return expr == s->getCond();
    if (const auto* s = llvm::dyn_cast<clang::WhileStmt>(parent)) return expr == s->getCond();
    if (const auto* s = llvm::dyn_cast<clang::DoStmt>(parent)) return expr == s->getCond();
    const auto* counted = llvm::dyn_cast<clang::ForStmt>(parent);
    return counted && expr == counted->getCond();
  }
  return false;
}

bool MayBePredicate(const Scope& scope, const clang::CallExpr* call) {
  const FunctionDecl* callee = call->getDirectCallee();
  if (!callee || !ReturnsInt(callee) || !scope.Contains(callee) || llvm::isa<clang::CXXOperatorCallExpr>(call))
    return false;
  if (callee->isConstexpr() || callee->getBuiltinID() != 0) return false;
  const FunctionDecl* definition = nullptr;
  return !callee->hasBody(definition) || AnswersYesOrNo(definition, kDepthMax);
}

std::optional<std::string> SharedObjectOf(const clang::CallExpr* call) {
  const auto* member = llvm::dyn_cast<clang::CXXMemberCallExpr>(call);
  if (!member) return "";
  const Expr* object = Strip(member->getImplicitObjectArgument());
  const auto* smart = llvm::dyn_cast<clang::CXXOperatorCallExpr>(object);
  if (const clang::VarDecl* own = LocalOf(object); own && own->getType()->isRecordType()) return std::nullopt;
  if (LocalOf(smart ? smart->getArg(0) : object))
    return IsGetter(call->getDirectCallee()) ? std::nullopt : std::optional<std::string>("");
  const auto* named = llvm::dyn_cast_or_null<clang::ValueDecl>(object->getReferencedDeclOfCallee());
  return named && named->getType()->isRecordType() ? named->getQualifiedNameAsString() : "";
}

std::map<std::string, model::Look> LooksIn(clang::ASTContext& context, const Scope& scope,
                                           const std::function<std::string(const FunctionDecl*)>& title) {
  std::map<std::string, model::Look> looks;
  ForEachFunction(context, scope, [&](const FunctionDecl* function) {
    Looker looker(scope, title);
    const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
    if (method && method->getParent()->isLambda()) return;
    if (function->getReturnType()->isVoidType() || !looker.Looks(function->getBody())) return;
    looks[title(function)] = {AnswersYesOrNo(function, kDepthMax), std::move(looker.calls)};
  });
  return looks;
}

}  // namespace csnake::instrument

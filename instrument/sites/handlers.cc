#include "instrument/sites/handlers.h"

#include <clang/AST/DeclTemplate.h>
#include <clang/AST/ExprCXX.h>

#include <algorithm>

#include "model/ids.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::FunctionDecl;
using clang::Stmt;

const clang::CXXMethodDecl* LambdaOf(clang::QualType type) {
  const clang::CXXRecordDecl* record = type.isNull() ? nullptr : type.getNonReferenceType()->getAsCXXRecordDecl();
  return record && record->isLambda() ? record->getLambdaCallOperator() : nullptr;
}

// The function or lambda that the expression names; null when it is none.
const FunctionDecl* NamedBy(const Expr* expr) {
  expr = Strip(expr);
  if (const auto* address = llvm::dyn_cast_or_null<clang::UnaryOperator>(expr);
      address && address->getOpcode() == clang::UO_AddrOf)
    expr = Strip(address->getSubExpr());
  if (!expr) return nullptr;
  if (const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(expr))
    if (const auto* function = llvm::dyn_cast<FunctionDecl>(use->getDecl())) return function;
  return LambdaOf(expr->getType());
}

// Of the free functions of the standard library only these keep what they get, or hand it on.
bool Keeps(const FunctionDecl* callee) {
  return IsNamed(callee, {"bind", "bind_front", "bind_back", "mem_fn", "move", "forward", "make_shared", "make_unique",
                          "make_pair", "make_tuple"});
}

// A handler gets what it handles. What gets nothing is work put off, which the loop that runs it counts already.
bool GetsSomething(const FunctionDecl* function) {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
  return function->getNumParams() > 0 || (method && !method->getParent()->isLambda());
}

// A thread, its end or the program's: what runs there has no events.
bool IsThread(const clang::CXXRecordDecl* record) { return IsInStd(record) && IsNamed(record, {"thread", "jthread"}); }
bool StartsOnce(const FunctionDecl* callee) {
  return IsNamed(callee, {"pthread_create", "thrd_create", "makecontext", "pthread_key_create", "tss_create",
                          "pthread_once", "atexit"});
}

class Finder {
 public:
  explicit Finder(const Scope& scope) : scope_(scope) {}
  Handlers found;

  void LookWithin(const clang::DeclContext* within) {
    for (const clang::Decl* decl : within->decls()) LookAt(decl);
  }

 private:
  void LookAt(const clang::Decl* decl) {
    if (const auto* pattern = llvm::dyn_cast<clang::TemplateDecl>(decl)) decl = pattern->getTemplatedDecl();
    if (!decl) return;
    const bool own = scope_.Contains(decl);
    NoteTypes(decl, own);
    if (const auto* function = llvm::dyn_cast<FunctionDecl>(decl);
        function && own && function->doesThisDeclarationHaveABody()) {
      if (const auto* constructor = llvm::dyn_cast<clang::CXXConstructorDecl>(function))
        for (const clang::CXXCtorInitializer* initializer : constructor->inits()) Visit(initializer->getInit());
      return Visit(function->getBody());
    }
    if (const auto* variable = llvm::dyn_cast<clang::VarDecl>(decl); variable && own) return LookAtValue(variable);
    if (const auto* field = llvm::dyn_cast<clang::FieldDecl>(decl); field && own)
      return Visit(field->getInClassInitializer());
    if (llvm::isa<clang::LinkageSpecDecl, clang::ExportDecl>(decl) ||
        (own && llvm::isa<clang::NamespaceDecl, clang::RecordDecl>(decl)))
      LookWithin(llvm::cast<clang::DeclContext>(decl));
  }

  // Of libraries only type names count: these are how they ask for callbacks.
  void NoteTypes(const clang::Decl* decl, bool own) {
    const auto note = [this](clang::QualType type) {
      if (type->isFunctionPointerType()) type = type->getPointeeType();
      if (type->isFunctionProtoType()) found.types.insert(type.getCanonicalType().getTypePtr());
    };
    if (const auto* name = llvm::dyn_cast<clang::TypedefNameDecl>(decl)) note(name->getUnderlyingType());
    if (!own) return;
    if (const auto* field = llvm::dyn_cast<clang::FieldDecl>(decl)) note(field->getType());
    if (const auto* function = llvm::dyn_cast<FunctionDecl>(decl))
      for (const clang::ParmVarDecl* parameter : function->parameters()) note(parameter->getType());
  }

  // A variable of a lambda's own type is a name for it, also in a template, where the type is not known yet.
  void LookAtValue(const clang::VarDecl* variable) {
    if (LambdaOf(variable->getType()) || variable->getType()->getContainedAutoType())
      Enter(variable->getInit());
    else
      Visit(variable->getInit());
  }

  // What is called here, or once by what is called here.
  void Enter(const Expr* expr) {
    if (!expr || !NamedBy(expr)) return Visit(expr);
    if (const auto* lambda = llvm::dyn_cast_or_null<clang::LambdaExpr>(Strip(expr))) VisitLambda(lambda);
  }

  void VisitLambda(const clang::LambdaExpr* lambda) {
    for (const Expr* init : lambda->capture_inits()) Enter(init);
    Visit(lambda->getBody());
  }

  bool CallsAtOnce(const FunctionDecl* callee, unsigned index) const {
    if (!callee) return false;
    if (callee->isExternC() && StartsOnce(callee)) return true;
    if (IsInStd(callee)) return !llvm::isa<clang::CXXMethodDecl>(callee) && !Keeps(callee);
    return scope_.Contains(callee) && index < callee->getNumParams() &&
           LambdaOf(callee->getParamDecl(index)->getType());
  }

  // `std::ranges::for_each` and its kin are objects.
  static bool IsAlgorithmObject(const FunctionDecl* callee) {
    return callee && callee->getOverloadedOperator() == clang::OO_Call && IsInStd(callee);
  }

  // The same where a template does not tell yet which function it is.
  static bool IsOpenAlgorithm(const clang::CallExpr* call) {
    const Expr* callee = call->getCallee()->IgnoreParenImpCasts();
    if (const auto* names = llvm::dyn_cast<clang::UnresolvedLookupExpr>(callee))
      return llvm::any_of(names->decls(), [](const clang::NamedDecl* one) {
        const FunctionDecl* function = one->getUnderlyingDecl()->getAsFunction();
        return function && IsInStd(function) && !Keeps(function);
      });
    const auto* object = llvm::dyn_cast<clang::DeclRefExpr>(callee);
    return object && call->isTypeDependent() && llvm::isa<clang::VarDecl>(object->getDecl()) &&
           IsInStd(object->getDecl());
  }

  void VisitCall(const clang::CallExpr* call) {
    const bool operates = llvm::isa<clang::CXXOperatorCallExpr>(call);
    const FunctionDecl* callee = call->getDirectCallee();
    const bool open_algorithm = IsOpenAlgorithm(call);
    const auto* member = llvm::dyn_cast<clang::MemberExpr>(call->getCallee()->IgnoreParenImpCasts());
    // A lambda becomes a pointer.
    if (member && llvm::isa_and_nonnull<clang::CXXConversionDecl>(callee))
      Visit(member->getBase());
    else if (!operates)
      Enter(member ? member->getBase() : call->getCallee());
    for (unsigned i = 0; i < call->getNumArgs(); ++i) {
      const bool called = open_algorithm || (operates ? i == 0 || IsAlgorithmObject(callee) : CallsAtOnce(callee, i));
      if (called)
        Enter(call->getArg(i));
      else
        Visit(call->getArg(i));
    }
  }

  void Visit(const Stmt* stmt) {
    if (!stmt || llvm::isa<clang::UnaryExprOrTypeTraitExpr, clang::CXXNoexceptExpr, clang::CXXTypeidExpr>(stmt)) return;
    if (const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt)) return VisitCall(call);
    if (const auto* declared = llvm::dyn_cast<clang::DeclStmt>(stmt)) {
      for (const clang::Decl* decl : declared->decls()) LookAt(decl);
      return;
    }
    const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(stmt);
    const auto* lambda = llvm::dyn_cast<clang::LambdaExpr>(stmt);
    if (use || lambda)
      if (const FunctionDecl* named = NamedBy(llvm::cast<Expr>(stmt)); named && GetsSomething(named))
        found.kept.insert(named->getCanonicalDecl());
    if (lambda) return VisitLambda(lambda);
    if (const auto* made = llvm::dyn_cast<clang::CXXConstructExpr>(stmt);
        made && IsThread(made->getConstructor()->getParent())) {
      for (const Expr* argument : made->arguments()) Enter(argument);
      return;
    }
    for (const Stmt* child : stmt->children()) Visit(child);
  }

  const Scope& scope_;
};

}  // namespace

bool Handlers::MayBeKeptElsewhere(const FunctionDecl* function) const {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
  return function->isExternallyVisible() && !function->isInlined() && !function->isTemplated() && !function->isMain() &&
         !(method && method->isInstance()) && function->getNumParams() > 0 &&
         types.contains(function->getType().getCanonicalType().getTypePtr());
}

std::string MarkOf(const std::string& function) { return "csnake_h" + model::ToHex(model::Hash(function)); }

std::string DeclareMark(const std::string& function) {
  return "__attribute__((weak, visibility(\"default\"))) char " + MarkOf(function);
}

const FunctionDecl* FunctionNamedBy(const Expr* expr) { return NamedBy(expr); }

Handlers FindHandlers(const clang::ASTContext& context, const Scope& scope) {
  Finder finder(scope);
  finder.LookWithin(context.getTranslationUnitDecl());
  return std::move(finder.found);
}

bool OverridesOutside(const Scope& scope, const FunctionDecl* function) {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
  return method && !llvm::isa<clang::CXXDestructorDecl>(method) &&
         llvm::any_of(method->overridden_methods(), [&](const clang::CXXMethodDecl* base) {
           return !scope.Contains(base) || OverridesOutside(scope, base);
         });
}

}  // namespace csnake::instrument

#include "instrument/sites/switch_facts.h"

#include <algorithm>
#include <optional>

#include "instrument/sites/status_types.h"
#include "instrument/sites/switch_tests.h"
#include "instrument/sites/texts.h"
#include "instrument/sites/waits.h"
#include "instrument/sites/words.h"
#include "model/code/failure_switches.h"

namespace csnake::instrument {
namespace {

using clang::CallExpr;
using clang::Expr;
using clang::FunctionDecl;
using clang::Stmt;

const FunctionDecl* CalleeOf(const Stmt* stmt) {
  const auto* call = llvm::dyn_cast_or_null<CallExpr>(stmt);
  return call ? call->getDirectCallee() : nullptr;
}

bool IsText(clang::QualType type) {
  type = type.getNonReferenceType();
  const clang::CXXRecordDecl* record = type->getAsCXXRecordDecl();
  return IsStd(record, "basic_string") || IsStd(record, "basic_string_view") ||
         ((type->isPointerType() || type->isArrayType()) && type->getPointeeOrArrayElementType()->isCharType());
}

bool TakesText(const FunctionDecl* function) {
  return std::ranges::any_of(function->parameters(), [](const auto* taken) { return IsText(taken->getType()); });
}

bool ComparesTexts(const FunctionDecl* callee) {
  return IsNamed(callee, {"strcmp", "strncmp", "strcasecmp", "strncasecmp", "strstr"});
}

bool ParsesText(const FunctionDecl* callee) {
  return IsNamed(callee, {"getenv", "secure_getenv", "atoi", "atol", "atoll", "atof", "strtol", "strtoll", "strtoul",
                          "strtoull", "strtod", "stoi", "stol", "stod"});
}

bool IsOfText(const Stmt* value) {
  return !ForEachStmt(value, [](const Stmt* part) { return !CalleeOf(part) || !ParsesText(CalleeOf(part)); });
}

// `!strcmp(word, "crash")`, `word == "crash"`, `getenv("CRASH")`
bool AsksForCommand(const Expr* condition) {
  return ReadsEnvironment(condition) || !ForEachStmt(condition, [](const Stmt* part) {
           const FunctionDecl* callee = CalleeOf(part);
           return !callee || !HasText(part) ||
                  !(ComparesTexts(callee) || callee->getOverloadedOperator() == clang::OO_EqualEqual);
         });
}

// Whether calls of the function could do nothing but set switches: they are told numbers and names.
bool MayBeSetter(const FunctionDecl* function) {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
  if (!function->getDeclName().isIdentifier() || function->isMain() || (method && method->isVirtual())) return false;
  return std::ranges::all_of(function->parameters(), [](const clang::ParmVarDecl* parameter) {
    return MayBeSwitch(parameter->getType()) || IsText(parameter->getType());
  });
}

const Stmt* LastOf(const Stmt* branch) {
  const auto* block = llvm::dyn_cast<clang::CompoundStmt>(branch);
  if (block && !block->body_empty()) return LastOf(block->body_back());
  const auto* expr = llvm::dyn_cast<Expr>(branch);
  return expr ? Strip(expr) : branch;
}

bool Crashes(const Stmt* branch, int depth = 1) {
  const FunctionDecl* callee = CalleeOf(LastOf(branch));
  const FunctionDecl* definition = nullptr;
  return callee && (callee->isNoReturn() || IsNamed(callee, {"raise"}) ||
                    (depth > 0 && callee->hasBody(definition) && Crashes(definition->getBody(), depth - 1)));
}

bool OnlySleeps(const Stmt* branch) {
  const auto* block = llvm::dyn_cast<clang::CompoundStmt>(branch);
  const FunctionDecl* callee = block && block->size() > 1 ? nullptr : CalleeOf(LastOf(branch));
  return callee && IsSleep(callee);
}

// A field that a parameter or a local leads to may be that of a message, which is filled byte by byte.
bool ReadsOnlyGlobals(const Expr* condition) {
  return ForEachStmt(condition, [](const Stmt* part) {
    const auto* expr = llvm::dyn_cast<Expr>(part);
    return !llvm::isa<clang::CXXThisExpr>(part) && !(llvm::isa<clang::DeclRefExpr>(part) && LocalOf(expr));
  });
}

// `assert(x == 0)` is `if (!(x == 0)) abort();`, and it says that the program never gets there.
bool IsAssertion(const Expr* condition) {
  return !ForEachStmt(condition, [](const Stmt* part) {
    const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(part);
    if (!unary || unary->getOpcode() != clang::UO_LNot ||
        !llvm::isa<clang::ParenExpr>(unary->getSubExpr()->IgnoreImpCasts()))
      return true;
    const Expr* claim = Strip(unary->getSubExpr());
    return SwitchesNeeded(claim, false).empty();
  });
}

// Of an object of the program, and of a pointer to one, only the fields count.
bool OnlyLeadsToFields(const clang::ValueDecl* variable) {
  const clang::RecordDecl* record =
      variable->getType().getNonReferenceType()->getPointeeOrArrayElementType()->getAsRecordDecl();
  return record && !IsInStd(record);
}

struct Write {
  const Expr* target = nullptr;
  const Expr* value = nullptr;  // Null: it is computed from the target.
  bool down = false;
};

Write WriteIn(const Stmt* stmt) {
  if (const Expr* counted = CountedDown(stmt)) return {counted, nullptr, true};
  if (const auto [target, value] = AssignmentOf(stmt); target) return {target, value};
  if (const auto* bits = llvm::dyn_cast<clang::BinaryOperator>(stmt); bits && bits->getOpcode() == clang::BO_OrAssign)
    return {bits->getLHS(), bits->getRHS()};
  const auto* call = llvm::dyn_cast<clang::CXXMemberCallExpr>(stmt);
  if (call && call->getMethodDecl() && call->getNumArgs() > 0 && IsNamed(call->getMethodDecl(), {"store", "exchange"}))
    return {call->getImplicitObjectArgument(), call->getArg(0)};
  return {WrittenBy(stmt)};
}

// The variables and results that a function reads; nothing when it does more than look them up.
std::optional<SwitchNames> LookedUpBy(const Scope& scope, const FunctionDecl* function) {
  SwitchNames names;
  const bool looks =
      !function->getReturnType()->isVoidType() && ForEachStmt(function->getBody(), [&](const Stmt* stmt) {
        if (const Write write = WriteIn(stmt); write.target && !LocalOf(Strip(write.target))) return false;
        if (llvm::isa<clang::MemberExpr, clang::DeclRefExpr>(stmt))
          if (const clang::ValueDecl* stored = StoredIn(llvm::cast<Expr>(stmt)); stored && !OnlyLeadsToFields(stored))
            names.insert(SwitchName(stored));
        if (!llvm::isa<CallExpr>(stmt)) return !llvm::isa<clang::LambdaExpr, clang::CXXThrowExpr>(stmt);
        const FunctionDecl* callee = CalleeOf(stmt);
        if (!callee || IsClock(callee)) return false;
        if (WordsSayChance(callee)) return true;
        if (scope.Contains(callee) && !IsCompilerBuiltin(callee)) return names.insert(ResultName(callee)), true;
        if (ReadsEnvironment(stmt)) names.insert(ReadsOrderedFault(stmt) ? kOrderedFault : kEnvironment);
        const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(callee);
        return (IsInStd(callee) && (!method || method->isConst())) || ComparesTexts(callee) || ParsesText(callee) ||
               IsCompilerBuiltin(callee) ||
               IsNamed(callee,
                       {"find", "begin", "end", "lock", "unlock", "pthread_mutex_lock", "pthread_mutex_unlock"});
      });
  return looks && !names.empty() ? std::optional(std::move(names)) : std::nullopt;
}

class Finder {
 public:
  Finder(clang::ASTContext& context, const Scope& scope) : context_(context), scope_(scope) {}

  model::Flows Find() && {
    AddVariables(context_.getTranslationUnitDecl());
    ForEachFunction(context_, scope_, [this](const FunctionDecl* function) { AddFunction(function); });
    return std::move(flows_);
  }

 private:
  // What leads to a statement.
  struct Around {
    bool command = false;  // The nearest branch asks for a word.
    bool conditional = false;
    SwitchNames on = {};
  };

  void AddVariables(const clang::DeclContext* owner) {
    for (const clang::Decl* decl : owner->decls()) {
      if (!llvm::isa<clang::LinkageSpecDecl>(decl) && !scope_.Contains(decl)) continue;
      if (const auto* variable = llvm::dyn_cast<clang::VarDecl>(decl)) AddStart(variable, variable->getInit());
      if (const auto* field = llvm::dyn_cast<clang::FieldDecl>(decl)) AddStart(field, field->getInClassInitializer());
      if (llvm::isa<clang::NamespaceDecl, clang::RecordDecl, clang::LinkageSpecDecl>(decl))
        AddVariables(llvm::cast<clang::DeclContext>(decl));
    }
  }

  // A switch begins off, or as the environment says.
  void AddStart(const clang::ValueDecl* variable, const Expr* value) {
    if (!value) return;
    if (ReadsEnvironment(value)) return AddEnvironment(SwitchName(variable), value);
    if (MayBeSwitch(variable->getType()) && !IsOff(value)) Add(model::kSetByProgram, SwitchName(variable));
    ForEachStmt(value, [this](const Stmt* part) { return AddCall(part, model::kSetByProgram), AddFields(part), true; });
  }

  void AddEnvironment(const std::string& name, const Expr* value) {
    if (ReadsOrderedFault(value)) Add(model::kMakesFaults, name);
  }

  // `{.failed = 1}`
  void AddFields(const Stmt* stmt) {
    const auto* list = llvm::dyn_cast<clang::InitListExpr>(stmt);
    if (!list || list->getType().isNull() || list->isTypeDependent()) return;
    const clang::RecordDecl* record = list->getType()->getAsRecordDecl();
    if (!record || !scope_.Contains(record)) return;
    const auto* derived = llvm::dyn_cast<clang::CXXRecordDecl>(record);
    unsigned index = derived ? derived->getNumBases() : 0;
    for (const clang::FieldDecl* field : record->fields()) {
      if (field->isUnnamedBitField()) continue;
      if (index >= list->getNumInits()) return;
      const Expr* value = list->getInit(index++);
      if (MayBeSwitch(field->getType()) && !IsOff(value) && !IsOfText(value))
        Add(model::kSetByProgram, SwitchName(field));
    }
  }

  bool IsOff(const Expr* value) const {
    return ForEachStmt(value, [this](const Stmt* part) {
      if (const auto* real = llvm::dyn_cast<clang::FloatingLiteral>(part)) return real->getValue().isZero();
      if (llvm::isa<clang::IntegerLiteral, clang::CXXBoolLiteralExpr, clang::DeclRefExpr>(part))
        return ConstantOf(context_, llvm::cast<Expr>(part)) == 0;
      return !llvm::isa<clang::MemberExpr, CallExpr>(part);
    });
  }

  void AddFunction(const FunctionDecl* function) {
    function_ = function;
    if (const auto* constructor = llvm::dyn_cast<clang::CXXConstructorDecl>(function))
      for (const clang::CXXCtorInitializer* initializer : constructor->inits())
        if (initializer->isWritten() && initializer->getAnyMember())
          AddStart(initializer->getAnyMember(), initializer->getInit());
    const auto read = function->getDeclName().isIdentifier() ? LookedUpBy(scope_, function) : std::nullopt;
    looks_up_ = read.has_value();
    registers_ = TakesText(function) && ForEachStmt(function->getBody(), [this](const Stmt* stmt) {
                   const FunctionDecl* callee = CalleeOf(stmt);
                   return !callee || !scope_.Contains(callee) || IsCompilerBuiltin(callee);
                 });
    if (read) flows_[model::SetThrough(ResultName(function))].insert(read->begin(), read->end());
    if (WordsSayInjection(function)) Add(model::kSureSwitches, ResultName(function));
    Walk(function->getBody(), {});
  }

  void Walk(const Stmt* stmt, const Around& around) {
    if (!stmt || llvm::isa<clang::LambdaExpr, clang::UnaryExprOrTypeTraitExpr>(stmt)) return;
    if (const auto* branch = llvm::dyn_cast<clang::IfStmt>(stmt); branch && branch->getCond())
      return WalkBranch(branch, around);
    if (const auto* declared = llvm::dyn_cast<clang::DeclStmt>(stmt))
      for (const clang::Decl* decl : declared->decls())
        if (const auto* variable = llvm::dyn_cast<clang::VarDecl>(decl); variable && variable->isStaticLocal())
          AddStart(variable, variable->getInit());
    if (const Write write = WriteIn(stmt);
        write.target && StoredIn(write.target) && MayBeSwitch(Strip(write.target)->getType())) {
      AddWrite(write, around);
      WalkBelow(write.target, around);
      const auto* assignment = llvm::dyn_cast<clang::BinaryOperator>(stmt);
      return Walk(assignment ? assignment->getRHS() : write.value, around);
    }
    const auto* expr = llvm::dyn_cast<Expr>(stmt);
    if (const clang::ValueDecl* stored = expr && !expr->isTypeDependent() ? StoredIn(expr) : nullptr) {
      if (!OnlyLeadsToFields(stored)) AddUse(stored, expr, around);
      return WalkBelow(expr, around);
    }
    if (const auto* call = llvm::dyn_cast<CallExpr>(stmt); call && call->getDirectCallee()) {
      if (WordsSayInjection(call->getDirectCallee())) Add(model::kSureSwitches, ResultName(call->getDirectCallee()));
      // `Arm(getenv("ARMED"))` is not the program's own doing.
      if (ReadsEnvironment(call)) return AddEnvironment(kOrderedFault, call);
    }
    AddCall(stmt, around.command ? model::kSetByText : model::kSetByProgram);
    AddFields(stmt);
    for (const Stmt* child : stmt->children()) Walk(child, around);
  }

  // The object and the index that lead to a variable.
  void WalkBelow(const Expr* stored, const Around& around) {
    stored = Strip(stored);
    if (const auto* element = llvm::dyn_cast<clang::ArraySubscriptExpr>(stored)) {
      WalkBelow(element->getLHS(), around);
      Walk(element->getRHS(), around);
    } else if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(stored)) {
      Walk(member->getBase(), around);
    }
  }

  void WalkBranch(const clang::IfStmt* branch, const Around& around) {
    const Expr* condition = branch->getCond();
    const SwitchNames needed = SwitchesNeeded(condition, true);
    Around inner{AsksForCommand(condition), true, around.on};
    inner.on.insert(needed.begin(), needed.end());
    Walk(branch->getInit(), around);
    Walk(branch->getConditionVariableDeclStmt(), around);
    Walk(condition, inner);
    Walk(branch->getThen(), inner);
    Walk(branch->getElse(), {false, true, around.on});
    if (!needed.empty()) AddEvidence(branch, needed);
  }

  void AddEvidence(const clang::IfStmt* branch, const SwitchNames& needed) {
    const Expr* condition = branch->getCond();
    const Stmt* then = branch->getThen();
    const bool crashes = Crashes(then) && ReadsOnlyGlobals(condition) && !IsAssertion(condition);
    const bool leaves = NeverFallsThrough(then), alone = needed.size() == 1;
    for (const std::string& name : needed) {
      if (name == kEnvironment) continue;
      const bool looked_up = name.ends_with("()") && HasText(condition) && ReadsOnlyGlobals(condition);
      if (looked_up || (alone && (crashes || (leaves && DrawsLots(condition)))))
        Add(model::kMakesFaults, name);
      else if (alone && (OnlySleeps(then) || (leaves && UsesUp(branch, name))))
        Add(model::kMayMakeFaults, name);
    }
  }

  // `if (armed) { armed = 0; return -1; }`
  bool UsesUp(const clang::IfStmt* branch, const std::string& name) const {
    const auto keeps = [&](const Stmt* stmt) {
      const Write write = WriteIn(stmt);
      const clang::ValueDecl* stored = write.target ? StoredIn(write.target) : nullptr;
      return !stored || !(write.down || (write.value && IsOff(write.value))) || SwitchName(stored) != name;
    };
    return !ForEachStmt(branch->getCond(), keeps) || !ForEachStmt(branch->getThen(), keeps);
  }

  void AddWrite(const Write& write, const Around& around) {
    const clang::ValueDecl* variable = StoredIn(write.target);
    const std::string name = SwitchName(variable);
    const Expr* value = write.value ? Strip(write.value) : nullptr;
    if (value && ReadsEnvironment(value)) return AddEnvironment(name, value);
    const bool constant = value && ConstantOf(context_, value);
    if (around.on.contains(name) && (write.down || constant)) return;
    if (value && IsOff(value)) return;
    if (value && (IsOfText(value) || (around.command && (constant || LocalOf(value)))))
      return Add(model::kSetByText, name);
    const bool given = constant || (value && llvm::isa_and_nonnull<clang::ParmVarDecl>(LocalOf(value)));
    AddSetter(name, (given && !around.conditional) || registers_);
  }

  void AddUse(const clang::ValueDecl* variable, const Expr* use, const Around& around) {
    const std::string name = SwitchName(variable);
    if (WordsSayInjection(variable))
      Add(model::kSureSwitches, name);
    else if (WordsSayTest(variable))
      Add(model::kMakesFaults, name);
    // Whoever gets more than a copy may change it, and so may whoever uses a table or a text.
    const bool reads = use->getType().isConstQualified() || (use->isPRValue() && MayBeSwitch(use->getType()));
    if (reads || looks_up_) return;
    if (around.command)
      Add(model::kSetByText, name);
    else
      AddSetter(name, !MayBeSwitch(use->getType()) || registers_);
  }

  // `as_told`: the function computes nothing that it stores, so its callers decide.
  void AddSetter(const std::string& name, bool as_told) {
    if (as_told && MayBeSetter(function_))
      flows_[model::SetThrough(name)].insert(SwitchName(function_));
    else
      Add(model::kSetByProgram, name);
  }

  void AddCall(const Stmt* stmt, const char* list) {
    const clang::ValueDecl* named = nullptr;
    if (const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(stmt)) named = use->getDecl();
    if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(stmt)) named = member->getMemberDecl();
    const auto* function = llvm::dyn_cast_or_null<FunctionDecl>(named);
    if (function && scope_.Contains(function) && MayBeSetter(function)) Add(list, SwitchName(function));
  }

  void Add(const char* list, const std::string& name) { flows_[list].insert(name); }

  clang::ASTContext& context_;
  const Scope& scope_;
  const FunctionDecl* function_ = nullptr;
  bool looks_up_ = false;   // Of `function_`: LookedUpBy().
  bool registers_ = false;  // It is given a name and calls nothing of the program, as what enters a name in a table.
  model::Flows flows_;
};

}  // namespace

model::Flows SwitchFacts(clang::ASTContext& context, const Scope& scope) { return Finder(context, scope).Find(); }

void NoteSwitches(model::SiteId site, std::set<std::string> names, model::Flows& flows) {
  if (!names.empty()) flows[model::SwitchedBy(site)].merge(names);
}

void NoteSwitchFunction(const model::Site& site, const FunctionDecl* function, model::Flows& flows) {
  if (site.kind == model::Kind::kBranch || !site.excluded.empty()) return;
  // Beside the search for a name, a function that reads a switch may check its arguments.
  const bool searches = site.kind == model::Kind::kDelay && TakesText(function) &&
                        flows.contains(model::SetThrough(ResultName(function)));
  if (searches || WordsSayInjection(function)) NoteSwitches(site.id, {ResultName(function)}, flows);
}

}  // namespace csnake::instrument

#include "instrument/sites/detectors.h"

#include <clang/AST/StmtCXX.h>

#include <algorithm>
#include <array>

#include "instrument/sites/conditions.h"
#include "instrument/sites/guards.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::Stmt;
using model::Reaction;
using Kind = Subject::Kind;

constexpr const char* kOnlyNumbers =
    "compares numbers that are no time, size, count or limit as far as the source tells";

// What guarded code does, as far as it could be handling.
struct Effects {
  bool leaves = false;   // Control does not come out at its end.
  bool selects = false;  // ... because it returns a value.
  bool skips = false;    // ... and nothing else happens, but `continue` or `break`.
  bool writes = false;   // Something that outlives the function's own variables.
  bool changes = false;  // Calls what may change an object: queue.push(x), close_client(c).
  bool calls = false;    // Calls anything else.
  bool asks = false;     // ... and that is a function of the program which does more than print.
  bool sets = false;     // Assigns a variable of the function.
  bool flags = false;    // ... and the value is a constant, or one more.
};

// The variable or field that is assigned, without subscripts, members and dereferences.
bool OutlivesCall(const Expr* target) {
  for (target = Strip(target);;) {
    if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(target)) {
      if (member->isArrow()) return true;
      target = Strip(member->getBase());
    } else if (const auto* element = llvm::dyn_cast<clang::ArraySubscriptExpr>(target)) {
      target = Strip(element->getBase());
    } else {
      break;
    }
  }
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(target);
  const auto* variable = use ? llvm::dyn_cast<clang::VarDecl>(use->getDecl()) : nullptr;
  return !variable || !variable->hasLocalStorage() || variable->getType()->isReferenceType() ||
         use->refersToEnclosingVariableOrCapture();
}

// `release(client)`, `release(*client)`: what a function of the program gets to change, as an object
// gets a method that is not const.
bool MayChangeAnArgument(const clang::CallExpr* call, const clang::FunctionDecl* callee) {
  if (callee->getASTContext().getSourceManager().isInSystemHeader(callee->getLocation())) return false;
  for (unsigned i = 0; i < std::min(call->getNumArgs(), callee->getNumParams()); ++i) {
    const clang::QualType type = callee->getParamDecl(i)->getType();
    const clang::QualType object =
        type->isPointerType() || type->isLValueReferenceType() ? type->getPointeeType() : clang::QualType();
    if (object.isNull() || object.isConstQualified() || !object->isRecordType()) continue;
    const Expr* argument = Strip(call->getArg(i));
    const auto* address = llvm::dyn_cast<clang::UnaryOperator>(argument);
    if (address && address->getOpcode() == clang::UO_AddrOf)
      argument = address->getSubExpr();
    else if (type->isPointerType())
      return true;  // What a pointer leads to outlives the call, as far as can be told.
    if (OutlivesCall(argument)) return true;
  }
  return false;
}

void NoteCall(const clang::CallExpr* call, Effects& effects) {
  const clang::FunctionDecl* callee = call->getDirectCallee();
  if (const auto* assigns = llvm::dyn_cast<clang::CXXOperatorCallExpr>(call)) {
    const bool steps = assigns->getOperator() == clang::OO_PlusPlus || assigns->getOperator() == clang::OO_MinusMinus;
    if (assigns->isAssignmentOp() || steps) effects.writes |= OutlivesCall(assigns->getArg(0));
    effects.sets |= assigns->isAssignmentOp() || steps;
    effects.asks |= assigns->getOperator() == clang::OO_Call;
    return;
  }
  const auto* member = llvm::dyn_cast<clang::CXXMemberCallExpr>(call);
  const clang::CXXMethodDecl* method = member ? member->getMethodDecl() : nullptr;
  if (!method) {
    if (callee && MayChangeAnArgument(call, callee)) effects.changes = true;
    effects.asks |= !callee || (!callee->isVariadic() && callee->getBuiltinID() == 0 &&
                                !callee->getASTContext().getSourceManager().isInSystemHeader(callee->getLocation()));
    effects.calls |= !callee || callee->getBuiltinID() == 0 || !callee->isInStdNamespace();
    return;
  }
  if (!method->isConst() && OutlivesCall(member->getImplicitObjectArgument()))
    effects.changes = true;
  else
    effects.calls = true;
  effects.asks |= !IsInStd(method) || !method->isConst();
}

Effects EffectsOf(const Stmt* guarded) {
  Effects effects;
  if (!guarded) return effects;
  effects.leaves = NeverFallsThrough(guarded);
  ForEachStmt(guarded, [&](const Stmt* stmt) {
    if (const Expr* target = WrittenBy(stmt)) effects.writes |= OutlivesCall(target);
    if (WrittenBy(stmt)) {
      const auto* assign = llvm::dyn_cast<clang::BinaryOperator>(stmt);
      effects.sets = true;
      effects.flags |= !assign || Conditions::IsConfiguration(assign->getRHS());
    }
    if (llvm::isa<clang::CXXDeleteExpr>(stmt)) effects.changes = true;
    if (const auto* call = llvm::dyn_cast<clang::CallExpr>(stmt)) NoteCall(call, effects);
    const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt);
    effects.selects |= returned && returned->getRetValue();
    return true;
  });
  const Stmt* only = guarded;
  if (const auto* block = llvm::dyn_cast<clang::CompoundStmt>(guarded); block && block->size() == 1)
    only = block->body_front();
  effects.skips = llvm::isa<clang::ContinueStmt, clang::BreakStmt>(only);
  return effects;
}

// `if (x > most) x = most;`
bool IsClamp(const Stmt* guarded, const Expr* condition) {
  if (const auto* block = llvm::dyn_cast_or_null<clang::CompoundStmt>(guarded); block && block->size() == 1)
    guarded = block->body_front();
  const auto* expr = llvm::dyn_cast_or_null<Expr>(guarded);
  const auto* assign = expr ? llvm::dyn_cast<clang::BinaryOperator>(Strip(expr)) : nullptr;
  const auto* compare = llvm::dyn_cast<clang::BinaryOperator>(Strip(condition));
  if (!assign || assign->getOpcode() != clang::BO_Assign || !compare || !compare->isRelationalOp()) return false;
  const auto same = [](const Expr* a, const Expr* b) {
    const auto decl = [](const Expr* e) -> const clang::ValueDecl* {
      const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(Strip(e));
      const auto* member = llvm::dyn_cast<clang::MemberExpr>(Strip(e));
      return use ? use->getDecl() : member ? member->getMemberDecl() : nullptr;
    };
    return decl(a) && decl(a) == decl(b);
  };
  return same(assign->getLHS(), compare->getLHS()) || same(assign->getLHS(), compare->getRHS());
}

bool LooksOnly(const clang::FunctionDecl* function) {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
  return method && method->isConst() && !method->getParent()->isLambda();
}

struct Handled {
  Reaction reaction = Reaction::kNone;
  const char* words = "";  // The end of "what it guards ...".

  bool empty() const { return reaction == Reaction::kNone; }
};

// Why what is done is handling ("...and leaves early"), or empty when it is not; then `reason` says what it is.
Handled Handling(const Effects& effects, const Subject& subject, const clang::FunctionDecl* function,
                 std::string& reason) {
  const bool acts = effects.writes || effects.changes || effects.calls;
  const bool surely_time = subject.kind >= Kind::kTime && subject.values.empty();
  if (effects.selects && (LooksOnly(function) || (!acts && !surely_time))) {
    reason = "selects the value that is returned";
    return {};
  }
  if (effects.skips && subject.kind == Kind::kState) {
    reason = "only skips an element";
    return {};
  }
  if (subject.local && !acts) {
    reason = "only ends a loop";
    return {};
  }
  if (effects.leaves && acts) return {Reaction::kGivesUp, "leaves early after handling it"};
  if (effects.leaves) return {Reaction::kOnlyLeaves, "leaves early"};
  if (effects.writes) return {Reaction::kHandles, "changes a state"};
  if (effects.changes) return {Reaction::kHandles, "changes an object"};
  if (effects.calls && subject.kind >= Kind::kTime) return {Reaction::kHandles, "calls what handles it"};
  reason =
      effects.calls ? "guards calls alone, and leaves no state behind" : "guards nothing that outlives the function";
  return {};
}

// Whether the condition compares a variable of the function's own that the loop changes: a walk over
// elements, which waits for nobody.
bool ComparesOwnProgress(const Expr* condition, const Stmt* body) {
  std::set<const clang::ValueDecl*> compared;
  ForEachStmt(condition, [&](const Stmt* stmt) {
    const auto* comparison = llvm::dyn_cast<clang::BinaryOperator>(stmt);
    if (!comparison || !comparison->isComparisonOp()) return true;
    ForEachStmt(comparison, [&](const Stmt* part) {
      const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(part);
      if (use && !OutlivesCall(use)) compared.insert(use->getDecl());
      return true;
    });
    return true;
  });
  const auto keeps = [&](const Stmt* stmt) {
    const Expr* target = WrittenBy(stmt);
    const auto* use = target ? llvm::dyn_cast<clang::DeclRefExpr>(Strip(target)) : nullptr;
    return !use || !compared.contains(use->getDecl());
  };
  return !ForEachStmt(condition, keeps) || !ForEachStmt(body, keeps);
}

const Expr* ConditionAndBranches(const Stmt* owner, const Stmt*& then, const Stmt*& otherwise) {
  if (const auto* s = llvm::dyn_cast<clang::IfStmt>(owner))
    return then = s->getThen(), otherwise = s->getElse(), s->getCond();
  if (const auto* s = llvm::dyn_cast<clang::WhileStmt>(owner)) return then = s->getBody(), s->getCond();
  if (const auto* s = llvm::dyn_cast<clang::DoStmt>(owner)) return then = s->getBody(), s->getCond();
  return nullptr;
}

// `break` out of `do { } while (0)` leaves out the rest of the body: that is what the condition decides about.
Effects EffectsOfBranch(const Stmt* branch, const Stmt* once) {
  const Stmt* only = branch;
  if (const auto* block = llvm::dyn_cast_or_null<clang::CompoundStmt>(branch); block && block->size() == 1)
    only = block->body_front();
  if (!once || !only || !llvm::isa<clang::BreakStmt>(only)) return EffectsOf(branch);
  Effects effects = EffectsOf(once);
  effects.leaves = false;
  return effects;
}

Detector Judge(const Subject& subject, const Guarding& guarding) {
  const Stmt* then = nullptr;
  const Stmt* otherwise = nullptr;
  const Expr* condition = ConditionAndBranches(guarding.owner, then, otherwise);
  if (subject.kind == Kind::kNone && !subject.numbers)
    return subject.unfit.empty() ? Detector{} : Detector{subject.unfit, ""};
  const std::string looks = "looks at " + std::string(ToText(subject.Checks()));
  if (subject.kind != Kind::kNone) {
    if (guarding.error) return {looks + ", but guards an error, which is hooked", ""};
    if (guarding.predicate) return {looks + ", but asks a predicate, which is hooked", ""};
    if (!llvm::isa<clang::IfStmt>(guarding.owner)) {
      if (subject.kind < Kind::kSize ||
          ((subject.kind == Kind::kSize || !subject.values.empty()) && ComparesOwnProgress(condition, then)))
        return {looks + ", but bounds a loop", ""};
      return {"", looks + ", and a loop waits for it", {subject.Checks(), Reaction::kWaits}};
    }
    if (IsClamp(then, condition)) return {looks + ", but only takes the smaller or larger one", ""};
  }
  std::string reason;
  Handled handling = Handling(EffectsOfBranch(then, guarding.once), subject, guarding.function, reason);
  if (handling.empty() && otherwise)
    handling = Handling(EffectsOfBranch(otherwise, guarding.once), subject, guarding.function, reason);
  if (subject.kind != Kind::kNone)
    return handling.empty()
               ? Detector{looks + ", but " + reason, ""}
               : Detector{"", looks + ", and what it guards " + handling.words, {subject.Checks(), handling.reaction}};
  const bool covered = guarding.error || guarding.predicate || !llvm::isa<clang::IfStmt>(guarding.owner);
  return handling.empty() || covered ? Detector{} : Detector{kOnlyNumbers, ""};
}

// By what the condition looks at, and by whether what it guards is handling.
Detector JudgeHandling(const Subject& subject, const Guarding& guarding) {
  Detector seen = Judge(subject, guarding);
  if (subject.kind >= Kind::kTime || subject.values.empty()) return seen;
  Detector timed = Judge({Kind::kTime, false, "", false, subject.values}, guarding);
  if (timed.verdict != "") return seen;
  timed.values = subject.values;
  timed.excluded = seen.verdict.value_or(kOnlyNumbers);
  timed.otherwise = seen.basis;
  timed.otherwise_role = seen.role;
  return timed;
}

bool IsBound(Kind checks) { return checks == Kind::kTime || checks == Kind::kWait || checks == Kind::kLimit; }

Detector Hooked(Kind checks, Handled handling) {
  return {"", "looks at " + std::string(ToText(checks)) + ", and " + handling.words, {checks, handling.reaction}};
}

// Another fault point stands for it.
Detector Covered(Kind checks, const char* why) {
  return {"looks at " + std::string(ToText(checks)) + ", but " + why, ""};
}

Detector Missing(Kind checks, const char* why) {
  Detector detector = Covered(checks, why);
  detector.role.checks = checks;
  return detector;
}

// How guarded code changes what the program does. Of numbers that only may be times, a computed local does not count,
// because each hook in arithmetic would cost time.
Handled Change(const Effects& effects, const Guarding& guarding, bool sure) {
  const bool acts = effects.writes || effects.changes || effects.calls;
  if (effects.leaves && (acts || guarding.error))
    return {Reaction::kGivesUp, "what it guards leaves early with an answer"};
  if (effects.leaves) return {Reaction::kOnlyLeaves, "what it guards leaves early"};
  if (guarding.error || effects.selects) return {Reaction::kGivesUp, "what it guards may leave early"};
  if (effects.writes || effects.changes) return {Reaction::kHandles, "what it guards changes a state"};
  if (effects.flags || (sure && effects.sets)) return {Reaction::kHandles, "what it guards sets a variable"};
  return effects.asks ? Handled{Reaction::kHandles, "what it guards calls what handles it"} : Handled{};
}

// A branch that compares with a clock or a limit, as `checks` says.
Detector JudgeBound(Kind checks, const Subject& subject, const Guarding& guarding, bool sure) {
  const Stmt* then = nullptr;
  const Stmt* otherwise = nullptr;
  const Expr* condition = ConditionAndBranches(guarding.owner, then, otherwise);
  if (guarding.own_error) return Covered(checks, "guards an error, which is hooked");
  if (subject.orders) return Covered(checks, "only orders two elements");
  if (!llvm::isa<clang::IfStmt>(guarding.owner)) {
    if (checks != Kind::kWait && ComparesOwnProgress(condition, then)) return Covered(checks, "bounds a loop");
    return Hooked(checks, {Reaction::kWaits, "a loop waits for it"});
  }
  if (IsClamp(then, condition)) return Missing(checks, "only takes the smaller or larger one");
  const Effects effects = EffectsOfBranch(then, guarding.once);
  if (guarding.in_predicate && effects.selects && !effects.writes) {
    // A forced answer of the predicate would not bring what its loop waits for.
    if (guarding.polls && checks == Kind::kTime && !guarding.waits)
      return Hooked(checks, {Reaction::kGivesUp, "what it guards ends a loop that polls"});
    return Covered(checks, "selects the value of a predicate, which is hooked");
  }
  Handled change = Change(effects, guarding, sure);
  if (change.empty()) change = Change(EffectsOfBranch(otherwise, guarding.once), guarding, sure);
  if (!change.empty()) return Hooked(checks, change);
  return Missing(checks, effects.calls ? "guards calls alone, which print or are outside the program"
                                       : "guards nothing that outlives the function");
}

// `bound`, if other units show that one of `values` is a clock's or a wait's; else `otherwise`.
Detector DependingOn(const std::set<std::string>& values, Detector bound, const Detector& otherwise) {
  if (bound.verdict != "") {
    if (!otherwise.verdict || bound.role.checks == Kind::kNone) return otherwise;
    Detector listed = otherwise;
    if (bound.role.checks == Kind::kTime && listed.verdict != "") listed.values = values;
    return listed;
  }
  bound.values = values;
  bound.excluded = otherwise.verdict.value_or(kOnlyNumbers);
  bound.otherwise = otherwise.basis;
  bound.otherwise_role = otherwise.role;
  return bound;
}

// `a < b ? a : b`
bool SelectsOperand(const Stmt* user, const Expr* comparison, const clang::ASTContext& context) {
  const auto* choice = llvm::dyn_cast<clang::ConditionalOperator>(user);
  const auto sides = ComparisonIn(comparison);
  if (!choice || !sides) return false;
  const auto text = [&](const Expr* expr) { return TextOf(context, Strip(expr)->getSourceRange()); };
  return std::ranges::any_of(std::array{choice->getTrueExpr(), choice->getFalseExpr()}, [&](const Expr* arm) {
    return (text(arm).contains(text(sides->left)) && text(arm).contains(text(sides->right))) ||
           text(arm) == text(sides->left) || text(arm) == text(sides->right);
  });
}

Detector JudgeValue(Kind checks, const Subject& subject, const Comparing& comparing) {
  const bool returned = llvm::isa<clang::ReturnStmt>(comparing.user);
  const bool sorts =
      comparing.function->isOverloadedOperator() &&
      (comparing.function->getOverloadedOperator() != clang::OO_Call || comparing.function->getNumParams() > 1);
  // A sort with an order that contradicts itself leaves its range.
  if (subject.orders || sorts || (returned && comparing.in_predicate)) return {};
  if (const auto* loop = llvm::dyn_cast<clang::ForStmt>(comparing.user); loop && comparing.child == loop->getCond()) {
    if (ComparesOwnProgress(comparing.comparison, loop)) return {};
    return Hooked(checks, {Reaction::kWaits, "a loop waits for it"});
  }
  if (const auto* choice = llvm::dyn_cast<clang::ConditionalOperator>(comparing.user)) {
    // This is the form of `assert`.
    if (choice->getType()->isVoidType()) return Missing(checks, "only asserts it");
    if (SelectsOperand(choice, comparing.comparison, comparing.function->getASTContext()))
      return Missing(checks, "only takes the smaller or larger one");
  }
  if (comparing.in_predicate) return {};
  return Hooked(checks,
                {Reaction::kHandles, returned ? "its function returns the answer" : "the answer is used as a value"});
}

}  // namespace

Detector ClassifyComparison(const Subjects& subjects, const Comparing& comparing) {
  const Subject subject = subjects.Of(comparing.comparison);
  const Kind checks = subject.Checks();
  Detector detector;
  if (checks == Kind::kTime || checks == Kind::kLimit) detector = JudgeValue(checks, subject, comparing);
  if (!subject.values.empty())
    detector = DependingOn(subject.values, JudgeValue(Kind::kTime, subject, comparing), detector);
  detector.bound_only = detector.needs_source = true;
  return detector;
}

Detector ClassifyFailingCase(const std::vector<const Stmt*>& guarded, bool error) {
  if (error) return {"looks at a result, but guards an error, which is hooked", ""};
  Effects all;
  for (const Stmt* stmt : guarded) {
    const Effects effects = EffectsOf(stmt);
    all.leaves |= !ForEachStmt(stmt, [](const Stmt* part) {
      return !llvm::isa<clang::ReturnStmt, clang::GotoStmt, clang::ContinueStmt>(part);
    });
    all.writes |= effects.writes;
    all.changes |= effects.changes;
    all.calls |= effects.calls;
  }
  const char* does = all.leaves    ? "leaves early"
                     : all.writes  ? "changes a state"
                     : all.changes ? "changes an object"
                     : all.calls   ? "calls what handles it"
                                   : "";
  if (*does == 0) return {"looks at a result, but nothing that outlives the function follows its failure", ""};
  return {"",
          std::string("looks at a result, and the case of its failure ") + does,
          {Kind::kResult, all.leaves ? Reaction::kGivesUp : Reaction::kHandles}};
}

Detector ClassifyDetector(const Subjects& subjects, const Guarding& guarding) {
  const Stmt* then = nullptr;
  const Stmt* otherwise = nullptr;
  const Expr* condition = ConditionAndBranches(guarding.owner, then, otherwise);
  if (!condition || (condition->isTypeDependent() && !guarding.waits)) return {};
  const Subject subject = condition->isTypeDependent() ? Subject{} : subjects.Of(condition);
  const Detector handled = JudgeHandling(subject, guarding);
  const Kind checks = guarding.waits ? Kind::kWait : subject.Checks();
  const bool always = handled.verdict == "" && handled.excluded.empty();
  if (always && (!guarding.waits || handled.role.checks == Kind::kWait)) return handled;
  Detector detector = handled.values.empty() ? handled : Judge(subject, guarding);
  if (IsBound(checks)) {
    const Detector bound = JudgeBound(checks, subject, guarding, true);
    if (bound.verdict == "" || !always) detector = bound;
  }
  if (checks != Kind::kWait && !handled.values.empty())
    detector = DependingOn(handled.values, handled, detector);
  else if (checks != Kind::kWait && handled.verdict != "" && !guarding.wrappers.empty() && !IsBound(checks))
    detector = DependingOn(guarding.wrappers, JudgeBound(Kind::kWait, subject, guarding, true),
                           {detector.verdict.value_or("no timed wait decides what the call returns"), ""});
  else if (checks != Kind::kWait && checks != Kind::kTime && !subject.values.empty())
    detector = DependingOn(subject.values, JudgeBound(Kind::kTime, subject, guarding, false), detector);
  detector.bound_only = !handled.verdict;
  detector.needs_source = handled.verdict != "";
  return detector;
}

}  // namespace csnake::instrument

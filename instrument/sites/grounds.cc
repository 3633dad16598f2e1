#include "instrument/sites/grounds.h"

#include <clang/AST/StmtCXX.h>

#include <algorithm>
#include <ranges>

#include "instrument/sites/classify.h"
#include "instrument/sites/predicates.h"
#include "instrument/sites/status_types.h"

namespace csnake::instrument {
namespace {

using clang::Expr;
using clang::FunctionDecl;
using clang::Stmt;
using model::Checks;

const clang::VarDecl* LocalIn(const Expr* expr) {
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(Strip(expr));
  const auto* variable = use ? llvm::dyn_cast<clang::VarDecl>(use->getDecl()) : nullptr;
  return variable && variable->hasLocalStorage() && !variable->getType()->isReferenceType() ? variable : nullptr;
}

// A pointer, an iterator, an optional, a status: testing it asks whether something is there.
bool IsHandle(clang::QualType type) {
  const clang::CXXRecordDecl* record = type->getAsCXXRecordDecl();
  return type->isPointerType() || (record && !IsNamed(record, {"atomic", "__atomic_base", "duration", "time_point"}));
}

bool IsStatus(const clang::CXXRecordDecl* record) { return HasStatusShape(record) || HasErrorShape(record); }

// `reply.status == Status::kNotFound` picks a failure that no wait can prevent.
bool PicksOtherFailure(const Comparison& comparison) {
  const auto* use = llvm::dyn_cast<clang::DeclRefExpr>(Strip(comparison.right));
  const auto* enumerator = use ? llvm::dyn_cast<clang::EnumConstantDecl>(use->getDecl()) : nullptr;
  const auto* success = enumerator ? SuccessOf(llvm::cast<clang::EnumDecl>(enumerator->getDeclContext())) : nullptr;
  if (!success || success == enumerator) return false;
  const llvm::StringRef name = enumerator->getName();
  return !name.contains_insensitive("time") && !name.contains_insensitive("deadline") &&
         !name.contains_insensitive("expire");
}

bool ChoosesAnExit(const clang::IfStmt* branch) {
  const auto stays = [](const Stmt* stmt) {
    return !llvm::isa<clang::ReturnStmt, clang::GotoStmt, clang::CXXThrowExpr>(stmt);
  };
  return !ForEachStmt(branch->getThen(), stays) || !ForEachStmt(branch->getElse(), stays);
}

// Whether `condition` is the opposite of `wanted`, or of one of its alternatives.
bool Denies(const clang::ASTContext& context, const Expr* condition, const Expr* wanted) {
  wanted = Strip(wanted);
  const auto* either = llvm::dyn_cast<clang::BinaryOperator>(wanted);
  if (either && either->getOpcode() == clang::BO_LOr)
    return Denies(context, condition, either->getLHS()) || Denies(context, condition, either->getRHS());
  const std::string asked = TextOf(context, Strip(condition)->getSourceRange());
  const std::string awaited = TextOf(context, wanted->getSourceRange());
  return asked == "!" + awaited || awaited == "!" + asked;
}

// `changed.wait_for(lock, limit, [&] { return !items.empty(); }); if (items.empty()) ...`
std::optional<TimedWait> WaitAskedAgain(const clang::ASTContext& context, const Stmt* first, const Expr* condition) {
  const auto* expr = llvm::dyn_cast_or_null<Expr>(first);
  const auto* call = expr ? llvm::dyn_cast<clang::CallExpr>(Strip(expr)) : nullptr;
  if (!call || call->getNumArgs() == 0 || !condition) return std::nullopt;
  const auto* lambda = llvm::dyn_cast<clang::LambdaExpr>(Behind(call->getArg(call->getNumArgs() - 1)));
  const auto* block = lambda ? llvm::dyn_cast<clang::CompoundStmt>(lambda->getBody()) : nullptr;
  const auto* only = block && block->size() == 1 ? llvm::dyn_cast<clang::ReturnStmt>(block->body_front()) : nullptr;
  if (!only || !only->getRetValue() || !Denies(context, condition, only->getRetValue())) return std::nullopt;
  return TimedWaitOf(call);
}

bool IsLiteral(const Expr* value) { return llvm::isa<clang::IntegerLiteral, clang::CXXBoolLiteralExpr>(Strip(value)); }

// The locals that get a literal in either branch.
std::set<const clang::Decl*> FlagsSetBy(const clang::IfStmt* choice) {
  std::set<const clang::Decl*> flags;
  for (const Stmt* branch : {choice->getThen(), choice->getElse()})
    ForEachStmt(branch, [&](const Stmt* stmt) {
      const auto* assign = llvm::dyn_cast<clang::BinaryOperator>(stmt);
      if (assign && assign->isAssignmentOp() && IsLiteral(assign->getRHS()) &&
          (assign->getOpcode() == clang::BO_Assign || assign->getOpcode() == clang::BO_OrAssign))
        if (const clang::VarDecl* flag = LocalIn(assign->getLHS())) flags.insert(flag);
      return true;
    });
  return flags;
}

// A flag checks the clock or limit that its condition checks. A result or a wait stays with that condition, because
// the code that needs the value stands there.
void AddBounds(const Grounds& condition, Grounds& flag) {
  if (condition.compares == Checks::kTime || condition.compares == Checks::kLimit)
    flag.compares = MoreTelling(flag.compares, condition.compares);
  flag.values.insert(condition.values.begin(), condition.values.end());
  flag.predicates.insert(flag.predicates.end(), condition.predicates.begin(), condition.predicates.end());
}

}  // namespace

const FunctionDecl* AsWritten(const FunctionDecl* function) {
  const FunctionDecl* pattern = function->getTemplateInstantiationPattern();
  return pattern ? pattern : function;
}

Checks Grounds::Checks() const {
  if (!waits.empty()) return Checks::kWait;
  if (compares == Checks::kTime || compares == Checks::kLimit) return compares;
  const bool surely_asks = std::ranges::any_of(predicates, [](const clang::CallExpr* call) {
    return call->getDirectCallee()->getReturnType()->isBooleanType();
  });
  if (surely_asks) return MoreTelling(compares, Checks::kState);
  return result && values.empty() ? Checks::kResult : compares;
}

bool Grounds::MayBeForced() const {
  const model::Checks checks = Checks();
  return checks != Checks::kWait && (checks != Checks::kResult || !predicates.empty());
}

void GroundsFinder::Read(const Stmt* stmt, const Stmt* region, const clang::ASTContext& context, Body& body) {
  if (!stmt || llvm::isa<clang::LambdaExpr>(stmt)) return;
  const auto note = [&](const clang::Decl* local, const Expr* value) {
    if (local && value) body.assignments[local].push_back({value, region});
  };
  if (const auto* declared = llvm::dyn_cast<clang::DeclStmt>(stmt))
    for (const clang::Decl* decl : declared->decls())
      if (const auto* variable = llvm::dyn_cast<clang::VarDecl>(decl)) note(variable, variable->getInit());
  if (const auto* plain = llvm::dyn_cast<clang::BinaryOperator>(stmt); plain && plain->getOpcode() == clang::BO_Assign)
    note(LocalIn(plain->getLHS()), plain->getRHS());
  if (const auto* call = llvm::dyn_cast<clang::CXXOperatorCallExpr>(stmt);
      call && call->getOperator() == clang::OO_Equal)
    note(LocalIn(call->getArg(0)), call->getArg(1));
  const auto* choice = llvm::dyn_cast<clang::IfStmt>(stmt);
  // A condition that sets a flag is noted like a value of the flag, and is its own region.
  if (choice && choice->getCond())
    for (const clang::Decl* flag : FlagsSetBy(choice))
      body.assignments[flag].push_back({choice->getCond(), choice->getCond()});
  const bool repeats = llvm::isa<clang::WhileStmt, clang::ForStmt, clang::CXXForRangeStmt, clang::SwitchStmt>(stmt);
  const Stmt* before = nullptr;
  for (const Stmt* child : stmt->children()) {
    const auto* branch = llvm::dyn_cast_or_null<clang::IfStmt>(child);
    if (const auto wait = branch ? WaitAskedAgain(context, before, branch->getCond()) : std::nullopt)
      body.waits_before.emplace(branch->getCond(), *wait);
    const bool optional = repeats || (choice && (child == choice->getThen() || child == choice->getElse()));
    Read(child, repeats ? stmt : optional ? child : region, context, body);
    before = child;
  }
}

const GroundsFinder::Body& GroundsFinder::BodyOf(const FunctionDecl* function) {
  const auto [known, is_new] = bodies_.try_emplace(function);
  if (is_new) Read(function->getBody(), function->getBody(), function->getASTContext(), known->second);
  return known->second;
}

void GroundsFinder::Add(const FunctionDecl* function, const Expr* condition, Grounds& grounds) {
  const Body& body = BodyOf(function);
  const auto before = body.waits_before.find(condition);
  if (before != body.waits_before.end()) grounds.waits.push_back(before->second);
  if (const auto receive = sockets_.AskedBy(function, condition)) grounds.waits.push_back(*receive);
  std::set<const Expr*> followed;
  Walk(condition, {body, grounds, followed});
}

Grounds GroundsFinder::Of(const FunctionDecl* function, const Expr* condition) {
  Grounds grounds;
  Add(function, condition, grounds);
  return grounds;
}

const Grounds& GroundsFinder::OfResult(const FunctionDecl* definition) {
  // A function that calls itself finds the empty entry.
  const auto [known, is_new] = results_.try_emplace(definition);
  if (!is_new || definition->getReturnType()->isVoidType()) return known->second;
  Grounds grounds;
  ForEachStmt(definition->getBody(), [&](const Stmt* stmt) {
    if (const auto* returned = llvm::dyn_cast<clang::ReturnStmt>(stmt))
      Add(definition, returned->getRetValue(), grounds);
    if (const auto* branch = llvm::dyn_cast<clang::IfStmt>(stmt); branch && ChoosesAnExit(branch))
      Add(definition, branch->getCond(), grounds);
    return true;
  });
  return known->second = std::move(grounds);
}

bool GroundsFinder::MayWait(const FunctionDecl* callee) {
  const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(callee);
  const FunctionDecl* definition = nullptr;
  if ((method && method->isVirtual()) || !AsWritten(callee)->hasBody(definition)) return true;
  const Grounds& grounds = OfResult(definition);
  return !grounds.waits.empty() || !grounds.awaited.empty();
}

void GroundsFinder::Walk(const Expr* expr, const Search& search) {
  expr = expr ? Strip(expr) : nullptr;
  if (!expr || expr->getType().isNull() || WalkOperator(expr, search)) return;
  if (const auto wait = TimedWaitOf(expr)) return search.grounds.waits.push_back(*wait);
  if (const auto comparison = ComparisonIn(expr)) return WalkComparison(expr, *comparison, search);
  search.grounds.result |= IsHandle(expr->getType());
  if (const auto* call = llvm::dyn_cast<clang::CallExpr>(expr)) return WalkCall(call, search);
  if (const auto* member = llvm::dyn_cast<clang::MemberExpr>(expr)) {
    // A field of a reply is as good as the call that delivered the reply.
    const clang::VarDecl* whole = LocalIn(member->getBase());
    if (whole && !member->isArrow() && whole->getInit() && llvm::isa<clang::CallExpr>(Strip(whole->getInit())))
      return Walk(member->getBase(), search);
  }
  if (LocalIn(expr)) return WalkLocal(llvm::cast<clang::DeclRefExpr>(expr), search);
  if (!expr->isTypeDependent() && !llvm::isa<clang::CXXBoolLiteralExpr>(expr))
    search.grounds.compares = MoreTelling(search.grounds.compares, subjects_.Of(expr).Checks());
}

// Whether it is an operator that passes on what its operands say.
bool GroundsFinder::WalkOperator(const Expr* expr, const Search& search) {
  std::vector<const Expr*> parts;
  if (const auto* unary = llvm::dyn_cast<clang::UnaryOperator>(expr)) {
    parts = {unary->getSubExpr()};
  } else if (const auto* choice = llvm::dyn_cast<clang::ConditionalOperator>(expr)) {
    parts = {choice->getCond(), choice->getTrueExpr(), choice->getFalseExpr()};
  } else if (const auto* binary = llvm::dyn_cast<clang::BinaryOperator>(expr)) {
    if (binary->isLogicalOp()) parts = {binary->getLHS(), binary->getRHS()};
    if (binary->getOpcode() == clang::BO_Assign || binary->isCommaOp()) parts = {binary->getRHS()};
  } else if (const auto* call = llvm::dyn_cast<clang::CallExpr>(expr)) {
    const FunctionDecl* callee = call->getDirectCallee();
    if (callee && IsNamed(callee, {"__builtin_expect"})) parts = {call->getArg(0)};
  }
  for (const Expr* part : parts) Walk(part, search);
  return !parts.empty();
}

void GroundsFinder::WalkComparison(const Expr* expr, const Comparison& comparison, const Search& search) {
  Grounds& grounds = search.grounds;
  const Subject subject = subjects_.Of(expr);
  const Checks checks = subject.Checks();
  if (checks != Checks::kWait) grounds.compares = MoreTelling(grounds.compares, checks);
  if (checks == Checks::kTime || checks == Checks::kLimit || !subject.values.empty()) {
    grounds.values.insert(subject.values.begin(), subject.values.end());
    return;
  }
  const size_t waits = grounds.waits.size();
  const size_t awaited = grounds.awaited.size();
  Walk(comparison.left, search);
  Walk(comparison.right, search);
  if (PicksOtherFailure(comparison)) grounds.awaited.resize(awaited);
  if (grounds.waits.size() == waits) return;
  if (!grounds.waits.back().counts || !subjects_.AsksForFailure(comparison)) return;
  grounds.waits.resize(waits);
  grounds.result = true;
}

void GroundsFinder::WalkCall(const clang::CallExpr* call, const Search& search) {
  Grounds& grounds = search.grounds;
  const FunctionDecl* callee = call->getDirectCallee();
  const auto* method = llvm::dyn_cast_or_null<clang::CXXMethodDecl>(callee);
  const auto* member = llvm::dyn_cast<clang::CXXMemberCallExpr>(call);
  const bool overloaded = llvm::isa<clang::CXXOperatorCallExpr>(call) && call->getNumArgs() > 0;
  const Expr* object = member ? member->getImplicitObjectArgument() : overloaded ? call->getArg(0) : nullptr;
  if (object && method && (IsInStd(method) || IsStatus(method->getParent()))) return Walk(object, search);
  const bool own = callee && scope_.Contains(callee) && callee->getBuiltinID() == 0;
  const bool surely_asks = own && ClassifyPredicate(scope_, call) == "";
  if (surely_asks || (own && MayBePredicate(scope_, call))) grounds.predicates.push_back(call);
  grounds.result |= !surely_asks;
  if (own && MayWait(callee)) grounds.awaited.push_back(call);
}

// The assignments before the use, from the last one back to the first that surely ran.
void GroundsFinder::WalkLocal(const clang::DeclRefExpr* use, const Search& search) {
  const auto found = search.body.assignments.find(use->getDecl());
  if (found == search.body.assignments.end()) return;
  const auto chooses = [](const Assignment& one) { return one.region == one.value; };
  const bool is_flag = std::ranges::all_of(found->second, [&](const Assignment& one) {
    return chooses(one) || IsLiteral(one.value) || ComparisonIn(Strip(one.value));
  });
  for (const Assignment& assignment : found->second | std::views::reverse) {
    if (!(assignment.value->getEndLoc() < use->getBeginLoc())) continue;
    if (chooses(assignment)) {
      Grounds condition;
      if (is_flag && search.followed.insert(assignment.value).second)
        Walk(assignment.value, {search.body, condition, search.followed});
      AddBounds(condition, search.grounds);
      continue;
    }
    if (search.followed.insert(assignment.value).second) Walk(assignment.value, search);
    if (!(assignment.region->getEndLoc() < use->getBeginLoc())) return;
  }
}

}  // namespace csnake::instrument

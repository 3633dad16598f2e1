#include "instrument/sites/timers.h"

#include <clang/AST/ASTLambda.h>

#include <algorithm>
#include <string>

#include "instrument/sites/handlers.h"
#include "instrument/sites/status_types.h"
#include "instrument/sites/words.h"

namespace csnake::instrument {
namespace {

using clang::CallExpr;
using clang::Expr;
using clang::FunctionDecl;
using Form = TimerSetting::Form;
using Words = std::vector<std::string>;

Words WordsIn(const FunctionDecl* function) {
  return function->getDeclName().isIdentifier() ? WordsOf(function->getName()) : Words();
}

// Returns whether it had one of them.
bool Remove(Words& words, const std::set<std::string>& some) {
  return std::erase_if(words, [&](const std::string& word) { return some.contains(word); }) > 0;
}

bool TakesAndReturnsNothing(const FunctionDecl* function) {
  return function->getReturnType()->isVoidType() && function->getNumParams() == 0;
}

// `RunAfter(delay, task)` and `Scheduler::Add(when, task)`, but not `RunEvery(period, task)` or `ForEachOlder(now, visit)`.
bool RunsLater(const FunctionDecl* callee) {
  Words words = WordsIn(callee);
  if (Remove(words, {"every", "each", "periodic", "periodically", "repeat", "repeating", "interval", "until"}))
    return false;
  if (const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(callee))
    std::ranges::move(WordsOf(method->getParent()->getName()), std::back_inserter(words));
  return Remove(words,
                {"after", "schedule", "scheduler", "reschedule", "timer", "timers", "later", "delayed", "defer"});
}

// The only time that the callee cannot change; null when there are none or several.
const Expr* OnlyTime(const CallExpr* call) {
  const auto is_time = [](const Expr* argument) {
    const auto* made = llvm::dyn_cast<clang::CXXConstructExpr>(argument->IgnoreImplicit());
    const bool only_braces = llvm::isa<clang::InitListExpr>(argument->IgnoreImplicit()) ||
                             (made && made->isListInitialization() && !llvm::isa<clang::CXXTemporaryObjectExpr>(made));
    return IsChronoTime(argument->getType()) && !argument->isDefaultArgument() && !only_braces &&
           (argument->isPRValue() || argument->getType().isConstQualified());
  };
  return llvm::count_if(call->arguments(), is_time) == 1 ? *llvm::find_if(call->arguments(), is_time) : nullptr;
}

const Expr* FirstNumber(const CallExpr* call) {
  for (const Expr* argument : call->arguments())
    if (argument->getType()->isArithmeticType() && !argument->isDefaultArgument()) return argument;
  return nullptr;
}

const clang::MemberExpr* AsioWaitOf(const CallExpr* call) {
  const auto* member = llvm::dyn_cast<clang::MemberExpr>(call->getCallee()->IgnoreParenImpCasts());
  const auto* method = llvm::dyn_cast_or_null<clang::CXXMethodDecl>(call->getDirectCallee());
  return member && method && !member->isImplicitAccess() && IsNamed(method, {"async_wait"}) &&
                 IsNamed(method->getParent(), {"basic_waitable_timer", "basic_deadline_timer"})
             ? member
             : nullptr;
}

class Finder {
 public:
  Finder(const Scope& scope, const LibraryTable& library) : scope_(scope), library_(library) {}

  void LookAt(const FunctionDecl* function) {
    if (function->isConstexprSpecified() && !clang::isLambdaCallOperator(function)) return;
    NoteName(function);
    ForEachStmt(function->getBody(), [this](const clang::Stmt* stmt) {
      if (const auto* call = llvm::dyn_cast<CallExpr>(stmt); call && call->getDirectCallee()) NoteCall(call);
      return true;
    });
  }

  Timers Take() {
    for (const auto& [subject, body] : restarts_)
      if (const auto handler = handlers_.find(subject); handler != handlers_.end())
        found_.by_handler.try_emplace(handler->second, 1, TimerSetting{Form::kRestart, body});
    return std::move(found_);
  }

 private:
  using Subject = std::pair<const clang::DeclContext*, Words>;

  // A project's own scheduler hides the way from a timer to its handler behind tasks and interfaces. What is left to see
  // is that ResetLeaseTimer() and OnLeaseTimeout() of one class speak of the same thing.
  void NoteName(const FunctionDecl* function) {
    const auto* method = llvm::dyn_cast<clang::CXXMethodDecl>(function);
    if (!method || !method->isInstance() || !TakesAndReturnsNothing(method) ||
        !llvm::isa<clang::CompoundStmt>(method->getBody()))
      return;
    Words words = WordsIn(method);
    if (!Remove(words, {"timer", "timeout", "watchdog", "deadline"})) return;
    if (Remove(words, {"restart", "reset", "rearm", "renew", "refresh"}))
      restarts_.try_emplace({method->getParent(), words}, method->getBody());
    else if (Remove(words, {"on", "handle", "handler", "expired", "fired"}))
      handlers_.try_emplace({method->getParent(), words}, method->getCanonicalDecl());
  }

  void NoteCall(const CallExpr* call) {
    const FunctionDecl* callee = call->getDirectCallee();
    const config::LibraryCall* entry = library_.Find(scope_, callee);
    const Expr* time = OnlyTime(call);
    if (const clang::MemberExpr* wait = AsioWaitOf(call)) {
      Add(call, {Form::kAsio, wait});
    } else if (entry && entry->arms_timer) {
      Add(call, time ? TimerSetting{Form::kChrono, time} : TimerSetting{Form::kNumber, FirstNumber(call)});
    } else if (time && scope_.Contains(callee) && RunsLater(callee) && HandlerIn(call)) {
      Add(call, {Form::kChrono, time});
    }
  }

  void Add(const CallExpr* call, TimerSetting setting) {
    if (const FunctionDecl* handler = HandlerIn(call); handler && setting.at)
      found_.by_handler[handler].push_back(setting);
    else
      found_.without_handler.insert(call);
  }

  // It looks into std::bind(), bind_executor() and other wrappers.
  const FunctionDecl* HandlerIn(const CallExpr* call) const {
    for (const Expr* argument : call->arguments()) {
      const auto* wrapper = llvm::dyn_cast<CallExpr>(Strip(argument));
      const FunctionDecl* named = wrapper ? HandlerIn(wrapper) : FunctionNamedBy(argument);
      if (named && scope_.Contains(named) && named->hasBody() && !named->isTemplateInstantiation() &&
          (named->getReturnType()->isVoidType() || named->getReturnType()->isUndeducedAutoType()))
        return named->getCanonicalDecl();
    }
    return nullptr;
  }

  const Scope& scope_;
  const LibraryTable& library_;
  Timers found_;
  std::map<Subject, const clang::Stmt*> restarts_;
  std::map<Subject, const FunctionDecl*> handlers_;
};

}  // namespace

Timers FindTimers(clang::ASTContext& context, const Scope& scope, const LibraryTable& library) {
  Finder finder(scope, library);
  ForEachFunction(context, scope, [&](const FunctionDecl* function) { finder.LookAt(function); });
  return finder.Take();
}

}  // namespace csnake::instrument

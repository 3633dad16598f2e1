#include "instrument/sites/waits.h"

#include <clang/AST/ExprCXX.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "instrument/sites/scope.h"

namespace csnake::instrument {
namespace {

constexpr auto kStdWaits =
    std::to_array<std::string_view>({"wait_for", "wait_until", "try_lock_for", "try_lock_until", "try_lock_shared_for",
                                     "try_lock_shared_until", "try_acquire_for", "try_acquire_until"});
constexpr auto kStdSleeps = std::to_array<std::string_view>({"sleep_for", "sleep_until"});
constexpr auto kWaits = std::to_array<std::string_view>({"poll",
                                                         "ppoll",
                                                         "select",
                                                         "pselect",
                                                         "epoll_wait",
                                                         "epoll_pwait",
                                                         "pthread_cond_timedwait",
                                                         "pthread_cond_clockwait",
                                                         "pthread_mutex_timedlock",
                                                         "sem_timedwait",
                                                         "sem_clockwait",
                                                         "cnd_timedwait",
                                                         "mtx_timedlock",
                                                         "sigtimedwait",
                                                         "epoll_pwait2",
                                                         "pthread_mutex_clocklock",
                                                         "pthread_rwlock_timedrdlock",
                                                         "pthread_rwlock_timedwrlock",
                                                         "pthread_rwlock_clockrdlock",
                                                         "pthread_rwlock_clockwrlock",
                                                         "pthread_timedjoin_np",
                                                         "pthread_clockjoin_np",
                                                         "mq_timedreceive",
                                                         "mq_timedsend"});
constexpr auto kSleeps =
    std::to_array<std::string_view>({"nanosleep", "clock_nanosleep", "usleep", "sleep", "thrd_sleep"});

bool IsOneOf(const clang::FunctionDecl* callee, const auto& in_std, const auto& in_c) {
  if (!callee->getDeclName().isIdentifier()) return false;
  const auto is = [&](const auto& names) {
    return std::ranges::find(names, std::string_view(callee->getName())) != names.end();
  };
  return IsInStd(callee) ? is(in_std) : callee->isExternC() && is(in_c);
}

bool IsChrono(const clang::Expr* expr) {
  const clang::CXXRecordDecl* record = expr->getType()->getAsCXXRecordDecl();
  return record && IsInStd(record) && IsNamed(record, {"duration", "time_point"});
}

std::optional<TimedWait> OfChrono(llvm::ArrayRef<const clang::Expr*> arguments) {
  const auto* time = std::ranges::find_if(arguments, IsChrono);
  return time == arguments.end() ? std::nullopt : std::optional(TimedWait{*time});
}

// In a template only the name of the method is known. The time stands alone, or before a predicate, or last.
std::optional<TimedWait> OfDependent(const clang::CallExpr* call) {
  const clang::Expr* callee = call->getCallee()->IgnoreParens();
  clang::DeclarationName name;
  if (const auto* member = llvm::dyn_cast<clang::CXXDependentScopeMemberExpr>(callee)) name = member->getMember();
  if (const auto* member = llvm::dyn_cast<clang::UnresolvedMemberExpr>(callee);
      member && member->getNumDecls() > 0 && IsInStd(*member->decls_begin()))
    name = member->getMemberName();
  const unsigned count = call->getNumArgs();
  if (count == 0 || std::ranges::find(kStdWaits, name.getAsString()) == kStdWaits.end()) return std::nullopt;
  const clang::Expr* time = call->getArg(count <= 2 ? count - 1 : count - 2);
  const bool may_be_time = time->isTypeDependent() && !llvm::isa<clang::InitListExpr, clang::PackExpansionExpr>(time);
  return may_be_time || IsChrono(time) ? std::optional(TimedWait{time}) : std::nullopt;
}

std::optional<TimedWait> OfC(const clang::CallExpr* call, const clang::FunctionDecl* callee) {
  const bool counts = callee->getName().contains("poll") || callee->getName().contains("select");
  clang::ASTContext& context = callee->getASTContext();
  for (unsigned i = std::min(call->getNumArgs(), callee->getNumParams()); i-- > 0;) {
    const clang::Expr* time = call->getArg(i);
    const clang::QualType type = callee->getParamDecl(i)->getType();
    const clang::RecordDecl* record = type->isPointerType() ? type->getPointeeType()->getAsRecordDecl() : nullptr;
    if (record && IsNamed(record, {"timespec", "timeval"})) {
      if (Strip(time)->isNullPointerConstant(context, clang::Expr::NPC_ValueDependentIsNull)) return std::nullopt;
      return TimedWait{time, IsNamed(record, {"timeval"}) ? TimedWait::Time::kTimeval : TimedWait::Time::kTimespec,
                       counts};
    }
    if (!counts || !type->isIntegerType()) continue;
    clang::Expr::EvalResult ms;
    if (!time->isValueDependent() && time->EvaluateAsInt(ms, context) && ms.Val.getInt() <= 0) return std::nullopt;
    return TimedWait{time, TimedWait::Time::kMilliseconds, counts};
  }
  return std::nullopt;
}

}  // namespace

std::optional<TimedWait> TimedWaitOf(const clang::Expr* expr) {
  if (const auto* made = llvm::dyn_cast<clang::CXXConstructExpr>(expr)) {
    const clang::CXXRecordDecl* lock = made->getConstructor()->getParent();
    if (!IsInStd(lock) || !IsNamed(lock, {"unique_lock", "shared_lock"})) return std::nullopt;
    return OfChrono({made->getArgs(), made->getNumArgs()});
  }
  const auto* call = llvm::dyn_cast<clang::CallExpr>(expr);
  if (!call) return std::nullopt;
  const clang::FunctionDecl* callee = call->getDirectCallee();
  if (!callee) return OfDependent(call);
  if (!IsTimedWait(callee)) return std::nullopt;
  return IsInStd(callee) ? OfChrono({call->getArgs(), call->getNumArgs()}) : OfC(call, callee);
}

bool IsTimedWait(const clang::FunctionDecl* callee) { return IsOneOf(callee, kStdWaits, kWaits); }

bool IsSleep(const clang::FunctionDecl* callee) { return IsOneOf(callee, kStdSleeps, kSleeps); }

bool IsPause(const clang::FunctionDecl* callee) { return IsTimedWait(callee) || IsSleep(callee); }

}  // namespace csnake::instrument

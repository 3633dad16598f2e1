#include "instrument/sites/socket_timeouts.h"

#include <sys/socket.h>

#include <cerrno>
#include <cstdint>
#include <initializer_list>

namespace csnake::instrument {
namespace {

using clang::CallExpr;
using clang::Expr;
using clang::Stmt;

const CallExpr* CallOf(const Stmt* stmt, std::initializer_list<llvm::StringRef> names) {
  const auto* call = llvm::dyn_cast<CallExpr>(stmt);
  const clang::FunctionDecl* callee = call != nullptr ? call->getDirectCallee() : nullptr;
  return callee != nullptr && callee->isExternC() && IsNamed(callee, names) ? call : nullptr;
}

const CallExpr* Receive(const Stmt* stmt) { return CallOf(stmt, {"recv", "recvfrom", "recvmsg", "read", "readv"}); }

bool MayAlsoGiveUp(const Stmt* stmt) {
  return CallOf(stmt, {"send", "sendto", "sendmsg", "write", "writev", "accept", "accept4", "connect"}) != nullptr;
}

std::optional<int64_t> ConstantIn(const clang::ASTContext& context, const Expr* expr) {
  Expr::EvalResult result;
  if (expr->isValueDependent() || !expr->EvaluateAsInt(result, context)) return std::nullopt;
  return result.Val.getInt().tryExtValue();
}

bool IsErrno(const Expr* expr) {
  const auto* read = llvm::dyn_cast<clang::UnaryOperator>(Strip(expr));
  return read != nullptr && CallOf(Strip(read->getSubExpr()), {"__errno_location"}) != nullptr;
}

// The comparison `errno == EAGAIN` in a condition; null when there is none.
const Expr* QuestionIn(const clang::ASTContext& context, const Expr* condition) {
  const Expr* question = nullptr;
  ForEachStmt(condition, [&](const Stmt* stmt) {
    const auto* equal = llvm::dyn_cast<clang::BinaryOperator>(stmt);
    if (equal == nullptr || equal->getOpcode() != clang::BO_EQ) return true;
    const auto asks = [&](const Expr* one, const Expr* other) {
      return IsErrno(one) && ConstantIn(context, other) == EAGAIN;
    };
    if (asks(equal->getLHS(), equal->getRHS()) || asks(equal->getRHS(), equal->getLHS())) question = equal;
    return question == nullptr;
  });
  return question;
}

// Flags that are no constant may hold MSG_DONTWAIT.
bool Waits(const clang::ASTContext& context, const CallExpr* receive) {
  if (CallOf(receive, {"read", "readv"}) != nullptr) return receive->getNumArgs() > 0;
  const unsigned place = CallOf(receive, {"recvmsg"}) != nullptr ? 2 : 3;
  const auto flags = place < receive->getNumArgs() ? ConstantIn(context, receive->getArg(place)) : std::nullopt;
  return flags && (*flags & MSG_DONTWAIT) == 0;
}

}  // namespace

bool SocketTimeouts::AreSetIn(clang::ASTContext& context) {
  if (are_set_) return *are_set_;
  const auto sets_none = [&](const Stmt* stmt) {
    const CallExpr* call = CallOf(stmt, {"setsockopt"});
    return call == nullptr || call->getNumArgs() < 3 || ConstantIn(context, call->getArg(1)) != SOL_SOCKET ||
           ConstantIn(context, call->getArg(2)) != SO_RCVTIMEO;
  };
  bool found = false;
  ForEachFunction(context, scope_, [&](const clang::FunctionDecl* function) {
    found = found || !ForEachStmt(function->getBody(), sets_none);
  });
  are_set_ = found;
  return found;
}

std::optional<TimedWait> SocketTimeouts::AskedBy(const clang::FunctionDecl* function, const Expr* condition) {
  clang::ASTContext& context = function->getASTContext();
  const Expr* question = condition != nullptr ? QuestionIn(context, condition) : nullptr;
  if (question == nullptr) return std::nullopt;
  const Stmt* last = nullptr;
  ForEachStmt(function->getBody(), [&](const Stmt* stmt) {
    if ((Receive(stmt) != nullptr || MayAlsoGiveUp(stmt)) && stmt->getEndLoc() < question->getBeginLoc() &&
        (last == nullptr || last->getEndLoc() < stmt->getEndLoc()))
      last = stmt;
    return true;
  });
  const CallExpr* receive = last != nullptr ? Receive(last) : nullptr;
  if (receive == nullptr || !Waits(context, receive) || !AreSetIn(context)) return std::nullopt;
  return TimedWait{receive->getArg(0), TimedWait::Time::kOfSocket};
}

}  // namespace csnake::instrument

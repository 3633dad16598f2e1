// instrument/sites/socket_timeouts.h — receives that give up when the time-out of their socket is over.
//
//   a condition with `errno == EAGAIN` => the receive before it => a TimedWait of grounds.h
//
// A socket that does not block gives the same error, and nothing waits there. So only a unit that sets SO_RCVTIMEO counts.
#pragma once

#include <clang/AST/Decl.h>
#include <clang/AST/Expr.h>

#include <optional>

#include "instrument/sites/scope.h"
#include "instrument/sites/waits.h"

namespace csnake::instrument {

// Of one unit.
class SocketTimeouts {
 public:
  explicit SocketTimeouts(const Scope& scope) : scope_(scope) {}

  // The receive of `function` whose time-out `condition` asks for.
  std::optional<TimedWait> AskedBy(const clang::FunctionDecl* function, const clang::Expr* condition);

 private:
  bool AreSetIn(clang::ASTContext& context);

  const Scope& scope_;
  std::optional<bool> are_set_;
};

}  // namespace csnake::instrument

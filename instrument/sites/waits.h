// instrument/sites/waits.h — which functions of the standard and C libraries take a time that their caller gives them.
#pragma once

#include <clang/AST/Decl.h>
#include <clang/AST/Expr.h>

#include <cstdint>
#include <optional>

namespace csnake::instrument {

// Waits for something, and comes back without it when its time is over.
bool IsTimedWait(const clang::FunctionDecl* callee);

// One call of a timed wait, or one construction of a lock with a time.
struct TimedWait {
  enum class Time : uint8_t { kChrono, kMilliseconds, kTimespec, kTimeval, kOfSocket };
  const clang::Expr* argument = nullptr;  // Its time, or the socket that has it.
  Time time = Time::kChrono;
  bool counts = false;  // It returns how many things are ready: 0 after its time, and less when it fails.
};

// nullopt also for a call that never waits (`poll(fds, n, 0)`) or waits without an end.
std::optional<TimedWait> TimedWaitOf(const clang::Expr* expr);

// Only lets time pass.
bool IsSleep(const clang::FunctionDecl* callee);

// Either.
bool IsPause(const clang::FunctionDecl* callee);

}  // namespace csnake::instrument

// instrument/sites/timers.h — the timers of a unit: which function runs when one expires, and where it is set.
//
//   all functions of a unit => FindTimers() => async_sites.cc
#pragma once

#include <clang/AST/ASTContext.h>

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "instrument/sites/library_table.h"
#include "instrument/sites/scope.h"

namespace csnake::instrument {

// A place that sets a timer.
struct TimerSetting {
  enum class Form : uint8_t {
    kNumber,   // `at` is a time that a call takes beside the handler: uv_timer_start(&timer, OnLate, 500, 0).
    kChrono,   // The same of std::chrono: scheduler.Add(deadline, [this] { ... }).
    kAsio,     // `at` is the `timer.async_wait` of Asio, whose handler also runs when the timer is cancelled.
    kRestart,  // `at` is the body of a function that only its name ties to the handler: ResetElectionTimer().
  };
  Form form;
  const clang::Stmt* at;
};

struct Timers {
  std::map<const clang::FunctionDecl*, std::vector<TimerSetting>> by_handler;  // By its canonical declaration.
  std::set<const clang::CallExpr*> without_handler;  // They set a timer whose handler this unit does not show.
};

Timers FindTimers(clang::ASTContext& context, const Scope& scope, const LibraryTable& library);

}  // namespace csnake::instrument

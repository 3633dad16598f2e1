// instrument/sites/last_calls.h — calls that are the last thing a function does: optimised they are
// jumps, and the stack does not grow.
#pragma once

#include <clang/AST/Decl.h>

#include "instrument/sites/scope.h"

namespace csnake::instrument {

// Whether such calls lead from the function back to it, through functions of the target that this unit defines.
bool ComesBackByLastCalls(const Scope& scope, const clang::FunctionDecl* function);

}  // namespace csnake::instrument

// instrument/sites/outcomes.h — what the code behind a condition may take for granted, given the condition's outcome.
#pragma once

#include <clang/AST/Expr.h>

namespace csnake::instrument {

inline constexpr const char* kShutdown = "only a shutdown leads there, which is no error";

// Whether this outcome says that a pointer or an optional is not empty, as `true` does of `p && p->busy`. Forcing it
// would let the code follow a null pointer.
bool MeansPresent(const clang::Expr* condition, bool outcome);

// Whether `code` names a pointer or an optional that the condition names too.
bool SharesPointer(const clang::Expr* condition, const clang::Stmt* code);

// Whether the condition is one flag, and this outcome says that the program shuts down. The form is that of any other
// state, so the words of the flag decide: `stopping_` and `shutdown_requested`, but not `stop_writes`.
bool MeansShutdown(const clang::Expr* condition, bool outcome);

}  // namespace csnake::instrument

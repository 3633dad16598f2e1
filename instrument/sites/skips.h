// instrument/sites/skips.h — where does an iteration leave before it has done its work?
//
//   while (...) { request = Take(); if (request.IsStale()) continue; Serve(request); }
//
// That is how a server sheds what nobody waits for, and what it has done already. Such an iteration must not pay a cost
// (instrument/hooks/costs.c), or the usual repair of a storm would change nothing.
#pragma once

#include <clang/AST/Stmt.h>

#include <vector>

namespace csnake::instrument {

// The `continue` of each skip at the beginning of a loop's body. A skip is an `if` that calls nothing and continues.
// Before it the iteration may only compute what the skip tests: any other call on its data may be the work.
std::vector<const clang::ContinueStmt*> SkipsOf(const clang::Stmt* body);

}  // namespace csnake::instrument

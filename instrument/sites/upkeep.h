// instrument/sites/upkeep.h — branches that only log a message or resize a buffer.
//
// A time or a size may decide such a branch, but it gives nothing up, so it is no timeout and no limit. As in texts.h,
// the decision rests on what the guarded code does.
#pragma once

#include <clang/AST/ASTContext.h>
#include <clang/AST/Stmt.h>

namespace csnake::instrument {

// False for any statement but an `if`.
bool OnlyGuardsUpkeep(const clang::ASTContext& context, const clang::Stmt* owner);

}  // namespace csnake::instrument

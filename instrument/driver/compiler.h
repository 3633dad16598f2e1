// instrument/driver/compiler.h — csnake-cc and csnake-c++: drop-in compilers.
//
//   command => preprocess (cc -E) => RewriteUnit => compile the text (cc) => link with the runtime
//
// A unit outside project.include goes to the compiler untouched, but for test bodies. A unit that cannot be hooked is compiled
// plainly and named on stderr; with CSNAKE_STRICT=1 that is an error.
#pragma once

#include <string>
#include <vector>

#include "instrument/driver/target_compiler.h"

namespace csnake::instrument {

// Returns the exit code for the process. `self` is the wrapper's own path: the runtime library is found beside it.
int RunCompiler(const std::string& self, const TargetCompiler& compiler, const std::vector<std::string>& arguments);

}  // namespace csnake::instrument

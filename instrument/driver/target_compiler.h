// instrument/driver/target_compiler.h — which compiler makes the target's objects and links them.
//
//   csnake-cc gcc -c a.c       the first words name it, as with ccache
//   gcc -c a.c                 `gcc` is a link to the wrapper; the next `gcc` on the PATH is meant
//   CSNAKE_CC=gcc csnake-cc    a variable names it
//   csnake-cc -c a.c           clang 22
//
// The first of these that applies counts.
#pragma once

#include <string>
#include <vector>

#include "model/status.h"

namespace csnake::instrument {

struct TargetCompiler {
  std::vector<std::string> words;  // They start it: launchers such as ccache, then the compiler. Never empty.
  bool cxx = false;                // It takes .c files for C++, as g++ does.

  const std::string& name() const { return words.back(); }
  // The command that runs it on these arguments.
  std::vector<std::string> With(const std::vector<std::string>& arguments) const;
};

// `self`: the wrapper's own path. `called`: the name by which it was started. Takes the words that name the compiler
// out of `arguments`, and puts the options of a variable such as CSNAKE_CC="gcc -std=gnu99" in front of them.
// Changes the PATH of this process, so that neither it nor its children find the wrapper in the compiler's place.
// Errors: kUnavailable  the compiler cannot be found.
model::Result<TargetCompiler> ChooseCompiler(const std::string& self, const std::string& called,
                                             std::vector<std::string>& arguments);

// The file that is started for this name, with links resolved; empty when there is none.
std::string FindProgram(const std::string& name);

}  // namespace csnake::instrument

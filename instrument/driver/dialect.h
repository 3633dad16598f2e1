// instrument/driver/dialect.h — what the target's compiler is, and how our Clang must read the text that it preprocesses.
//
//   compiler + options => its predefined macros (-E -dM) => family, machine, language
//
// The macros tell the outcome of all options and defaults, also of those that only this compiler knows. So our Clang
// never sees such an option, and no table of them has to be kept.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "instrument/driver/target_compiler.h"

namespace csnake::instrument {

enum class Family {
  kOurClang,  // The one that this program is linked with.
  kClang,
  kGcc,
  kUnknown
};

struct Dialect {
  Family family = Family::kOurClang;
  int version = 22;            // The major one.
  bool other_machine = false;  // Its code is for a machine for which there is no runtime.
  std::vector<std::string> reading =
      {};                     // Options for our Clang; empty for kOurClang, which takes those of the command.
  std::string identity = {};  // Differs between releases of the compiler; empty for kOurClang.

  bool IsClang() const { return family == Family::kOurClang || family == Family::kClang; }
};

// `options`: those of the compilation, without the preprocessor's. `scratch`: a folder, or empty. Our own Clang is not
// asked. Returns nothing when the compiler cannot be asked, refuses the options, or is neither GCC nor Clang.
std::optional<Dialect> AskDialect(const TargetCompiler& compiler, const std::vector<std::string>& options, bool cxx,
                                  const std::filesystem::path& scratch);

// The same from the compiler's answer, which has a line `#define NAME VALUE` for each macro.
std::optional<Dialect> ReadDialect(std::string_view macros, const std::vector<std::string>& options);

// Added to the options with which rewritten text is compiled: messages as diagnostics.h reads them, and no warning that
// only preprocessed or hooked text gets.
std::vector<std::string> TextOptions(const Dialect& dialect);

}  // namespace csnake::instrument

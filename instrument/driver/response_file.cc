// Response files, as LLVM reads them for the GNU tools.
#include <llvm/Support/Allocator.h>
#include <llvm/Support/CommandLine.h>
#include <llvm/Support/Error.h>
#include <llvm/Support/FileSystem.h>

#include <utility>

#include "instrument/driver/command_line.h"

namespace csnake::instrument {

std::vector<std::string> ExpandResponseFiles(std::vector<std::string> arguments) {
  llvm::BumpPtrAllocator memory;
  llvm::cl::ExpansionContext context(memory, llvm::cl::TokenizeGNUCommandLine);
  std::vector<std::string> out;
  for (std::string& argument : arguments) {
    llvm::SmallVector<const char*> words = {argument.c_str()};
    // A pipe can be read only once, so it is left to the compiler, which also reports a file that cannot be expanded.
    if (argument.starts_with('@') && llvm::sys::fs::is_regular_file(argument.substr(1)) &&
        !llvm::errorToBool(context.expandResponseFiles(words)))
      out.insert(out.end(), words.begin(), words.end());
    else
      out.push_back(std::move(argument));
  }
  return out;
}

}  // namespace csnake::instrument

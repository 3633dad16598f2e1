// store/programs/loader_search.h — which libraries the dynamic loader would load with a program.
#pragma once

#include <string>
#include <vector>

#include "model/status.h"

namespace csnake::store {

// Paths of the libraries that a program or library needs, and those that these need, each once. The system's loader is
// asked as `ldd` does it, so the program is not executed. `first`: folders in front of LD_LIBRARY_PATH.
// What is not found is left out, because the program may be started with another LD_LIBRARY_PATH. A script, a static
// program and a file that ReadElf() refuses have no libraries. Cost: about a millisecond for the loader's process.
// Errors: kUnavailable  the loader does not start, or refuses the program or a library; the message has its words.
model::Result<std::vector<std::string>> LoadedLibraries(const std::string& path, std::vector<std::string> first = {});

}  // namespace csnake::store

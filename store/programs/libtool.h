// store/programs/libtool.h — the program behind a script of libtool.
//
// Where a program needs shared libraries that are not installed yet, libtool puts a script in its place. That sets the
// loader's path, or links the program again with one, and executes the program, which lies in a hidden folder.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace csnake::store {

struct LibtoolProgram {
  std::string path;
  std::vector<std::string> library_folders;  // The script has the loader search them first.
};

// Nothing when the file is no such script, or its program is missing. The script is not executed.
std::optional<LibtoolProgram> ProgramBehind(const std::string& script);

}  // namespace csnake::store

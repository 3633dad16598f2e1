// instrument/driver/inclusions.h — what a text includes, and where the compiler looks for it, without the preprocessor.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace csnake::instrument {

struct Inclusions {
  std::vector<std::string> names;  // Between the quotes or brackets of each #include, whatever condition it is under.
  bool has_code = false;           // There is more than directives and comments.
};

Inclusions SkimInclusions(std::string_view text);

// Those of -iquote and then of -I, in the order of the search.
std::vector<std::filesystem::path> IncludeFolders(const std::vector<std::string>& arguments);

// Whether it ends as C and C++ sources do; headers do not.
bool IsSourceName(std::string_view path);

}  // namespace csnake::instrument

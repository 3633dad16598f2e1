#include "instrument/driver/unity.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "instrument/driver/inclusions.h"
#include "instrument/driver/process.h"

namespace csnake::instrument {
namespace {

namespace fs = std::filesystem;

// The unit, then the files whose code it compiles in their stead.
std::vector<std::string> PartsOf(const std::string& source, const std::vector<std::string>& arguments,
                                 const ProjectFiles& project) {
  const std::vector<fs::path> folders = IncludeFolders(arguments);
  std::vector<std::string> parts = {source};
  std::error_code ignored;
  std::set<fs::path> seen = {fs::canonical(source, ignored)};
  for (size_t i = 0; i < parts.size(); ++i) {
    const std::string part = parts[i];
    if (project.Included(part)) break;
    const Inclusions found = SkimInclusions(ReadFile(part));
    if (found.has_code && project.Excluded(part)) continue;  // The user means this code, not a list of files.
    for (const std::string& name : found.names) {
      if (found.has_code && !IsSourceName(name)) continue;
      fs::path file = fs::path(part).parent_path() / name;
      for (size_t next = 0; next < folders.size() && !fs::is_regular_file(file, ignored); ++next)
        file = folders[next] / name;
      if (fs::is_regular_file(file, ignored) && seen.insert(fs::canonical(file, ignored)).second)
        parts.push_back(file.string());
    }
  }
  return parts;
}

}  // namespace

std::string DecidingFile(const std::string& source, const std::vector<std::string>& arguments,
                         const ProjectFiles& project) {
  const std::vector<std::string> parts = PartsOf(source, arguments, project);
  auto found = std::ranges::find_if(parts, [&](const std::string& part) { return project.Included(part); });
  if (found == parts.end())
    found = std::ranges::find_if(
        parts, [&](const std::string& part) { return project.Relative(part) && !project.Excluded(part); });
  return found == parts.end() ? source : *found;
}

}  // namespace csnake::instrument

// cli/program_scan.h — the programs of a project, whether they are built already or not.
//
//   build files + their sources, built programs => FindProjectPrograms() => soak_draft.h
//
// It reads files and executes none.
#pragma once

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/project_scan.h"
#include "store/programs/program_outline.h"

namespace csnake::cli {

struct ProjectProgram {
  std::string name;
  std::string path;           // Relative to the root: where the build with the wrappers puts it.
  store::Outline own = {};    // Of the sources that no other program has.
  store::Outline whole = {};  // Of all its sources and of the built program.
  // Of the built program and the project's libraries that it loads; absent before the build.
  std::optional<std::set<std::string>> imports = {};
};

// `files`: those of the project, relative to `root` and sorted. Test programs are left out.
std::vector<ProjectProgram> FindProjectPrograms(const std::filesystem::path& root,
                                                const std::vector<std::filesystem::path>& files, const Scan& scan);

// The parts of a name in lower case: "cacheDb-bench2" has "cache", "db" and "bench".
std::vector<std::string> PartsOf(const std::string& name);
// Whether the name is that of a benchmark or of a load or stress test.
bool IsLoadName(const std::string& name);

}  // namespace csnake::cli

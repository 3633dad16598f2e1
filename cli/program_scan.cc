#include "cli/program_scan.h"

#include <fnmatch.h>

#include <algorithm>
#include <cctype>
#include <iterator>
#include <map>
#include <utility>

#include "cli/bazel_scan.h"
#include "cli/project_text.h"
#include "config/paths.h"
#include "runner/tests/adapters.h"
#include "store/programs/loader_search.h"

namespace csnake::cli {
namespace {

namespace fs = std::filesystem;
using Files = std::vector<fs::path>;

struct Declared {
  fs::path path;
  std::set<fs::path> sources;
};

bool IsTestName(const std::string& name) {
  return !IsLoadName(name) && std::ranges::any_of(PartsOf(name), [](const std::string& part) {
    return part.starts_with("test") || part.ends_with("test") || part.ends_with("tests") || part.starts_with("fuzz");
  });
}

// A server may have tests of its own behind a macro, but then it has a main() that is no framework's.
bool HoldsTests(const std::set<std::string>& calls) {
  const bool defines = calls.contains("TEST") || calls.contains("TEST_F") || calls.contains("TEST_CASE");
  return calls.contains("RUN_ALL_TESTS") || (defines && !calls.contains("main"));
}

// The sources that a word of a build file means. An object stands for the source with its stem.
void AddSources(const fs::path& folder, const std::string& word, const Files& sources, std::set<fs::path>& found) {
  const bool rooted = word.starts_with('/');  // A variable for some folder of the project stood before it.
  for (const fs::path& base : {folder, fs::path()}) {
    const fs::path path = (base / word.substr(rooted ? 1 : 0)).lexically_normal();
    const std::string pattern = path.extension() == ".o" ? fs::path(path).replace_extension(".*") : path;
    const std::string fixed = pattern.substr(0, pattern.find('*'));
    for (auto it = std::ranges::lower_bound(sources, fixed, {}, &fs::path::native);
         it != sources.end() && it->native().starts_with(fixed); ++it)
      if (fnmatch(pattern.c_str(), it->c_str(), 0) == 0) found.insert(*it);
    if (!rooted) return;
  }
}

// A fragment that a Makefile.am includes names its files from the folder of that Makefile.am.
fs::path AutomakeFolder(const fs::path& root, fs::path folder) {
  std::error_code ignored;
  while (!folder.empty() && !fs::exists(root / folder / "Makefile.am", ignored)) folder = folder.parent_path();
  return folder;
}

std::vector<BuildTarget> TargetsIn(const fs::path& root, const fs::path& file, const std::string& system,
                                   const std::string& project) {
  const fs::path name = file.filename();
  if (system == "CMake" && name == "CMakeLists.txt") return CmakeTargets(ReadText(root / file), project);
  if (system == "Meson" && name == "meson.build") return MesonTargets(ReadText(root / file));
  if (system == "Autotools" && (name.extension() == ".am" || name.extension() == ".mk"))
    return AutomakeTargets(ReadText(root / file));
  if (system == "Makefile" && (name == "Makefile" || name == "makefile" || name == "GNUmakefile"))
    return MakefileTargets(ReadText(root / file));
  std::vector<BuildTarget> programs;
  if (system == "Bazel" && IsBazelPackage(file))
    for (BazelTarget& target : BazelTargets(ReadText(root / file)))
      if (!target.test) programs.push_back(std::move(target.program));
  return programs;
}

// A build of a program with other flags, such as "server-debug", is no program of its own.
bool IsVariant(const Declared& one, const Declared& of) {
  return one.path != of.path && one.path.filename().string().starts_with(of.path.filename().string()) &&
         std::ranges::includes(one.sources, of.sources);
}

std::vector<Declared> FindDeclared(const fs::path& root, const Files& files, const Scan& scan) {
  Files sources;
  std::ranges::copy_if(files, std::back_inserter(sources), IsSource);
  std::ranges::sort(sources, {}, &fs::path::native);
  const std::string top = scan.system == "CMake" ? ReadText(root / "CMakeLists.txt") : "";
  const std::string project = CmakeProject(top), common = CmakeProgramFolder(top);
  std::vector<Declared> all;
  for (const fs::path& file : files) {
    for (const BuildTarget& target : TargetsIn(root, file, scan.system, project)) {
      const fs::path folder =
          scan.system == "Autotools" ? AutomakeFolder(root, file.parent_path()) : file.parent_path();
      const fs::path place = scan.build_folder / (common.empty() ? folder : fs::path(common)) / target.path;
      Declared one{place.lexically_normal(), {}};
      for (const std::string& word : target.sources) AddSources(folder, word, sources, one.sources);
      if (!one.sources.empty() && !IsTestName(one.path.filename())) all.push_back(std::move(one));
    }
  }
  std::vector<Declared> kept;
  std::ranges::copy_if(all, std::back_inserter(kept), [&](const Declared& one) {
    return std::ranges::none_of(all, [&](const Declared& other) { return IsVariant(one, other); });
  });
  return kept;
}

std::map<std::string, ProjectProgram> ReadDeclared(const fs::path& root, const std::vector<Declared>& declared) {
  std::map<fs::path, std::set<fs::path>> users;
  for (const Declared& one : declared)
    for (const fs::path& source : one.sources) users[source].insert(one.path);
  std::map<std::string, ProjectProgram> programs;
  for (const Declared& one : declared) {
    ProjectProgram program{.name = one.path.filename(), .path = one.path};
    for (const fs::path& source : one.sources) {
      const std::string text = ReadText(root / source);
      AddSource(text, program.whole);
      if (users[source].size() == 1) AddSource(text, program.own);
    }
    if (!HoldsTests(program.whole.calls)) programs.try_emplace(program.name, program);
  }
  return programs;
}

// The files of the build folder with the wrappers, or else of another one, each with its place in the former.
std::vector<std::pair<fs::path, fs::path>> BuiltFiles(const fs::path& root, const Files& files, const Scan& scan) {
  std::vector<std::pair<fs::path, fs::path>> built;
  if (scan.build_folder.empty())
    for (const fs::path& file : files) built.emplace_back(root / file, file);
  if (!scan.built_folder.empty())
    for (const fs::path& file : FilesBelow(scan.built_folder))
      built.emplace_back(scan.built_folder / file, scan.build_folder / file);
  return built;
}

void AddBuilt(const fs::path& root, const fs::path& file, const fs::path& place,
              std::map<std::string, ProjectProgram>& programs) {
  const std::string name = file.filename();
  std::error_code ignored;
  const auto status = fs::symlink_status(file, ignored);
  if (!fs::is_regular_file(status) || (status.permissions() & fs::perms::owner_exec) == fs::perms::none) return;
  if (name.contains(".so") || IsTestName(name)) return;
  auto outline = store::ReadOutline(file);
  if (!outline || !runner::FrameworkOf(file).empty()) return;
  for (const std::string& library : store::LoadedLibraries(file))
    if (config::PathBelow(root, library))
      if (auto part = store::ReadOutline(library)) outline->calls.merge(part->calls);
  ProjectProgram& program = programs[name];
  program.name = name;
  program.path = place;
  program.imports = std::move(outline->calls);
  program.whole.texts.merge(outline->texts);
}

// Builds also leave debug variants of their programs, and copies under other names.
bool IsCopy(const fs::path& root, const fs::path& file, const std::vector<Declared>& declared) {
  std::error_code ignored;
  return std::ranges::any_of(declared, [&](const Declared& one) {
    const std::string name = one.path.filename();
    return file.filename() == name + "-debug" ||
           fs::file_size(root / one.path, ignored) == fs::file_size(file, ignored);
  });
}

}  // namespace

std::vector<ProjectProgram> FindProjectPrograms(const fs::path& root, const Files& files, const Scan& scan) {
  const std::vector<Declared> declared = FindDeclared(root, files, scan);
  std::map<std::string, ProjectProgram> programs = ReadDeclared(root, declared);
  for (const auto& [file, place] : BuiltFiles(root, files, scan))
    if (programs.contains(file.filename()) || !IsCopy(root, file, declared)) AddBuilt(root, file, place, programs);
  std::vector<ProjectProgram> found;
  found.reserve(programs.size());
  for (auto& [name, program] : programs) found.push_back(std::move(program));
  return found;
}

std::vector<std::string> PartsOf(const std::string& name) {
  std::vector<std::string> parts;
  bool after_letter = false, after_small = false;
  for (const char character : name) {
    const auto c = static_cast<unsigned char>(character);
    const bool letter = std::isalpha(c) != 0, small = std::islower(c) != 0;
    if (letter && (!after_letter || (after_small && !small))) parts.emplace_back();
    if (letter) parts.back() += static_cast<char>(std::tolower(c));
    after_letter = letter;
    after_small = small;
  }
  return parts;
}

bool IsLoadName(const std::string& name) {
  return std::ranges::any_of(PartsOf(name), [](const std::string& part) {
    return part.contains("bench") || part.contains("stress") || part == "soak" || part == "load" || part == "loadgen" ||
           part == "loadtest" || part == "workload" || part == "perf" || part == "perftest";
  });
}

}  // namespace csnake::cli

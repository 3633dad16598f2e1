#include "campaign/setup/init/test_programs.h"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <ranges>
#include <regex>
#include <set>

#include "campaign/impact/named_inputs.h"
#include "campaign/setup/init/project_scan.h"
#include "config/paths.h"
#include "runner/programs.h"
#include "runner/tests/adapters/unbuilt.h"
#include "store/programs/binary_catalogue.h"
#include "store/programs/elf_file.h"

namespace csnake::setup {
namespace {

namespace fs = std::filesystem;

bool IsTestProgram(const fs::path& file) {
  static const std::regex kTestName(R"((^|[-_.])(unit)?tests?($|[-_.\d])|Tests?$)");
  std::error_code ignored;
  const std::string name = file.filename();
  if ((fs::status(file, ignored).permissions() & fs::perms::owner_exec) == fs::perms::none || name.contains(".so"))
    return false;
  return std::regex_search(name, kTestName) ? store::ReadElf(file).has_value() : !runner::FrameworkOf(file).empty();
}

// The first of `options` that is a string in the program; empty when none is.
std::string OptionOf(const fs::path& program, std::initializer_list<std::string> options) {
  const auto file = store::MappedFile::Map(program);
  const auto* const found = std::ranges::find_if(
      options, [&](const std::string& option) { return file && file->bytes().contains(option + '\0'); });
  return found == options.end() ? "" : *found;
}

// The function or macro that is most often given a name, as in `suite.doTest("election", ...)`; empty when none is.
std::string RegistrarIn(const std::string& source) {
  constexpr size_t kLineMax = 300;  // std::regex needs stack for each character.
  static const std::regex kCall(R"(\b(\w*(test|case)(_?case)?)\( *"[^"]+" *,)", std::regex::icase);
  std::map<std::string, int> uses;
  for (const auto part : source | std::views::split('\n')) {
    const std::string line(std::string_view(part).substr(0, kLineMax));
    if (std::smatch call; line.contains('"') && std::regex_search(line, call, kCall)) ++uses[call[1]];
  }
  const auto most = std::ranges::max_element(uses, {}, [](const auto& use) { return use.second; });
  return most == uses.end() ? "" : most->first;
}

// The folder of the build that `path` belongs to; empty when it is built in the source tree.
fs::path BuildFolderOf(fs::path path) {
  for (; path.has_relative_path(); path = path.parent_path())
    if (IsBuildFolder(path)) return path;
  return {};
}

// Each with the entry of CTest that lists it, if there is one.
std::map<fs::path, config::Test> FoldersOfTests(const config::Config& config) {
  std::map<fs::path, config::Test> folders;
  for (const config::Test& test : config.tests) {
    const bool is_ctest = test.adapter == "ctest";
    const fs::path named = fs::path(runner::AbsolutePath(config, test.binary.empty() ? test.dir : test.binary));
    fs::path folder = BuildFolderOf((named / "").lexically_normal().parent_path());
    if (folder.empty() && runner::HasBodies(test.adapter)) folder = named.parent_path();
    if (folder.empty()) continue;
    if (is_ctest)
      folders[folder] = test;
    else
      folders.try_emplace(folder, config::Test{.adapter = "ctest", .dir = folder});
  }
  return folders;
}

}  // namespace

std::vector<fs::path> UnlistedPrograms(const fs::path& folder, std::span<const runner::Target> targets) {
  std::set<std::string> words;
  for (const runner::Target& target : targets) {
    words.insert(target.workload.binary);
    words.insert(target.arguments.begin(), target.arguments.end());
  }
  std::vector<fs::path> programs;
  for (const fs::path& file : FilesBelow(folder)) {
    // A word may be a script, or the path of the program from another folder.
    const auto names_it = [&](const std::string& word) {
      const std::string name = "/" + file.filename().string();
      return ("/" + word).ends_with(name) || word.contains(name + " ") || word.contains(name + "'");
    };
    if (IsTestProgram(folder / file) && std::ranges::none_of(words, names_it)) programs.push_back(folder / file);
  }
  return programs;
}

config::Test EntryFor(const TestProgram& program, const fs::path& root, std::span<const fs::path> files) {
  if (std::string framework = runner::FrameworkOf(program.path); !framework.empty())
    return {.adapter = std::move(framework), .binary = program.binary, .dir = program.dir};
  const auto from_dir = [&](const fs::path& path) { return (root / path).lexically_relative(root / program.dir); };
  config::Test test{.adapter = "command",
                    .name = program.path.filename(),
                    .run = {"." / from_dir(program.binary)},
                    .dir = program.dir};
  if (std::string strict = OptionOf(program.path, {"--abort-on-failure", "--fail-fast"}); !strict.empty())
    test.run.push_back(std::move(strict));
  // With any such path, the files that a run creates in its folder are its own.
  if (!program.dir.starts_with('/')) test.private_paths = {fs::path(program.dir) / "tmp"};
  const std::string filter = OptionOf(program.path, {"--filter", "--test-case", "--case"});
  for (const fs::path& file : files) {
    if (filter.empty() || file.stem() != program.path.filename() || !IsSource(file)) continue;
    const std::string registrar = RegistrarIn(impact::TextOf(root / file));
    if (registrar.empty()) continue;
    test.adapter = "list";
    test.list = {"grep", "-o", registrar + R"(( *"[^"]*")", from_dir(file)};
    test.match = R"re("(.*)")re";
    test.run.insert(test.run.end(), {filter, "{test}"});
    break;
  }
  return test;
}

OverlookedTests FindOverlookedTests(const config::Config& config, std::span<const runner::Target> targets,
                                    runner::RunDirectories& directories) {
  OverlookedTests overlooked;
  std::set<fs::path> programs;
  for (const auto& [folder, ctest] : FoldersOfTests(config)) {
    programs.insert_range(UnlistedPrograms(folder, targets));
    // A folder that CTest cannot list is no mistake, or else the listing of the tests has said so.
    if (std::error_code ignored; fs::exists(folder / "CTestTestfile.cmake", ignored))
      overlooked.unbuilt.append_range(
          runner::ListUnbuilt(config, ctest, directories).value_or(std::vector<std::string>()));
  }
  for (const runner::NamedProgram& named : runner::ProgramsOf(config)) programs.erase(named.path);
  std::erase_if(programs, [](const fs::path& program) { return !store::ReadModules(program); });
  const std::vector<fs::path> files = programs.empty() ? std::vector<fs::path>() : FilesBelow(config.root);
  for (const fs::path& program : programs) {
    const fs::path binary = config::PathBelow(config.root, program).value_or(program);
    overlooked.programs.push_back(binary);
    overlooked.entries.push_back(EntryFor({program, binary, binary.parent_path()}, config.root, files));
  }
  return overlooked;
}

}  // namespace csnake::setup

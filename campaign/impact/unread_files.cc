#include "campaign/impact/unread_files.h"

#include <algorithm>
#include <filesystem>
#include <regex>
#include <set>
#include <vector>

#include "campaign/impact/named_inputs.h"
#include "model/ids.h"
#include "runner/programs.h"
#include "runner/tests/revision.h"
#include "store/programs/elf_file.h"

namespace csnake::impact {
namespace {

namespace fs = std::filesystem;

constexpr char kUntracked[] = "untracked ";  // By itself, it says that the list was taken.
constexpr char kDefinitions[] = "CTestTestfile.cmake";

std::vector<std::string> UntrackedOf(const config::Config& config) {
  std::vector<std::string> names = runner::UntrackedFiles(config.root).value_or(std::vector<std::string>());
  std::erase_if(names, [&](const std::string& name) {
    return name.starts_with(".csnake/") || name.starts_with("csnake-guards/") || name == config.gate.baseline ||
           name == config.gate.triage;
  });
  return names;
}

// CMake's comments name the folders of the project, which may have moved as a whole. Its backtraces have line numbers.
uint64_t HashOfDefinitions(const fs::path& folder) {
  static const std::regex kFolder("# (?:Source|Build) directory: (.+)");
  std::string text = TextOf(folder / kDefinitions);
  const std::string head = text.substr(0, text.find("\n# This file"));
  std::set<std::string, std::greater<>> places;
  for (std::sregex_iterator at(head.begin(), head.end(), kFolder), end; at != end; ++at) places.insert(at->str(1));
  for (const std::string& place : places)
    for (size_t at = 0; (at = text.find(place, at)) != std::string::npos;) text.erase(at, place.size());
  for (size_t at = 0; (at = text.find("_BACKTRACE_TRIPLES \"", at)) != std::string::npos;)
    text.erase(at, text.find('"', text.find('"', at) + 1) - at);
  uint64_t hash = model::Hash(text);
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
    if (std::error_code ignored; !at->is_symlink(ignored) && fs::exists(at->path() / kDefinitions, ignored))
      hash += HashOfDefinitions(at->path());  // In any order.
  return hash;
}

}  // namespace

void AddUntrackedFiles(const config::Config& config, store::Lookups& lookups) {
  lookups[kUntracked] = 0;
  for (const std::string& name : UntrackedOf(config)) lookups[kUntracked + name] = 0;
}

std::string NewUntrackedFile(const config::Config& config, const store::Lookups& before, const store::Inputs& inputs) {
  if (!before.contains(kUntracked)) return "";
  std::vector<std::string> names = UntrackedOf(config);
  std::erase_if(names, [&](const std::string& name) { return before.contains(kUntracked + name); });
  for (const auto& [input, use] : inputs.files) {
    if (names.empty() || !use.soaks || input.starts_with('/')) continue;
    const auto file = store::MappedFile::Map(runner::AbsolutePath(config, input));
    // A short name without an ending, such as `out`, stands in any program.
    const auto is_named = [&](const std::string& name) {
      const fs::path last = fs::path(name).filename();
      return file && last.has_extension() && file->bytes().contains(last.string());
    };
    if (const auto found = std::ranges::find_if(names, is_named); found != names.end()) return *found + " is new";
  }
  return "";
}

store::Lookups TestDefinitionsOf(const config::Config& config) {
  store::Lookups definitions;
  for (const config::Test& test : config.tests)
    if (const fs::path folder = runner::AbsolutePath(config, test.dir);
        test.adapter == "ctest" && !TextOf(folder / kDefinitions).empty())
      definitions["the tests that CTest defines in " + (test.dir.empty() ? "." : test.dir)] = HashOfDefinitions(folder);
  return definitions;
}

}  // namespace csnake::impact

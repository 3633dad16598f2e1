#include "campaign/impact/lookups.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <string_view>
#include <vector>

#include "campaign/impact/named_inputs.h"
#include "model/records.h"
#include "runner/programs.h"

namespace csnake::impact {
namespace {

// They choose the code that a program loads, although no script names them.
constexpr std::array kLoaderVariables = {"LD_LIBRARY_PATH", "LD_PRELOAD", "PYTHONPATH", "CLASSPATH"};
// They differ between two shells that run the same build. PATH counts by the programs that it leads to.
constexpr auto kShellVariables =
    std::to_array<std::string_view>({"PATH", "PWD", "OLDPWD", "HOME", "TMPDIR", "HOSTNAME", "USER", "SHLVL", "_"});

// The first group of each match. std::regex recurses for each character, so long lines are left out.
std::set<std::string> Matches(const std::string& text, const std::regex& pattern) {
  constexpr size_t kLineMax = 4096;
  std::set<std::string> found;
  for (const std::string_view line : model::Split(text, '\n'))
    if (line.size() <= kLineMax)
      for (std::cregex_iterator match(line.data(), line.data() + line.size(), pattern), end; match != end; ++match)
        found.insert(match->str(1));
  return found;
}

class SoakLookups {
 public:
  SoakLookups(const config::Config& config, const config::Soak& soak, store::Lookups& lookups)
      : soak_(soak),
        folder_(runner::AbsolutePath(config, soak.dir)),
        variables_(runner::VariablesOf(soak, nullptr)),
        lookups_(lookups) {}

  void AddAll() {
    for (const char* name : kLoaderVariables) AddVariable(name);
    std::string words;
    for (const std::string& word : WordsOf(soak_)) words += word + "\n";
    AddText(words, true);
    for (const std::string& word : WordsOf(soak_)) AddScripts(word, folder_, true);
  }

 private:
  void AddScripts(const std::string& text, const std::string& from, bool follows) {
    static const std::regex kShell(R"(^#!.*\b(ba|da|k|z)?sh\b)");
    for (const std::string& path : FilesNamedIn(text, std::array{folder_, from})) {
      const std::string script = seen_.insert(path).second ? ScriptOf(path) : "";
      const bool is_shell = path.ends_with(".sh") ||
                            std::regex_search(script.substr(0, std::min<size_t>(script.find('\n'), 128)), kShell);
      AddText(script, is_shell);
      if (is_shell && follows) AddScripts(script, std::filesystem::path(path).parent_path(), false);
    }
  }

  void AddText(const std::string& text, bool is_shell) {
    static const std::regex kVariable(R"((?:\$\{?|(?:environ|getenv)(?:\.get)?[\[(]["'])([A-Za-z_]\w*))");
    static const std::regex kFileTest(R"((?:\[|test|!) +-[defrsx] +["']?([\w./+-]+)["']?(?:[ ;]|$))");
    static const std::regex kCommand(R"((?:^|[\s;&|(`])([A-Za-z][\w.+-]*)(?=[\s;&|)`]|$))");
    for (const std::string& name : Matches(text, kVariable)) AddVariable(name);
    if (!is_shell) return;
    std::error_code ignored;
    for (const std::string& file : Matches(text, kFileTest))
      lookups_["the existence of " + file] =
          std::filesystem::exists(std::filesystem::path(folder_) / file, ignored) ? 1 : 0;
    // Scripts that serve CSnake mention its name, and an upgrade must not discard the stored trials.
    for (const std::string& word : Matches(text, kCommand))
      if (const auto program = runner::FindProgram(word, folder_, variables_); program && word != "csnake")
        lookups_["the program " + word + " of soak " + soak_.name] =
            model::Hash(store::DigestOf(*program).value_or(""));
  }

  void AddVariable(const std::string& name) {
    if (variables_.contains(name) || name.starts_with("CSNAKE_") || std::ranges::count(kShellVariables, name) > 0)
      return;
    const char* value = std::getenv(name.c_str());
    lookups_["the variable " + name] = value == nullptr ? 0 : model::Hash(value);
  }

  const config::Soak& soak_;
  std::string folder_;
  std::map<std::string, std::string> variables_;
  store::Lookups& lookups_;
  std::set<std::string> seen_;
};

}  // namespace

store::Lookups LookupsOf(const config::Config& config) {
  store::Lookups lookups;
  for (const config::Soak& soak : config.soaks) SoakLookups(config, soak, lookups).AddAll();
  return lookups;
}

std::string ChangedLookup(const store::Lookups& before, const store::Lookups& now) {
  for (const auto& [question, answer] : now)
    if (const auto old = before.find(question); old != before.end() && old->second != answer)
      return question + " changed";
  return "";
}

}  // namespace csnake::impact

#include "runner/programs.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "config/placeholders.h"
#include "model/records.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;

bool IsProgram(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored) && access(path.c_str(), X_OK) == 0;
}

std::string SearchPath(const std::map<std::string, std::string>& environment) {
  if (const auto own = environment.find("PATH"); own != environment.end()) return own->second;
  const char* const path = std::getenv("PATH");
  return path ? path : "";
}

}  // namespace

model::Result<std::string> FindProgram(const std::string& word, const std::string& directory,
                                       const std::map<std::string, std::string>& environment) {
  if (word.find('/') != std::string::npos) {
    const std::string path = (fs::path(directory) / word).lexically_normal().string();
    std::error_code ignored;
    if (IsProgram(path)) return path;
    if (!fs::exists(path, ignored))
      return Fail(Code::kNotFound, path + " does not exist; build it, or correct csnake.yml");
    return Fail(Code::kUnavailable, path + " is no executable file; chmod +x, or correct csnake.yml");
  }
  const std::string search = SearchPath(environment);
  for (const std::string_view folder : model::Split(search, ':'))
    if (const fs::path path = fs::path(folder) / word; IsProgram(path)) return path.string();
  return Fail(Code::kNotFound, word + " is not on the PATH; install it, or name a file: ./" + word);
}

std::map<std::string, std::string> VariablesOf(const config::Soak& soak, const config::Server* server) {
  std::map<std::string, std::string> variables;
  if (server != nullptr) variables = server->env;
  variables.insert(soak.env.begin(), soak.env.end());
  return variables;
}

std::vector<std::string> FirstWordsOf(const config::Soak& soak) { return FirstWordsOf(soak, soak.run); }

std::vector<std::string> FirstWordsOf(const config::Soak& soak, const std::vector<std::string>& command) {
  std::vector<std::string> words = {command.at(0)};
  for (const auto& [name, values] : soak.vary) {
    std::vector<std::string> filled;
    for (const std::string& word : words)
      for (const std::string& value : values)
        if (auto next = config::Fill(word, {{name, value}}); std::ranges::find(filled, next) == filled.end())
          filled.push_back(std::move(next));
    words = std::move(filled);
  }
  // A program in a {dir} exists only in a running system.
  std::erase_if(words, [](const std::string& word) { return word.starts_with("{dir}") || word.starts_with("{dir:"); });
  return words;
}

std::string AbsolutePath(const config::Config& config, const std::string& path) {
  return path.empty() ? config.root : (fs::path(config.root) / path).lexically_normal().string();
}

std::vector<NamedProgram> ProgramsOf(const config::Config& config) {
  std::vector<NamedProgram> programs;
  const auto add = [&](const std::string& name, const std::string& path, bool hooked, bool soaks_only = false) {
    if (std::ranges::find(programs, path, &NamedProgram::path) == programs.end())
      programs.push_back({name, path, hooked, soaks_only});
  };
  const auto add_command = [&](const std::string& word, const std::string& directory, const auto& environment,
                               bool soaks_only) {
    const auto path = FindProgram(word, AbsolutePath(config, directory), environment);
    if (path) add(word, *path, false, soaks_only);
  };
  for (const config::Test& test : config.tests)
    if (!test.binary.empty()) add(test.binary, AbsolutePath(config, test.binary), true);
  for (const std::string& program : config.programs) add(program, AbsolutePath(config, program), true);
  for (const config::Test& test : config.tests)
    if (!test.run.empty()) add_command(test.run[0], test.dir, test.env, false);
  for (const config::Soak& soak : config.soaks)
    for (const std::string& word : FirstWordsOf(soak)) add_command(word, soak.dir, soak.env, true);
  for (const config::Soak& soak : config.soaks)
    for (const config::Server& server : soak.servers)
      for (const std::string& word : FirstWordsOf(soak, server.run))
        add_command(word, soak.dir, VariablesOf(soak, &server), true);
  return programs;
}

}  // namespace csnake::runner

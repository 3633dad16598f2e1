// runner/programs.h — the programs that csnake.yml names, found as starting them would find them.
//
//   tests, programs, soaks => ProgramsOf() => catalogues (project.h, `csnake sites`), checks (`csnake doctor`)
#pragma once

#include <map>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/status.h"

namespace csnake::runner {

// The file that is started for the first word of a command: with a slash a path from `directory`, else looked up in
// PATH, that of `environment` when it has one. Errors: kNotFound     there is none;
//         kUnavailable  it is no executable file. Both say what to do.
model::Result<std::string> FindProgram(const std::string& word, const std::string& directory,
                                       const std::map<std::string, std::string>& environment = {});

// Every program that a soak's settings make of the first word of its command; mostly one.
std::vector<std::string> FirstWordsOf(const config::Soak& soak);
// The same of another of its commands, such as a server's.
std::vector<std::string> FirstWordsOf(const config::Soak& soak, const std::vector<std::string>& command);

// The variables that csnake.yml sets for a server and its commands; with null, those of the soak.
std::map<std::string, std::string> VariablesOf(const config::Soak& soak, const config::Server* server);

// A path of csnake.yml, which is relative to project.root; that itself when it is empty.
std::string AbsolutePath(const config::Config& config, const std::string& path);

struct NamedProgram {
  std::string name;         // As in csnake.yml.
  std::string path;         // Absolute.
  bool hooked = true;       // It must have hooks. Commands need none: what they start may have them.
  bool soaks_only = false;  // Named as the command of a soak, and nowhere else.
};

// Each once, in this order: test programs, `programs`, the commands of tests, soaks and servers as far as they exist.
std::vector<NamedProgram> ProgramsOf(const config::Config& config);

}  // namespace csnake::runner

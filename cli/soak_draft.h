// cli/soak_draft.h — guesses a first soak from the programs of a project.
//
//   programs (program_scan.h) + load tools on the PATH => DraftSoak() => Compose() (project_scan.h)
#pragma once

#include <string>
#include <vector>

namespace csnake::cli {

struct ProjectProgram;

struct SoakDraft {
  struct Server {
    std::string name;  // Also that of its port.
    std::vector<std::string> run;
    std::vector<std::string> checks = {};  // What the user must check, a sentence each.
  };
  struct Load {
    std::vector<std::string> run = {};
    std::vector<std::string> setup = {};
    std::string health = {};  // A line of its output, ...
    std::string tool = {};    // ... or the name under which CSnake knows the output.
    std::vector<std::string> checks = {};
  };

  std::vector<Server> servers = {};
  Load load = {};
  std::vector<std::string> programs = {};  // The suggestion for `programs`.
  std::vector<std::string> notes = {};
  // There is one server and a load that reports its health, and both take a port. Any other draft stays in comments: a
  // load without the port of the soak would go to its default port, where somebody's real server may listen.
  bool complete = false;
};

// Where nothing is found, the draft is an example.
SoakDraft DraftSoak(const std::vector<ProjectProgram>& programs, const std::string& project);

}  // namespace csnake::cli

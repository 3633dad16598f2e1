#include "campaign/setup/doctor/soak_needs.h"

#include <algorithm>
#include <iterator>

#include "config/soaks/schedule.h"
#include "runner/programs.h"
#include "runner/tests/adapters.h"

namespace csnake::doctor {

std::string ProblemOf(const config::Config& config, const config::Soak& soak) {
  const std::string directory = runner::AbsolutePath(config, soak.dir);
  const auto missing = [&](const std::string& word, const std::string& base) {
    const auto path = runner::FindProgram(word, base, soak.env);
    return path ? "" : path.error().message;
  };
  for (const std::string& word : runner::FirstWordsOf(soak))
    if (const std::string problem = missing(word, directory); !problem.empty()) return problem;
  for (const config::Server& server : soak.servers)
    for (const std::string& word : runner::FirstWordsOf(soak, server.run))
      if (const auto path = runner::FindProgram(word, directory, runner::VariablesOf(soak, &server)); !path)
        return "server " + server.name + ": " + path.error().message;
  if (!soak.health_run.empty())
    if (const std::string problem = missing(soak.health_run[0], directory); !problem.empty())
      return "health: " + problem;
  for (const auto& [role, words] : soak.roles)
    if (const std::string problem = missing(words[0], directory); !problem.empty())
      return ("role " + role).append(": ").append(problem);
  if (!soak.verify.empty())
    if (const std::string problem = missing(soak.verify[0], directory); !problem.empty()) return "verify: " + problem;
  for (const config::SoakEvent& event : config::FaultsIn(soak)) {
    if (event.of_server || (event.victims.empty() && event.run.empty())) continue;
    const std::string program = event.victims.empty() ? "" : event.victims[0];
    const std::string problem =
        program.empty() ? missing(event.run[0], directory) : missing(runner::AbsolutePath(config, program), "/");
    if (!problem.empty()) return "event " + event.name + ": " + problem;
  }
  return "";
}

std::vector<store::Module> ModulesOf(const config::Config& config, const config::Soak& soak) {
  std::vector<std::string> paths;
  paths.reserve(config.programs.size());
  for (const std::string& program : config.programs) paths.push_back(runner::AbsolutePath(config, program));
  std::vector<std::string> words = runner::FirstWordsOf(soak);
  for (const config::Server& server : soak.servers)
    std::ranges::move(runner::FirstWordsOf(soak, server.run), std::back_inserter(words));
  for (const std::string& word : words)
    if (auto path = runner::FindProgram(word, runner::AbsolutePath(config, soak.dir), soak.env))
      paths.push_back(*std::move(path));
  std::vector<store::Module> all;
  for (const std::string& path : paths)
    if (auto modules = store::ReadModules(path)) std::ranges::move(*modules, std::back_inserter(all));
  return all;
}

}  // namespace csnake::doctor

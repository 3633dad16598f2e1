#include "runner/tests/repro.h"

#include <algorithm>

#include "instrument/hooks/spool.h"
#include "runner/tests/profile.h"
#include "runner/tests/test_rules.h"

namespace csnake::runner {

model::Result<Repro> ReproCommand(const config::Config& config, const store::Campaign& campaign,
                                  const model::Experiment& experiment, std::string_view spool) {
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  const auto workload = std::ranges::find(*workloads, experiment.workload, &store::Workload::name);
  if (workload == workloads->end())
    return model::Fail(model::Code::kNotFound,
                       "the campaign has no workload " + experiment.workload + "; `csnake runs` has their names");
  auto target = TargetOf(*workload);
  if (!target) return std::unexpected(target.error());
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  const auto profile = SummariseProfile(campaign, *catalogue, experiment.workload);
  if (!profile) return std::unexpected(profile.error());
  RunRequest request{.fault = experiment.fault, .dose = experiment.dose, .body = profile->body};
  auto environment = RuntimeVariables(request, spool);
  std::vector<std::string> unset;
  std::vector<std::string> variables = workload->environment;
  std::erase_if(variables, IsRule);
  for (const std::string& entry : variables)
    if (const size_t equals = entry.find('='); equals != std::string::npos)
      environment.emplace_back(entry.substr(0, equals), entry.substr(equals + 1));
    else
      unset.push_back(entry);
  return Repro{workload->directory.empty() ? config.root : workload->directory, std::move(environment),
               std::move(target->arguments), std::move(unset)};
}

std::string ToShell(const Repro& repro) {
  std::string text = "cd " + ShellWord(repro.directory) + " &&";
  const bool with_env = !repro.unset.empty() || std::ranges::any_of(repro.environment, [](const auto& variable) {
    return !IsShellName(variable.first);
  });
  if (with_env) text += " env";
  for (const std::string& name : repro.unset) text += " -u " + ShellWord(name);
  for (const auto& [name, value] : repro.environment)
    text += " " + ShellWord(name) + "=" +
            (name == CSNAKE_ENV_SPOOL && value.empty() ? "\"$(mktemp -d)\"" : ShellWord(value));
  // env takes a program with `=` in its path for a variable. A shell in between would drop the unusual names.
  if (with_env && !repro.arguments.empty() && repro.arguments[0].contains('=')) text += " nice -n 0";
  return text + " " + ShellWords(repro.arguments);
}

}  // namespace csnake::runner

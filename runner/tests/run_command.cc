#include "runner/tests/run_command.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "instrument/hooks/spool.h"
#include "runner/process/namespaces.h"
#include "runner/system/soak_network.h"
#include "runner/tests/private_tree.h"
#include "runner/tests/test_network.h"
#include "runner/tests/test_rules.h"

namespace csnake::runner {
namespace {

Command CommandFor(const RunRequest& request, const std::string& root, const std::string& directory) {
  const store::Workload& workload = request.target->workload;
  Command command{request.target->arguments, TargetEnvironment(),
                  workload.directory.empty() ? root : workload.directory, directory + "/output", request.timeout_ns};
  command.real_timeout_ns = request.real_timeout_ns;
  if (HasOwnNetwork(workload) && NamespaceRefusal().empty()) command.network = kNewNetwork;
  for (const std::string& entry : workload.environment)
    if (!IsRule(entry)) SetVariable(command.environment, entry);
  if (!request.fault && request.repeat < model::kFirstControl && RulesOf(workload).has_steps)
    SetVariable(command.environment, std::string(kBoundedVariable) + "=1");
  // With CSNAKE_FAULT, a process that cannot reach the page would make the fault a second time.
  for (const auto& [name, value] : RuntimeVariables(request, directory + "/spool"))
    if ((name != CSNAKE_ENV_FAULT && name != CSNAKE_ENV_SERVER) || request.old_wrappers)
      SetVariable(command.environment, std::string(name).append("=").append(value));
  return command;
}

// Gives the run a new temporary folder: inside the one that the test names, if that exists, else in `directory`.
// Returns what must live as long as the run.
model::Result<std::vector<std::unique_ptr<RunDirectories>>> SetTemporary(const store::Workload& workload,
                                                                         const std::string& directory,
                                                                         Command& command) {
  std::vector<std::unique_ptr<RunDirectories>> held;
  std::string folder = directory;
  for (const std::string variable : {"TMPDIR=", "TEST_TMPDIR="}) {
    const auto named =
        std::ranges::find_if(workload.environment, [&](const std::string& one) { return one.starts_with(variable); });
    const std::string value = named == workload.environment.end() ? "" : named->substr(variable.size());
    const auto base = std::filesystem::path(command.directory) / value;
    if (std::error_code ignored; !value.empty() && std::filesystem::is_directory(base, ignored)) {
      auto inside = RunDirectories::Make(base.string());
      if (!inside) return std::unexpected(inside.error());
      const auto made = held.emplace_back(*std::move(inside))->Add();
      if (!made) return std::unexpected(made.error());
      folder = *made;
    }
    SetVariable(command.environment, variable + folder + "/tmp");
  }
  return held;
}

}  // namespace

model::Result<PreparedRun> PrepareRun(const RunRequest& request, const std::string& root,
                                      const std::string& directory) {
  const store::Workload& workload = request.target->workload;
  Command command = CommandFor(request, root, directory);
  if (const auto good = UsePrivateTree(root, RulesOf(workload).private_paths, directory, command); !good)
    return std::unexpected(good.error());
  auto temporary = SetTemporary(workload, directory, command);
  if (!temporary) return std::unexpected(temporary.error());
  return PreparedRun{std::move(command), *std::move(temporary)};
}

}  // namespace csnake::runner

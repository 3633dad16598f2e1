#include "runner/execute.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "runner/process.h"
#include "runner/recording.h"
#include "runner/run_page.h"
#include "runtime/spool.h"
#include "store/losses.h"
#include "store/spool_reader.h"

namespace csnake::runner {
namespace {

constexpr size_t kOutputTail = 16 << 10;

std::string FaultVariable(const model::Fault& fault, const model::Dose& dose) {
  std::string text = model::ToHex(fault.site.value) + ":" + std::to_string(fault.value);
  for (const int64_t part : {dose.first_hit, dose.hits, dose.delay_ns, dose.total_ns})
    text += ":" + std::to_string(part);
  return text;
}

model::Run Begin(const RunRequest& request) {
  model::Run run;
  run.workload = request.target->workload.name;
  run.fault = request.fault;
  if (request.fault) run.dose = request.dose;
  run.repeat = request.repeat;
  return run;
}

// What the run's processes are to do, for all of them together.
model::Result<RunPage> MakePage(const RunRequest& request, const std::string& spool) {
  auto page = RunPage::Make(spool, request.body == Body::kHook);
  if (!page || !request.fault) return page;
  const auto armed = page->Arm({.fault = *request.fault, .dose = request.dose});
  if (!armed) return std::unexpected(armed.error());
  return page;
}

// A program of older wrappers never maps the page, and takes part all the same.
uint64_t NotFollowing(const Exit& exit, const model::Run& run) {
  const auto old = run.losses.find(std::string(store::kOldWrappers));
  const auto lost = static_cast<uint64_t>(exit.lost);
  return old == run.losses.end() ? lost : lost - std::min(lost, old->second);
}

Command CommandFor(const RunRequest& request, const std::string& root, const std::string& directory) {
  const store::Workload& workload = request.target->workload;
  Command command{request.target->arguments, TargetEnvironment(),
                  workload.directory.empty() ? root : workload.directory, directory + "/output", request.timeout_ns};
  for (const std::string& entry : workload.environment) SetVariable(command.environment, entry);
  // With CSNAKE_FAULT, a process that cannot reach the page would make the fault a second time.
  for (const auto& [name, value] : RuntimeVariables(request, directory + "/spool"))
    if (name != CSNAKE_ENV_FAULT || request.old_wrappers) SetVariable(command.environment, name + "=" + value);
  for (const char* name : {"TMPDIR", "TEST_TMPDIR"})
    SetVariable(command.environment, name + ("=" + directory + "/tmp"));
  return command;
}

// Whatever the test says of itself, nothing is known of its run.
Exit WithoutSpools(Exit exit) {
  if (exit.ending == model::Ending::kPassed) exit.ending = model::Ending::kFailed;
  exit.misbehaviour = "it deleted the folder in " CSNAKE_ENV_SPOOL ", which holds the record of its run";
  return exit;
}

model::Result<RunOutcome> ExecuteOnce(const RunRequest& request, const std::string& root, RunDirectories& directories,
                                      const std::atomic<int>& stop) {
  const auto directory = directories.Add();
  if (!directory) return std::unexpected(directory.error());
  const Command command = CommandFor(request, root, *directory);
  const auto page = MakePage(request, *directory + "/spool");
  if (!page) {
    RunDirectories::Remove(*directory);
    return std::unexpected(page.error());
  }
  RunOutcome outcome{.run = Begin(request)};
  auto exit = Execute(command, stop);
  std::error_code ignored;
  const bool has_spools = std::filesystem::exists(*directory + "/spool", ignored);
  if (exit && !has_spools) *exit = WithoutSpools(*exit);
  const auto read = exit && has_spools ? store::ReadSpools(*directory + "/spool", outcome.run) : model::Result<void>();
  outcome.modules = store::ReadModuleNames(*directory + "/spool");
  if (exit && exit->ending != model::Ending::kPassed) outcome.output = TailOf(command.output, kOutputTail);
  RunDirectories::Remove(*directory);
  if (!exit) return std::unexpected(exit.error());
  if (!read) return std::unexpected(read.error());
  outcome.run.ending = exit->ending;
  outcome.run.status = exit->status;
  outcome.misbehaviour = exit->misbehaviour;
  if (!exit->misbehaviour.empty()) outcome.output += "\ncsnake: " + exit->misbehaviour + "\n";
  if (request.records && outcome.run.processes == 0) ++outcome.run.losses[std::string(store::kSpoolMissing)];
  if (auto good = CheckRoom(outcome.run, directories.path(), RoomIn(directories.path())); !good)
    return std::unexpected(good.error());
  outcome.wall_ns = exit->wall_ns;
  if (const uint64_t lost = NotFollowing(*exit, outcome.run); lost > 0) {
    outcome.lost_program = exit->lost_program;
    outcome.run.losses[std::string(store::kNotFollowed)] += lost;
  }
  // No hook ran, or the body did not end: it lasted as long as the process.
  if (outcome.run.body_ns == 0) outcome.run.body_ns = std::max<int64_t>(1, exit->wall_ns - outcome.run.start_ns);
  return outcome;
}

}  // namespace

std::vector<std::pair<std::string, std::string>> RuntimeVariables(const RunRequest& request, std::string_view spool) {
  std::vector<std::pair<std::string, std::string>> variables = {
      {CSNAKE_ENV_SPOOL, std::string(spool)}, {CSNAKE_ENV_BODY, request.body == Body::kHook ? "hook" : "process"}};
  if (!request.fault) return variables;
  variables.emplace_back(CSNAKE_ENV_FAULT, FaultVariable(*request.fault, request.dose));
  variables.emplace_back(CSNAKE_ENV_ASSERT, "continue");
  return variables;
}

model::Result<RunOutcome> ExecuteRun(const RunRequest& request, const std::string& root, RunDirectories& directories,
                                     const std::atomic<int>& stop) {
  auto outcome = ExecuteOnce(request, root, directories, stop);
  if (!outcome || outcome->misbehaviour.empty() || outcome->run.ending == model::Ending::kTimedOut) return outcome;
  return ExecuteOnce(request, root, directories, stop);
}

}  // namespace csnake::runner

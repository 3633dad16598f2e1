#include "cli/executor.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "cli/terminal/interrupt.h"

namespace csnake::cli {
namespace {

namespace fs = std::filesystem;

constexpr int kTasks = 16;
constexpr int kLeastCpus = 2;  // One for a system, and one for its load.
constexpr int kMost = 10'000;

int CpusFor(const config::Config& config) {
  int cpus = kLeastCpus;
  for (const config::Test& test : config.tests) cpus = std::max(cpus, test.cpus);
  for (const config::Soak& soak : config.soaks) cpus = std::max(cpus, soak.cpus);
  return cpus;
}

std::vector<std::string> TaskCommand(const Globals& globals, const config::Config& config) {
  std::error_code ignored;
  std::vector<std::string> words = {"env",
                                    "CSNAKE_JOBS=" + (config.jobs > 0 ? std::to_string(config.jobs) : "auto"),
                                    fs::read_symlink("/proc/self/exe", ignored),
                                    "-C",
                                    config.root,
                                    "--config",
                                    config.file};
  if (!globals.profile.empty()) words.insert(words.end(), {"--profile", globals.profile});
  words.emplace_back("task");
  return words;
}

}  // namespace

void ExecutorFlags::Add(CLI::App& app) {
  app.add_option("--executor", executor_,
                 "Where tests and soaks run: on this machine, or as job arrays of a Slurm cluster")
      ->check(CLI::IsMember({"local", "slurm"}))
      ->capture_default_str();
  app.add_option("--slurm-partition", partition_, "The partition of the tasks (default: as for sbatch)")
      ->type_name("NAME");
  app.add_option("--slurm-tasks", tasks_, "The most tasks at once, those that wait included (default: 16)")
      ->check(CLI::Range(1, kMost));
  app.add_option("--slurm-cpus", cpus_,
                 "Processors that each task reserves (default: 2, or the largest `cpus` of csnake.yml)")
      ->check(CLI::Range(1, kMost));
  app.add_option("--slurm-folder", folder_,
                 "A folder that all nodes see, for work and results (default: .csnake/slurm)")
      ->type_name("DIR");
  app.add_option("--slurm-arg", arguments_, "One more argument for sbatch, such as --slurm-arg=--mem=8G; repeatable")
      ->type_name("ARG")
      ->allow_extra_args(false);
}

model::Result<void> ExecutorFlags::Check() const {
  if (is_local() && (!partition_.empty() || !folder_.empty() || tasks_ > 0 || cpus_ > 0 || !arguments_.empty()))
    return model::Fail(model::Code::kInvalidArgument, "the flags that begin with --slurm need --executor slurm");
  return {};
}

model::Result<std::unique_ptr<slurm::Cluster>> ExecutorFlags::Open(const Globals& globals, const config::Config& config,
                                                                   runner::ProgressSink& sink,
                                                                   bool holds_campaign) const {
  if (auto good = Check(); !good) return std::unexpected(good.error());
  if (is_local()) return nullptr;
  std::error_code ignored;
  slurm::Settings settings{
      .folder = folder_.empty() ? fs::path(config.root) / ".csnake/slurm"
                                : fs::absolute(fs::path(globals.directory) / folder_, ignored).lexically_normal(),
      .tasks = tasks_ > 0 ? tasks_ : kTasks,
      .cpus = cpus_ > 0 ? cpus_ : CpusFor(config),
      .arguments = arguments_,
      .command = TaskCommand(globals, config),
      .clears = holds_campaign,
      .say = [&sink](runner::Severity severity, const std::string& text) { sink.OnMessage(severity, text); }};
  if (tasks_ == 0 && config.jobs == 1) {
    settings.tasks = 1;
    sink.OnMessage(runner::Severity::kNote, "run.jobs is 1, so there is one Slurm task; --slurm-tasks allows more");
  }
  if (!partition_.empty()) settings.arguments.push_back("--partition=" + partition_);
  return slurm::Cluster::Open(config, std::move(settings), Interrupted());
}

}  // namespace csnake::cli

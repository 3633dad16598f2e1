// task: what Slurm starts on a node for --executor slurm.
#include <CLI/CLI.hpp>
#include <cstdlib>

#include "campaign/slurm/task.h"
#include "cli/command.h"
#include "cli/terminal/interrupt.h"

namespace csnake::cli {
namespace {

class TaskCommand final : public Command {
 public:
  const char* name() const override { return "task"; }
  const char* help() const override {
    return "Make the runs and trials that another csnake asks for. --executor slurm starts it on each node";
  }
  const char* example() const override { return "csnake run --executor slurm"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("DIR", folder_, "The shared folder of that csnake")->required();
  }

  int Run(const Globals& globals) override {
    const char* const job = std::getenv("SLURM_ARRAY_JOB_ID");
    const char* const index = std::getenv("SLURM_ARRAY_TASK_ID");
    const char* const node = std::getenv("SLURMD_NODENAME");
    if (job == nullptr || index == nullptr || node == nullptr)
      return Report({model::Code::kInvalidArgument,
                     "this command runs only in a job array of Slurm, which `csnake run --executor slurm` submits"});
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    CatchInterrupts();
    CatchSuspensions();
    const auto good = slurm::ServeTask(*config, {folder_, std::string(job) + "_" + index, node}, Interrupted());
    return good ? kPass : Report(good.error());
  }

 private:
  std::string folder_;
};

}  // namespace

std::unique_ptr<Command> MakeTask() { return std::make_unique<TaskCommand>(); }

}  // namespace csnake::cli

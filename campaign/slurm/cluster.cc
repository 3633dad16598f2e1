#include "campaign/slurm/cluster.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <random>
#include <system_error>
#include <thread>
#include <utility>

#include "campaign/slurm/executors.h"
#include "campaign/slurm/task.h"
#include "campaign/slurm/work.h"
#include "runner/names.h"
#include "runner/process/process.h"
#include "runner/programs.h"
#include "store/replace_file.h"

namespace csnake::slurm {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;
using runner::Severity;

// Of the names of this project's folders and jobs.
std::string PrefixOf(const config::Config& config) {
  return fmt::format("csnake-{:08x}-", model::Hash(config.root) >> 32);
}

void Clear(const fs::path& folder, const Settings& settings) {
  const std::string name = folder.filename();
  if (const auto good = CancelJobs(folder, settings.arguments); !good) {
    settings.say(Severity::kWarning,
                 fmt::format("the Slurm jobs named {} could not be cancelled. They end by themselves, or with "
                             "`scancel --name {}`. {}",
                             name, name, good.error().message));
  }
  std::error_code ignored;
  fs::remove_all(folder, ignored);
}

void ClearLeftOver(const config::Config& config, const Settings& settings) {
  std::vector<fs::path> folders;
  std::error_code error;
  for (fs::directory_iterator one(settings.folder, error); !error && one != fs::directory_iterator();
       one.increment(error))
    if (one->path().filename().string().starts_with(PrefixOf(config))) folders.push_back(one->path());
  for (const fs::path& folder : folders) Clear(folder, settings);
}

JobSettings JobsOf(const config::Config& config, const Settings& settings) {
  const std::string name = fmt::format("{}{:08x}", PrefixOf(config), std::random_device()());
  JobSettings jobs{
      name, fs::path(settings.folder) / name, config.root, settings.command, settings.cpus, settings.arguments};
  jobs.command.push_back(jobs.folder);
  return jobs;
}

}  // namespace

struct Cluster::State {
  State(const config::Config& own, Settings given, const JobSettings& jobs, std::string digest)
      : config(own),
        settings(std::move(given)),
        folder(jobs.folder),
        slurm(jobs, closing),
        pool(folder, std::move(digest), settings.say),
        exchanger([this] { Exchange(); }),
        supplier([this] { KeepSupplied(); }) {}

  // A thousand files on a slow server are read no more than half of the time.
  void Exchange() {
    for (Clock::duration pause = kShortestPause; closing.load() == 0;) {
      const auto before = Clock::now();
      pause = NextPause(pause, pool.Exchange(before));
      std::this_thread::sleep_for(std::max(pause, Clock::now() - before));
    }
  }

  // It has a thread of its own, because a command may wait long for the controller.
  void KeepSupplied() {
    Supply supply(slurm, settings.tasks, [this](Severity severity, const std::string& text) {
      if (closing.load() == 0) settings.say(severity, text);
    });
    for (; closing.load() == 0; std::this_thread::sleep_for(kLongestPause))
      if (const auto good = supply.Step(pool.TakeRoll(supply.stopped(), Clock::now()), Clock::now()); !good)
        return pool.Fail(good.error());
  }

  const config::Config& config;
  const Settings settings;
  const std::string folder;
  std::atomic<int> closing = 0;
  Slurm slurm;
  Pool pool;
  std::thread exchanger;
  std::thread supplier;
};

Result<std::unique_ptr<Cluster>> Cluster::Open(const config::Config& config, Settings settings,
                                               const std::atomic<int>& stop) {
  for (const char* program : {"sbatch", "squeue", "scancel"})
    if (!runner::FindProgram(program, "."))
      return Fail(Code::kUnavailable,
                  fmt::format("--executor slurm needs {} on the PATH: run csnake where you submit jobs", program));
  auto digest = DigestOf(config);
  if (!digest) return std::unexpected(digest.error());
  const JobSettings jobs = JobsOf(config, settings);
  if (const auto listed = Slurm(jobs, stop).List(); !listed)
    return Fail(listed.error().code, "Slurm does not answer: " + listed.error().message);
  if (settings.clears) ClearLeftOver(config, settings);
  // Whoever may write there chooses the commands that tasks run.
  std::error_code error;
  fs::create_directories(settings.folder, error);
  if (!error && mkdir(jobs.folder.c_str(), S_IRWXU) != 0) error = store::LastError();
  if (!error) fs::create_directory(LogsOf(jobs), error);
  if (error)
    return Fail(Code::kUnavailable,
                fmt::format("cannot make a folder in {}: {}; --slurm-folder names one that all nodes see",
                            settings.folder, error.message()));
  return std::unique_ptr<Cluster>(
      new Cluster(std::make_unique<State>(config, std::move(settings), jobs, *std::move(digest))));
}

Cluster::Cluster(std::unique_ptr<State> state) : state_(std::move(state)) {}

Cluster::~Cluster() {
  state_->closing = runner::kStopNow;
  state_->exchanger.join();
  state_->supplier.join();
  Clear(state_->folder, state_->settings);
}

Result<std::string> Cluster::Try(std::vector<std::string> programs, int64_t wait_ns, const std::atomic<int>& stop) {
  const auto begin = Clock::now();
  const auto seconds = [&] { return std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - begin).count(); };
  const auto answer = AnswerIn<LookAnswer>(state_->pool.Ask(Encode(Work(LookWork{std::move(programs)})), {}, stop,
                                                            begin + std::chrono::nanoseconds(wait_ns)));
  if (!answer && answer.error().code == Code::kInterrupted && stop.load() == 0)
    return Fail(
        Code::kUnavailable,
        fmt::format("Slurm started no task within {} s, so no node was checked; try again when its queue has room",
                    seconds()));
  if (!answer) return std::unexpected(answer.error());
  if (!answer->missing.empty())
    return Fail(Code::kUnavailable,
                fmt::format("node {} does not have {}; all nodes must see the project under the same path",
                            answer->node, runner::Names(answer->missing)));
  return fmt::format("a task began on node {} within {} s. It has {:.4g} processors, and sees the project and {}",
                     answer->node, seconds() + 1, answer->processors, state_->settings.folder);
}

void Cluster::LimitWaits() { state_->pool.LimitWaits(); }

std::optional<runner::Machines> ForRuns(Cluster* cluster) {
  if (cluster == nullptr) return std::nullopt;
  Cluster::State& state = *cluster->state_;
  return runner::Machines{state.settings.tasks, state.settings.cpus,
                          [&state](int jobs) { return RunExecutor(state.pool, jobs); }};
}

std::optional<soak::Machines> ForTrials(Cluster* cluster) {
  if (cluster == nullptr) return std::nullopt;
  Cluster::State& state = *cluster->state_;
  return soak::Machines{state.settings.tasks, state.settings.cpus,
                        [&state](soak::Sites& sites, soak::Healthy& healthy, const std::atomic<int>& stop) {
                          return TrialExecutor(state.pool, state.config, sites, healthy, stop);
                        }};
}

std::function<impact::Opened()> OpenedIn(Cluster* cluster) {
  if (cluster == nullptr) return {};
  return [&pool = cluster->state_->pool] { return pool.TakeOpened(); };
}

}  // namespace csnake::slurm

#include "soak/run/real_world.h"

#include <sched.h>

#include <thread>

#include "runner/process/suspensions.h"
#include "runner/tests/held/held_test.h"
#include "soak/judge/judge.h"
#include "soak/run/recorder.h"

namespace csnake::soak {
namespace {

using model::Result;

// A quota is not meant: the machine is busy when the processors on which systems may run are.
double AffinityCount() {
  cpu_set_t usable;
  return sched_getaffinity(0, sizeof usable, &usable) == 0 ? CPU_COUNT(&usable)
                                                           : static_cast<int>(std::thread::hardware_concurrency());
}

}  // namespace

Sites::Sites(std::string root, runner::Project project, Store store)
    : root_(std::move(root)),
      project_(std::move(project)),
      store_(std::move(store)),
      catalogue_(std::make_shared<const model::Catalogue>(project_.catalogue)) {}

std::shared_ptr<const model::Catalogue> Sites::Now() const {
  const std::scoped_lock lock(mutex_);
  return catalogue_;
}

std::vector<std::string> Sites::Modules() const {
  const std::scoped_lock lock(mutex_);
  std::vector<std::string> paths;
  paths.reserve(project_.binaries.size());
  for (const store::Binary& binary : project_.binaries) paths.push_back(binary.path);
  return paths;
}

Result<std::shared_ptr<const model::Catalogue>> Sites::With(const std::vector<std::string>& modules) {
  const std::scoped_lock lock(mutex_);
  bool grown = false;
  for (const std::string& path : modules) {
    if (!seen_.insert(path).second) continue;
    const auto added = runner::AddModule(path, root_, true, project_);
    if (!added) return std::unexpected(added.error());
    grown |= *added;
  }
  if (!grown) return catalogue_;
  if (auto good = store_ ? store_(project_) : Result<void>(); !good) return std::unexpected(good.error());
  return catalogue_ = std::make_shared<const model::Catalogue>(project_.catalogue);
}

World RealWorld(const config::Config& config, Sites& sites, runner::RunDirectories& directories,
                const std::atomic<int>& stop, bool is_traced) {
  return {.start =
              [&, is_traced](const config::Soak& soak, const model::SoakSetup& setup, model::Clock clock,
                             const runner::Relaying& relaying) {
                if (const auto& held = setup.held)
                  return runner::StartHeldTest(config, *held, directories, stop, clock);
                return runner::StartSoak(config, soak, setup, directories, stop, clock, relaying, is_traced);
              },
          .sites = [&](const std::vector<std::string>& modules) { return sites.With(modules); },
          .processors = AffinityCount(),
          .suspended_ns = runner::SuspendedNs};
}

Result<void> LearnPrograms(const config::Config& config, const model::SoakSetup& setup, Sites& sites,
                           const std::atomic<int>& stop) {
  auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  const World world = RealWorld(config, sites, **directories, stop);
  Healthy healthy;
  const auto survey = Recorder(config, world, healthy, stop).TakeSurvey(setup, FirstClock(config));
  return survey ? Result<void>() : std::unexpected(survey.error());
}

Result<MakeTrial> TrialMaker(const config::Config& config, Sites& sites, model::Clock clock,
                             const std::atomic<int>& stop, std::set<model::Fault> ordinary,
                             std::optional<Machines> machines) {
  auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  return [&config, &sites, &stop, clock, ordinary = std::move(ordinary), machines = std::move(machines),
          folders = std::shared_ptr(*std::move(directories)), healthy = std::make_shared<Healthy>(),
          fastest = FirstClock(config),
          controls = std::vector<model::Trial>()](model::TrialPlan plan) mutable -> Result<model::Trial> {
    plan.clock = plan.clock == model::Clock::kReal ? clock : fastest;
    healthy->Learn(plan.setup, TrialsOf(controls, plan.setup));
    const World world = RealWorld(config, sites, *folders, stop);
    healthy->SetOrdinary(plan.setup, ordinary);
    for (int attempt = 1;; ++attempt) {
      const auto record = machines ? machines->executor(sites, *healthy, stop)->Record(plan)
                                   : Recorder(config, world, *healthy, stop).Record(plan);
      if (!record) return std::unexpected(record.error());
      if (!record->needs_real_time.empty()) plan.clock = clock = fastest = model::Clock::kReal;
      model::Trial trial = Judge(*record);
      if (trial.is_void && attempt < kAttempts) continue;
      if (trial.trigger.IsNothing()) controls.push_back(trial);
      return trial;
    }
  };
}

}  // namespace csnake::soak

// soak/run/real_world.h — real systems, for recorders.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "runner/process/run_directories.h"
#include "runner/tests/project.h"
#include "soak/evidence/confirm.h"
#include "soak/run/executor.h"
#include "soak/run/system.h"

namespace csnake::soak {

// The sites of every program with hooks that a soak starts, also of one that csnake.yml does not name.
// Threads: any, at once.
class Sites {
 public:
  using Store = std::function<model::Result<void>(const runner::Project&)>;

  // `store` is called whenever the project has grown; it may be empty.
  Sites(std::string root, runner::Project project, Store store = {});

  std::shared_ptr<const model::Catalogue> Now() const;
  std::vector<std::string> Modules() const;  // The paths of its programs and libraries, as With() takes them.
  // Errors: those of runner::AddModule() and of `store`.
  model::Result<std::shared_ptr<const model::Catalogue>> With(const std::vector<std::string>& modules);

 private:
  mutable std::mutex mutex_;
  std::string root_;
  runner::Project project_;
  Store store_;
  std::set<std::string> seen_;
  std::shared_ptr<const model::Catalogue> catalogue_;
};

// All arguments must outlive the world.
World RealWorld(const config::Config& config, Sites& sites, runner::RunDirectories& directories,
                const std::atomic<int>& stop, bool is_traced = false);

// The clock on which an outage is tried again that was seen on `seen`.
inline model::Clock ClockToRepeat(const config::Config& config, model::Clock seen) {
  return config.clock == "real" ? model::Clock::kReal : seen;
}

// The clock that a soak tries first.
inline model::Clock FirstClock(const config::Config& config) { return ClockToRepeat(config, model::Clock::kSimulated); }

// Starts a system once, so that `sites` knows its programs. Errors: those of Recorder::TakeSurvey().
model::Result<void> LearnPrograms(const config::Config& config, const model::SoakSetup& setup, Sites& sites,
                                  const std::atomic<int>& stop);

// Makes trials in fresh systems, one at a time, and stores nothing. A void trial is made again. A plan may ask
// for simulated time, whatever `clock` says. The arguments must outlive the result.
// `ordinary`: as Background::failures. Errors: kUnavailable  there is no temporary folder.
model::Result<MakeTrial> TrialMaker(const config::Config& config, Sites& sites, model::Clock clock,
                                    const std::atomic<int>& stop, std::set<model::Fault> ordinary = {},
                                    std::optional<Machines> machines = {});

}  // namespace csnake::soak

// campaign/impact/recording.h — notes what tests or soaks use while they run.
//
//   Recording::Begin(): forget what is stale (stale.h) => Watch() => runs or trials => End() => store::Inputs
//
// An input is a file of the project that was opened and not written meanwhile, or a program or file elsewhere that a
// command or such a script names, or whose code a soak runs. What is seen is stored within a second, so that it
// outlives kill -9 as the runs do.
// Threads: one calls; another watches.
#pragma once

#include <ctime>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <utility>

#include "campaign/impact/open_watch.h"
#include "config/config.h"
#include "runner/progress.h"
#include "store/campaign/inputs.h"

namespace csnake::impact {

enum class User : uint8_t { kTests, kSoaks };

// What an OpenWatch on another machine has seen.
struct Opened {
  std::set<std::string> paths = {};
  std::string blind = {};
};

// The folders that have to be watched beside the project.
std::set<std::string> LibraryFolders(const config::Config& config, User user);

class Recording {
 public:
  // Errors: kMismatch  a program of the tests was built anew, which only the gate or --fresh may take over;
  //         those of the store.
  static model::Result<std::unique_ptr<Recording>> Begin(const config::Config& config, User user,
                                                         store::Campaign& campaign, runner::ProgressSink& sink);

  // To be called when CSnake has read the programs and listed the tests, just before the first run or trial.
  // `elsewhere` gives what other machines have opened since its last call; another thread calls it.
  model::Result<void> Watch(std::function<Opened()> elsewhere = {});
  // Warns when not all could be seen; then every file that git tracks counts as an input. Errors: those of the store.
  model::Result<void> End();

 private:
  Recording(const config::Config& config, User user, store::Campaign& campaign, runner::ProgressSink& sink)
      : config_(config), user_(user), campaign_(campaign), sink_(sink) {}

  void Listen(const std::stop_token& stop);
  void TakeFrom(OpenWatch& watch);
  model::Result<void> NoteLookups();
  model::Result<void> NoteWorkTree();
  model::Result<void> Store();
  void AddOpened(const std::string& path, store::Inputs& inputs);
  void Update(const std::string& path, store::Inputs& inputs);
  bool IsWritten(const std::string& path) const;
  bool IsKept(const std::string& path);
  const std::set<std::string>& Tracked();

  const config::Config& config_;
  const User user_;
  store::Campaign& campaign_;
  runner::ProgressSink& sink_;
  std::timespec began_{};
  // The inode and time of change of what was ahead of `began_` already then, as on a file server whose clock is fast.
  std::set<std::pair<uint64_t, int64_t>> ahead_;
  std::set<std::string> ignored_;                 // By name: sources, and the files of CSnake itself.
  std::set<std::string> named_;                   // By name: what csnake.yml starts.
  std::set<std::string> rewritten_;               // By name: inputs that were written.
  std::set<std::string> opened_;                  // Absolute paths.
  std::set<std::string> added_;                   // Those that were looked at.
  std::optional<std::set<std::string>> tracked_;  // By git.
  std::string blind_;                             // Why some openings may be missing.
  std::function<Opened()> elsewhere_;
  std::optional<OpenWatch> watch_;
  std::jthread listener_;  // Last: it ends before what it uses.
};

}  // namespace csnake::impact

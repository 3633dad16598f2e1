// runner/system/soak_commands.h — the commands of one system, with its settings, ports and folders filled in.
//
//   <run directory>/servers/NAME   {dir} of a server, and {dir:NAME}
//   <run directory>/load           {dir} of all other commands
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/status.h"
#include "runner/intercept/keeper/simulated_clock.h"
#include "runner/process/process.h"
#include "runner/system/links.h"
#include "runner/system/ports.h"
#include "runner/system/relaying.h"
#include "runner/system/server_folder.h"
#include "runner/system/soak.h"
#include "runner/system/soak_network.h"
#include "runner/system/wall_clocks.h"

namespace csnake::runner {

// It owns the ports, the network and the relay of the system, so it must outlive the processes.
class SoakCommands {
 public:
  using Words = std::vector<std::string>;
  using Settings = std::map<std::string, std::string>;

  // `simulated`: null for real time. `directory` is that of the run.
  // Errors: those of Check(), ReservedPort, MakeSoakNetwork() and Links; kUnavailable with WhyNoRelay().
  static model::Result<SoakCommands> Make(const config::Config& config, const config::Soak& soak,
                                          const Settings& settings, std::shared_ptr<SimulatedClock> simulated,
                                          const std::string& directory, const Relaying& relaying = {});

  // In the next commands and texts, `server` is the one to which the command or text belongs, or null. `output` names a file.
  // A part of the system: it is recorded, can be armed, and ends by SIGTERM.
  // That of a server is a node of the relay, as the load is.
  Command OfSystem(const Words& words, const config::Server* server, const std::string& output) const;
  // The soak's `run`, which is a part of the system too.
  Command OfLoad(const std::string& output) const;
  // A command that prepares or asks the system: it neither counts nor makes a fault.
  Command OfHelper(const Words& words, const config::Server* server, const std::string& output,
                   int64_t timeout_ns) const;
  std::string Fill(const std::string& text, const config::Server* server) const;
  // Empties the server's {dir}, and gives it to its user. Errors: kUnavailable.
  model::Result<void> EmptyFolderOf(const config::Server& server) const;
  model::Result<void> WriteFilesOf(const config::Server& server) const;  // Errors: kUnavailable.
  std::string FolderOf(const config::Server* server) const;
  int PortOf(const std::string& name_or_number) const;

  // Errors: kInvalidArgument  `text` has a `{name}` that is no setting.
  model::Result<void> Check(const std::string& text) const;
  // "WHAT; its command: ...; it printed: ...", for the error of a command that has run.
  std::string Explain(const std::string& what, const Command& command) const;

  // "3s (the soak's timeouts.stop)".
  std::string Limit(int64_t config::Timeouts::* limit) const;

  // From SIGTERM to SIGKILL when the whole system ends. Nobody needs the data of its servers then, so a long
  // `timeouts.stop` holds only for a command that starts the system itself, and may have to clean up.
  int64_t LastGraceNs() const;

  const config::Soak& soak() const { return soak_; }
  const Settings& settings() const { return settings_; }
  const std::string& directory() const { return directory_; }
  std::string KilledFile() const { return directory_ + "/killed"; }  // It tells the load who is gone for good.
  SimulatedClock* simulated() const { return simulated_.get(); }     // Null in real time.
  Links* links() const { return relay_.get(); }                      // Null without a relay.
  const WallClocks& wall_clocks() const { return wall_clocks_; }
  const Relaying& relaying() const { return relaying_; }
  // On the clock that all its commands have.
  int64_t NowNs() const { return NowNsOn(simulated()); }
  void RestUntil(int64_t end_ns) const { RestUntilOn(simulated(), end_ns); }

 private:
  SoakCommands() = default;
  Command OfSoak(const Words& words, const config::Server* server, const std::string& output) const;

  config::Soak soak_;
  std::string directory_;
  std::string working_directory_;
  Settings settings_;
  Settings values_;                          // The settings, {rate}, and every {port:NAME}, {dir:NAME} and {host:NAME}.
  std::map<std::string, Account> accounts_;  // By server.
  std::vector<ReservedPort> ports_;
  SoakNetwork network_;
  std::shared_ptr<SimulatedClock> simulated_;
  std::shared_ptr<Links> relay_;
  WallClocks wall_clocks_;
  Relaying relaying_;
};

// Asks a program of a system to end, and waits a short time for that, so that the next one ends after it. One that
// takes longer shares the rest of its grace period with the others.
void EndInTurn(Process& process, const SoakCommands& commands);

// As ToText(), but a time-out is named with its key: `limit`, or `frozen` for a program that froze.
std::string EndingOf(const Exit& exit, const config::Timeouts& timeouts,
                     int64_t config::Timeouts::* limit = &config::Timeouts::frozen_ns);

// Makes an empty folder for its owner alone, and deletes what was there. Errors: kUnavailable.
model::Result<void> MakeEmptyFolder(const std::string& path);

}  // namespace csnake::runner

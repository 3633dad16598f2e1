// runner/system/soak_servers.h — all servers of one system: their start, their events and their end.
#pragma once

#include <atomic>
#include <deque>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/status.h"
#include "runner/process/process_tree.h"
#include "runner/system/folder_watch.h"
#include "runner/system/soak.h"
#include "runner/system/soak_commands.h"
#include "runner/system/soak_server.h"

namespace csnake::runner {

// Threads: one at a time.
class SoakServers {
 public:
  // All three outlive it.
  SoakServers(const SoakCommands& commands, SoakActivity& activity, ProcessTree& system);
  ~SoakServers();  // Ends them in the reverse order of their start.
  SoakServers(const SoakServers&) = delete;
  SoakServers& operator=(const SoakServers&) = delete;

  // Starts each server as soon as those of its `after` are ready, so that peers which need each other come up
  // together. Then runs the soak's `setup`. Errors: as StartSoak().
  model::Result<void> Start(const std::atomic<int>& stop, FolderWatch& folders);
  // Takes the steps of restarts that are due, and writes what `state` says about servers.
  void Look(SoakState& state);

  // These two take the name of one of them. Errors: kNotFound  it does not run.
  model::Result<void> Send(const std::string& name, int signal);
  void Continue(const std::string& name);
  // Restarts the servers that these processes belong to. False when they belong to none.
  bool RestartOwnersOf(const std::vector<HeldProcess>& processes);
  void ContinueAll();
  void EndFrozenOnes();  // As Process::EndIfFrozen().

  SoakServer* Find(const std::string& name);
  const SoakServer* OwnerOf(pid_t pid) const;  // Null when it belongs to none.
  const std::deque<SoakServer>& all() const { return servers_; }

 private:
  model::Result<bool> AdvanceStart();

  const SoakCommands& commands_;
  std::deque<SoakServer> servers_;
  std::vector<SoakServer*> started_;
  std::vector<SoakServer*> paused_;
};

}  // namespace csnake::runner

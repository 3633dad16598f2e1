// runner/tests/strikes/test_servers.h — tells the servers of a running test from its driver and its clients.
//
// A server has hooks, and waits for connections, is the test's own process, or runs a resident program. Where no process
// does, all with hooks count as servers.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>

#include "model/trials/held_watch.h"
#include "runner/process/process_tree.h"
#include "runner/tests/strikes/branch_counts.h"

namespace csnake::runner {

// Those of the processes that wait for connections or datagrams now. Cost: 10 ms or more.
std::set<pid_t> ListenersAmong(std::span<const pid_t> processes);

// Stops the processes without hooks that neither listen nor descend from one that does, such as a load in the background.
// Call it when the driver stands, because what a stopped listener has started is no server.
void HoldClients(ProcessTree& tree, std::span<const CountedProcess> hooked, const std::set<pid_t>& listeners);

// The programs that accept nothing, and whose processes mostly live for half of a baseline run or until a signal, as a
// replica or a bridge does.
std::set<std::string> ResidentPrograms(std::span<const CountedProcess> hooked, const model::Trace& trace,
                                       int64_t length_ns);

bool IsStopped(pid_t process);
size_t ThreadCountOf(pid_t process);

class TestServers {
 public:
  // The nodes of `trace` are process ids. `listeners` may have accepted nothing.
  TestServers(std::span<const CountedProcess> hooked, pid_t first, std::set<pid_t> listeners,
              const std::set<std::string>& residents, const model::Trace& trace);

  const std::map<size_t, size_t>& places() const { return places_; }  // From `hooked` to processes().
  const std::vector<model::TestProcess>& processes() const { return processes_; }
  const std::map<pid_t, size_t>& by_id() const { return by_id_; }
  // The steps of the servers, with their names.
  model::Trace Named(const model::Trace& trace) const;

 private:
  void Add(const CountedProcess& process, size_t place, model::TestProcess server);
  void NumberNodes();

  std::map<size_t, size_t> places_;
  std::vector<model::TestProcess> processes_;
  std::vector<size_t> parents_;
  std::map<pid_t, size_t> by_id_;
};

}  // namespace csnake::runner

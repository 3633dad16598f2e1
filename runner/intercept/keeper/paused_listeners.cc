#include "runner/intercept/keeper/paused_listeners.h"

#include <atomic>
#include <span>
#include <utility>

#include "instrument/hooks/clocks/simulated.h"
#include "runner/intercept/keeper/clock_page.h"
#include "runner/intercept/keeper/packets.h"
#include "runner/process/listeners.h"
#include "runner/process/process_tree.h"

namespace csnake::runner {
namespace {

// Workers may share a socket, and servers on several addresses a port.
std::set<uint64_t> PortsOfOnly(const std::set<pid_t>& paused, SystemThreads& threads) {
  const auto listening = ListeningPorts(*paused.begin());
  std::set<uint64_t> ports, served;
  for (const auto& [id, thread] : threads.all()) {
    if (id != thread.process) continue;
    for (const uint64_t socket : SocketsOf(id))
      if (listening.contains(socket)) (paused.contains(id) ? ports : served).insert(listening.at(socket));
  }
  for (const uint64_t port : served) ports.erase(port);
  return ports;
}

// Clients have mostly given up, and the page has no room for all that ever tried.
std::set<uint64_t> StillWaiting(const std::set<uint64_t>& sockets, SystemThreads& threads) {
  for (const auto& [id, thread] : threads.all()) {
    if (sockets.empty() || id != thread.process || thread.IsSupervisor()) continue;
    if (auto waiting = AwaitingResend(id, sockets)) return *std::move(waiting);
  }
  return sockets;
}

}  // namespace

void PausedListeners::Update(std::set<pid_t> standing, SystemThreads& threads, csnake_simulated& page) {
  std::erase_if(standing, [](pid_t process) { return ProgramOf(process).empty(); });
  if (standing != paused_) {
    for (const uint64_t socket : StillWaiting(taken_, threads)) csnake_watch_socket(&page, socket);
    *this = {};
    paused_ = std::move(standing);
  }
  Take(threads, page);
}

void PausedListeners::Take(SystemThreads& threads, csnake_simulated& page) {
  if (paused_.empty()) return;
  const uint32_t used = clock_page::WatchedUsed(page);
  for (uint64_t& place : std::span(page.watched, used)) {
    uint64_t socket = std::atomic_ref(place).load();
    const uint64_t port = socket >> CSNAKE_PORT_SHIFT;
    if (port == 0) continue;
    if (!ports_) ports_ = PortsOfOnly(paused_, threads);
    if (ports_->contains(port) && std::atomic_ref(place).compare_exchange_strong(socket, 0)) taken_.insert(socket);
  }
}

}  // namespace csnake::runner

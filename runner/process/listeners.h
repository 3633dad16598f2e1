// runner/process/listeners.h — the sockets that wait for clients in the network namespace of a process.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>

namespace csnake::runner {

enum class Transport : uint8_t { kTcp, kUdp };

// The port of each TCP socket that listens, or of each UDP socket that is bound and not connected, by its inode.
// Cost: microseconds in our own namespace, and 10 ms or more in another or on a kernel without sock_diag.
std::map<uint64_t, uint64_t> ListeningPorts(pid_t process, Transport transport = Transport::kTcp);

}  // namespace csnake::runner

// runner/process/namespaces.h — makes and enters a network namespace. Part of csnake-supervisor, because only a process with
// one thread may enter a user namespace.
//
// Without the privilege for a network namespace it lies in a user namespace. There the user keeps their own ids, so no
// program takes itself for root.
#pragma once

#include <sys/types.h>

#include <string_view>

namespace csnake::runner {

// As the only argument of csnake-supervisor, each makes it the program MakeNetwork().
inline constexpr std::string_view kHoldNetwork = "--hold-network";
inline constexpr std::string_view kTryNetwork = "--try-network";

// As Command::network: the command gets a namespace that ends with it.
inline constexpr int kNewNetwork = -1;

// Moves into a new namespace that has only a loopback interface. With `holds` it then prints its process id and waits
// to be killed. Returns the exit code: 0, or an errno.
int MakeNetwork(bool holds);

// Moves this process into the namespace that `holder` made. Returns 0, or an errno.
int EnterNetwork(pid_t holder);

}  // namespace csnake::runner

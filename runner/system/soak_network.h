// runner/system/soak_network.h — keeps apart the systems of a soak whose ports are fixed.
//
//   no fixed port                                   => the machine's network, several systems at once
//   fixed ports                                     => a network namespace for each system (namespaces.h)
//   fixed ports, and no namespace is possible       => the machine's network, one system at a time (MustRunAlone)
//
// Only `servers` tell whether ports are fixed, so a soak with `run` alone always has the machine's network.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>

#include "config/config.h"
#include "model/status.h"
#include "runner/process/process.h"

namespace csnake::runner {

// The network of one system.
struct SoakNetwork {
  std::optional<Process> holder = {};  // Keeps the namespace.
  pid_t pid = 0;                       // For Command::network; 0 in the machine's network.
  std::string advice = {};             // A last line for an error that the namespace may have caused.
};

// Why this machine gives a process no network namespace; empty when it does. It asks the machine once.
std::string NamespaceRefusal();

// `directory` is that of the run. Errors: kUnavailable  another program listens on a fixed port of the machine's
// network; the namespace cannot be made.
model::Result<SoakNetwork> MakeSoakNetwork(const config::Config& config, const config::Soak& soak,
                                           const std::string& directory);

}  // namespace csnake::runner

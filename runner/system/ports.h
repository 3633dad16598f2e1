// runner/system/ports.h — free ports for a system, and whether something listens on a port.
#pragma once

#include <sys/types.h>

#include <utility>

#include "model/status.h"
#include "runner/process/descriptor.h"

namespace csnake::runner {

// A port that was free for TCP and UDP. While this object lives no other system gets it, not even one of another
// csnake. It lies below the range from which Linux serves outgoing connections, so it stays free while its server
// restarts.
class ReservedPort {
 public:
  // Errors: kUnavailable  none is free.
  static model::Result<ReservedPort> Make();

  int number() const { return number_; }

 private:
  ReservedPort(int number, Descriptor lock) : number_(number), lock_(std::move(lock)) {}

  int number_;
  Descriptor lock_;
};

// Whether a TCP socket listens on the port, or a UDP socket is bound to it, in the network namespace of `process`.
// It makes no connection, which a server would count as a client that fails.
bool Listens(pid_t process, int port);

}  // namespace csnake::runner

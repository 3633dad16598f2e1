// runner/system/ports.h — free ports for a system, and whether something listens on a port.
#pragma once

#include <sys/types.h>

#include <utility>

#include "model/status.h"

namespace csnake::runner {

// A port that was free for TCP and UDP. While this object lives no other system gets it, not even one of another
// csnake. It lies below the range from which Linux serves outgoing connections, so it stays free while its server
// restarts.
class ReservedPort {
 public:
  // Errors: kUnavailable  none is free.
  static model::Result<ReservedPort> Make();
  ReservedPort(ReservedPort&& other) noexcept : number_(other.number_), lock_(std::exchange(other.lock_, -1)) {}
  ReservedPort& operator=(ReservedPort&&) = delete;
  ~ReservedPort();

  int number() const { return number_; }

 private:
  ReservedPort(int number, int lock) : number_(number), lock_(lock) {}

  int number_;
  int lock_;
};

// Whether a TCP socket listens on the port, or a UDP socket is bound to it, in the network namespace of `process`.
// It makes no connection, which a server would count as a client that fails.
bool Listens(pid_t process, int port);

}  // namespace csnake::runner

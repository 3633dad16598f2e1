// runner/tests/unrecorded.h — counts the processes of a run that may not even make a spool (instrument/hooks/spool.h).
//
// Such a process may still read. So it takes one byte out of a FIFO, and what is missing there is the count.
#pragma once

#include <cstdint>
#include <string>

#include "runner/process/descriptor.h"

namespace csnake::runner {

class Unrecorded {
 public:
  // `spools`: their folder. Where no FIFO can be made the count stays 0, and only followers.h sees such processes.
  explicit Unrecorded(const std::string& spools);

  uint64_t Count() const;  // At most PIPE_BUF.

 private:
  Descriptor file_;
  int filled_ = 0;
};

}  // namespace csnake::runner

// runner/intercept/relay/file_changes.h — what a node's call is about to do to a file, other than a write.
#pragma once

#include <cstdint>
#include <string>

#include "runner/intercept/relay/call.h"

namespace csnake::relay {

struct FileChange {
  enum class Kind : uint8_t { kNone, kCreate, kMakeFolder, kRemove, kRename, kExchange, kResize, kAllocate };

  Kind kind = Kind::kNone;
  std::string path = {};
  std::string to = {};  // Of a rename or an exchange.
  int64_t size = 0;     // kResize: the data from here on may change. kAllocate: the file gets space up to here.
};

// The call may yet fail.
FileChange ChangeOf(const Call& call);

}  // namespace csnake::relay

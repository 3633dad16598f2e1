// runner/intercept/relay/disk_calls.h — what a node's system call asks of its disk.
#pragma once

#include <vector>

#include "runner/intercept/relay/call.h"

namespace csnake::relay {

struct DiskAccess {
  DiskWork work;
  csnake_disk_range range;  // A sync has only its file.
  uint64_t descriptor = 0;  // Of a write.
};

// The file of a sync that has no single one, and of one whose file only its address tells.
inline constexpr uint64_t kAllFiles = 0, kMappedFile = UINT64_MAX;

// Empty for a call on a socket or a pipe, and for one that moves no data.
std::vector<DiskAccess> AccessesOf(const Call& call);

// Whether it makes, resizes, renames or removes a file. The file system's journal holds that up in a stall.
bool ChangesMetadata(const Call& call);

}  // namespace csnake::relay

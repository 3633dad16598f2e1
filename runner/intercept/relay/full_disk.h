// runner/intercept/relay/full_disk.h — a disk without a free block, for the files in a server's {dir}.
//
// As on ext4, a file can still be made, overwritten, and filled up to the end of its last block.
#pragma once

#include <optional>
#include <span>

#include "runner/intercept/relay/disk_calls.h"

namespace csnake::relay {

// Absent: the call needs no new block.
std::optional<int64_t> AnswerOfFullDisk(const Call& call, std::span<const DiskAccess> accesses);

}  // namespace csnake::relay

// store/spool/spool_checks.h — what must hold before a reader of a spool (instrument/hooks/spool.h) believes
// a number. Private to store/.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "instrument/hooks/spool.h"
#include "model/status.h"

namespace csnake::store {

inline constexpr uint64_t kSpoolPage = 4096;                   // Chunks begin at multiples of it.
inline constexpr uint64_t kSpoolBytesMax = uint64_t{2} << 30;  // Beyond any spool the runtime writes.
inline constexpr int64_t kTimeMax = int64_t{1} << 57;          // Four years in ns: keeps all sums far from overflow.
inline constexpr uint64_t kCountMax = uint64_t{1} << 62;

bool IsSound(const csnake_spool_header& header);
// That its slots and states fit into it. Whether it fits into the file is another question.
bool IsSound(const csnake_spool_chunk& chunk);
// Its key and its two counters: all that holds at any moment while a process writes the slot.
bool HasSoundCounts(const csnake_spool_slot& slot);

// Paths of the spools in a directory, sorted. Errors: kUnavailable  it cannot be listed.
model::Result<std::vector<std::string>> SpoolsIn(const std::string& directory);

}  // namespace csnake::store

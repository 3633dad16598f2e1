#include "store/spool/spool_checks.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "store/upgrade/spool.h"

namespace csnake::store {

bool IsSound(const csnake_spool_header& header) {
  return header.magic == CSNAKE_SPOOL_MAGIC && (header.version == CSNAKE_SPOOL_VERSION || IsFromOldWrappers(header)) &&
         header.header_bytes == CSNAKE_SPOOL_HEADER_BYTES && header.start_ns > 0 && header.start_ns < kTimeMax;
}

bool IsSound(const csnake_spool_chunk& chunk) {
  if (chunk.magic != CSNAKE_CHUNK_MAGIC || chunk.bytes < kSpoolPage || chunk.bytes % kSpoolPage != 0 ||
      chunk.bytes > kSpoolBytesMax)
    return false;
  return sizeof chunk + uint64_t{chunk.slots} * sizeof(csnake_spool_slot) +
             uint64_t{chunk.states} * sizeof(csnake_spool_state) <=
         chunk.bytes;
}

bool HasSoundCounts(const csnake_spool_slot& slot) {
  return slot.ready == 1 && slot.site != 0 && slot.value <= 1 && slot.count <= kCountMax && slot.entries <= kCountMax;
}

model::Result<std::vector<std::string>> SpoolsIn(const std::string& directory) {
  std::error_code error;
  std::vector<std::string> paths;
  for (std::filesystem::directory_iterator it(directory, error), end; !error && it != end; it.increment(error))
    if (it->path().extension() == ".spool") paths.push_back(it->path().string());
  if (error)
    return model::Fail(model::Code::kUnavailable, "cannot list the spools in " + directory + ": " + error.message());
  std::ranges::sort(paths);
  return paths;
}

}  // namespace csnake::store

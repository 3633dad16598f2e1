#include "store/campaign/internal/checksum.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <cstdint>

#include "store/campaign/internal/key_bytes.h"

namespace csnake::store {

std::string ChecksumHead(std::string_view mark, std::initializer_list<std::string_view> parts) {
  XXH3_state_t state;
  XXH3_64bits_reset(&state);
  for (const std::string_view part : parts) XXH3_64bits_update(&state, part.data(), part.size());
  std::string head(mark);
  PutBig(head, XXH3_64bits_digest(&state), sizeof(uint64_t));
  return head;
}

std::string WithChecksum(std::string_view mark, std::string_view bytes) {
  return ChecksumHead(mark, {bytes}).append(bytes);
}

std::optional<std::string_view> WithoutChecksum(std::string_view mark, std::string_view stored) {
  const size_t head = mark.size() + sizeof(uint64_t);
  if (stored.size() < head || !stored.starts_with(ChecksumHead(mark, {stored.substr(head)}))) return std::nullopt;
  return stored.substr(head);
}

}  // namespace csnake::store

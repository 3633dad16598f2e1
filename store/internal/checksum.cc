#include "store/internal/checksum.h"

#include <xxhash.h>

#include <cstdint>

#include "store/internal/key_bytes.h"

namespace csnake::store {
namespace {

std::string HeadOf(std::string_view mark, std::string_view bytes) {
  std::string head(mark);
  PutBig(head, XXH3_64bits(bytes.data(), bytes.size()), sizeof(uint64_t));
  return head;
}

}  // namespace

std::string WithChecksum(std::string_view mark, std::string_view bytes) { return HeadOf(mark, bytes).append(bytes); }

std::optional<std::string_view> WithoutChecksum(std::string_view mark, std::string_view stored) {
  const size_t head = mark.size() + sizeof(uint64_t);
  if (stored.size() < head || !stored.starts_with(HeadOf(mark, stored.substr(head)))) return std::nullopt;
  return stored.substr(head);
}

}  // namespace csnake::store

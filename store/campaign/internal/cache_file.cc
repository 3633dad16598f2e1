#include "store/campaign/internal/cache_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>
#include <fstream>
#include <tuple>

#include "store/campaign/internal/checksum.h"
#include "store/campaign/internal/key_bytes.h"
#include "store/programs/binary_catalogue.h"
#include "store/replace_file.h"

namespace csnake::store {
namespace {

// It stands behind the bytes, so that they need not be moved when it is taken off. Empty without a build id.
std::string Trailer(std::string_view key) {
  static const std::string kProgram = BuildId("/proc/self/exe").value_or("");
  return kProgram.empty() ? "" : "\n" + kProgram + " " + std::string(key) + " " + std::to_string(key.size());
}

// As many of them as the file still has.
std::string ReadUpTo(int file, size_t size) {
  std::string bytes;
  bytes.resize_and_overwrite(size, [file, size](char* data, size_t) {
    size_t done = 0;
    for (ssize_t got = 1; done < size && got > 0; done += static_cast<size_t>(std::max<ssize_t>(got, 0)))
      got = read(file, data + done, size - done);
    return done;
  });
  return bytes;
}

// The first `head_size` bytes of a file, and the others.
std::optional<std::pair<std::string, std::string>> ReadParts(const std::filesystem::path& path, size_t head_size) {
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return std::nullopt;
  struct stat status = {};
  const size_t size = fstat(file, &status) == 0 && S_ISREG(status.st_mode) ? static_cast<size_t>(status.st_size) : 0;
  std::string head = ReadUpTo(file, std::min(head_size, size));
  std::string rest = ReadUpTo(file, size - head.size());
  close(file);
  return std::pair(std::move(head), std::move(rest));
}

}  // namespace

std::optional<std::string> ReadBytes(const std::filesystem::path& path) {
  return ReadParts(path, 0).transform([](auto&& parts) { return std::move(parts.second); });
}

std::optional<uint64_t> HashOfFile(const std::filesystem::path& path, size_t skipped) {
  constexpr size_t kPieceBytes = 256U << 10;  // It stays in the processor's cache between read() and the hash.
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return std::nullopt;
  std::string piece(kPieceBytes, '\0');
  XXH3_state_t state;
  XXH3_64bits_reset(&state);
  ssize_t size = 0;
  for (auto at = static_cast<off_t>(skipped); (size = pread(file, piece.data(), piece.size(), at)) > 0; at += size)
    XXH3_64bits_update(&state, piece.data(), static_cast<size_t>(size));
  close(file);
  return size == 0 ? std::optional(XXH3_64bits_digest(&state)) : std::nullopt;
}

bool MatchesChecksum(const std::filesystem::path& path, std::string_view mark) {
  std::string expected(mark), head(mark.size() + sizeof(uint64_t), '\0');
  const auto hash = HashOfFile(path, head.size());
  if (!hash) return false;
  PutBig(expected, *hash, sizeof(uint64_t));
  return std::ifstream(path, std::ios::binary).read(head.data(), std::ssize(head)) && head == expected;
}

std::optional<std::string> ReadCache(const std::filesystem::path& path, std::string_view mark, std::string_view key) {
  const std::string trailer = Trailer(key);
  auto parts = ReadParts(path, mark.size() + sizeof(uint64_t));
  if (!parts || trailer.empty()) return std::nullopt;
  auto& [head, bytes] = *parts;
  if (!bytes.ends_with(trailer) || head != ChecksumHead(mark, {bytes})) return std::nullopt;
  bytes.resize(bytes.size() - trailer.size());
  return std::move(bytes);
}

void WriteCache(const std::filesystem::path& path, std::string_view mark, std::string_view key,
                std::string_view bytes) {
  const std::string trailer = Trailer(key);
  if (trailer.empty()) return;
  std::ignore = ReplaceFile(path, {ChecksumHead(mark, {bytes, trailer}), bytes, trailer}, Sync::kNo);
}

}  // namespace csnake::store

#include "runner/intercept/relay/unsynced_data.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "runner/intercept/relay/loop.h"
#include "runner/intercept/relay/node.h"

namespace csnake::relay {
namespace {

constexpr int64_t kSavedBlockBytes = 16 << 10;
// The kernel also writes back early when much is dirty.
constexpr size_t kSavedBytesMax = 256 << 20, kFilesMax = 4096;

std::string BlockAt(int file, int64_t offset, int64_t size) {
  std::string block(static_cast<size_t>(Smaller(kSavedBlockBytes, size - offset)), '\0');
  const bool is_empty = pread(file, block.data(), block.size(), offset) <= 0 ||
                        std::ranges::all_of(block, [](char byte) { return byte == 0; });
  return is_empty ? std::string() : block;
}

}  // namespace

bool UnsyncedData::Open(ino_t inode, const std::string& path, int64_t now_ns) {
  if (path.empty() || files_.size() >= kFilesMax) return false;
  runner::Descriptor file(open(path.c_str(), O_RDWR | O_NONBLOCK));
  struct stat status{};
  if (!file || fstat(*file, &status) != 0 || !S_ISREG(status.st_mode) || status.st_ino != inode) return false;
  files_.emplace(inode, File{std::move(file), status.st_size, now_ns});
  return true;
}

// What lies beyond the durable size goes with that size.
void UnsyncedData::Save(ino_t inode, int64_t offset, int64_t bytes) {
  File& one = files_.at(inode);
  const int64_t end = bytes <= 0 || offset < 0 ? 0 : offset + Smaller(bytes, one.size - offset);
  for (int64_t at = offset - (offset % kSavedBlockBytes); offset < end && at < end; at += kSavedBlockBytes) {
    if (one.blocks.contains(at)) continue;
    bytes_ += (one.blocks[at] = BlockAt(*one.file, at, one.size)).size();
    if (bytes_ > kSavedBytesMax) return Sync(inode);
  }
}

// A copy of the whole file after each sync would take longer than the server's own work. What is written until the next
// copy survives, as if the kernel had written it back.
void UnsyncedData::NoteMapped(ino_t inode, const std::string& path, int64_t now_ns) {
  constexpr int64_t kCopiedBytesASecond = 8 << 20;
  if (now_ns < next_copy_ns_[inode] || (!files_.contains(inode) && !Open(inode, path, now_ns))) return;
  File& one = files_.at(inode);
  if (std::cmp_greater(one.size, kSavedBytesMax) || std::exchange(one.is_whole, true)) return;
  next_copy_ns_[inode] = now_ns + (one.size / kCopiedBytesASecond * kSecond);
  Save(inode, 0, one.size);
}

void UnsyncedData::Sync(ino_t inode) {
  if (const auto one = files_.extract(inode))
    for (const auto& [offset, block] : one.mapped().blocks) bytes_ -= block.size();
}

void UnsyncedData::WriteBack(int64_t before_ns) {
  std::vector<ino_t> old;
  for (const auto& [inode, one] : files_)
    if (one.dirty_ns < before_ns) old.push_back(inode);
  for (const ino_t inode : old) Sync(inode);
}

bool UnsyncedData::Lose() {
  bool is_restored = true;
  for (auto& [inode, one] : std::exchange(files_, {})) {
    is_restored &= ftruncate(*one.file, one.size) == 0;
    for (auto& [offset, block] : one.blocks) {
      if (block == BlockAt(*one.file, offset, one.size)) continue;
      block.resize(static_cast<size_t>(Smaller(kSavedBlockBytes, one.size - offset)));
      is_restored &= pwrite(*one.file, block.data(), block.size(), offset) == std::ssize(block);
    }
  }
  bytes_ = 0;
  return is_restored;
}

}  // namespace csnake::relay

#include "runner/intercept/relay/full_disk.h"

#include <fcntl.h>
#include <seccomp.h>
#include <sys/stat.h>

#include <array>
#include <cerrno>

#include "runner/intercept/relay/file_changes.h"

namespace csnake::relay {
namespace {

constexpr int64_t kFileBlockBytes = 4096;

int64_t RoomOf(int64_t size) { return (size + kFileBlockBytes - 1) / kFileBlockBytes * kFileBlockBytes; }

// Blocks may be reserved beyond a file's end, and may be missing before it.
int64_t RoomOf(const struct stat& file) { return Larger(RoomOf(file.st_size), file.st_blocks * S_BLKSIZE); }

bool FillsHole(const std::string& path, const struct stat& status, const csnake_disk_range& range) {
  // A reserved block that was never written is a hole for lseek() too.
  if (status.st_blocks * S_BLKSIZE >= status.st_size) return false;
  const Descriptor file(open(path.c_str(), O_RDONLY | O_NONBLOCK));
  const int64_t hole = file ? lseek(*file, range.offset, SEEK_HOLE) : -1;
  return hole >= 0 && hole < Smaller(range.offset + range.bytes, status.st_size);
}

// A record that is cut short is the usual damage. Only the caller's own open file has its offset, and where the kernel
// forbids a copy of that, the whole write fails.
int64_t WriteWhatFits(const Call& call, const csnake_disk_range& range, int64_t room) {
  const int64_t bytes = room - range.offset;
  const bool has_offset = call.number() == SCMP_SYS(pwrite64);
  if (bytes <= 0 || range.is_direct != 0 || (!has_offset && call.number() != SCMP_SYS(write))) return -ENOSPC;
  std::array<char, kFileBlockBytes> data{};
  const auto size = static_cast<size_t>(Smaller(bytes, kFileBlockBytes));
  const Descriptor file = call.CopyOf(call[0]);
  if (!file || !call.Read(call[1], data.data(), size)) return -ENOSPC;
  const ssize_t written = has_offset ? pwrite(*file, data.data(), size, range.offset) : write(*file, data.data(), size);
  return written < 0 ? -errno : written;
}

bool NeedsBlock(const Call& call) {
  const FileChange change = ChangeOf(call);
  struct stat file{};
  if (!call.node().Owns(change.path)) return false;
  const bool exists = stat(change.path.c_str(), &file) == 0;
  return change.kind == FileChange::Kind::kMakeFolder
             ? !exists
             : change.kind == FileChange::Kind::kAllocate && change.size > file.st_blocks * S_BLKSIZE;
}

}  // namespace

std::optional<int64_t> AnswerOfFullDisk(const Call& call, std::span<const DiskAccess> accesses) {
  for (const auto& [work, range, descriptor] : accesses) {
    const std::string path = work == kWrite ? call.PathOf(descriptor) : "";
    struct stat file{};
    if (!call.node().Owns(path) || stat(path.c_str(), &file) != 0) continue;
    if (FillsHole(path, file, range)) return -ENOSPC;
    if (range.offset + range.bytes > RoomOf(file)) return WriteWhatFits(call, range, RoomOf(file));
  }
  return accesses.empty() && NeedsBlock(call) ? std::optional<int64_t>(-ENOSPC) : std::nullopt;
}

}  // namespace csnake::relay

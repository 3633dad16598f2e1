#include "runner/intercept/relay/disk_calls.h"

#include <fcntl.h>
#include <linux/aio_abi.h>
#include <seccomp.h>
#include <sys/uio.h>

#include <climits>
#include <cstdlib>
#include <string>

namespace csnake::relay {
namespace {

constexpr int64_t kOwnOffset = -1;

int64_t Bounded(uint64_t bytes) { return bytes > INT_MAX ? INT_MAX : static_cast<int64_t>(bytes); }

// Hooks keep their counts in files of this folder, which are no data of the server.
bool IsSpool(const std::string& path) {
  static const std::string kFolder = [] {
    char folder[PATH_MAX];
    return realpath("../spool", folder) != nullptr ? std::string(folder) : "";
  }();
  return !kFolder.empty() && path.starts_with(kFolder) && path.rfind('/') == kFolder.size();
}

// Devices and POSIX shared memory have paths too.
bool IsOnDisk(const std::string& path) {
  const std::string memory = "/dev/shm/";
  if (IsSpool(path) || path.starts_with("/proc/") || path.starts_with("/sys/")) return false;
  return !path.starts_with("/dev/") || (path.starts_with(memory) && path.rfind('/') >= memory.size());
}

class Accesses {
 public:
  explicit Accesses(const Call& call) : call_(call) {}

  std::vector<DiskAccess> Find() && {
    const Call& call = call_;
    const auto offset = static_cast<int64_t>(call[3]);
    const auto plain = [&] { return Bounded(call[2]); };
    const auto gathered = [&] { return BytesOf(call[1], call[2]); };
    switch (call.number()) {
      case SCMP_SYS(read):
        Read(call[0], kOwnOffset, plain);
        break;
      case SCMP_SYS(readv):
        Read(call[0], kOwnOffset, gathered);
        break;
      case SCMP_SYS(pread64):
        Read(call[0], offset, plain);
        break;
      case SCMP_SYS(preadv):
      case SCMP_SYS(preadv2):
        Read(call[0], offset, gathered);
        break;
      case SCMP_SYS(write):
        Write(call[0], kOwnOffset, plain);
        break;
      case SCMP_SYS(writev):
        Write(call[0], kOwnOffset, gathered);
        break;
      case SCMP_SYS(pwrite64):
        Write(call[0], offset, plain);
        break;
      case SCMP_SYS(pwritev):
        Write(call[0], offset, gathered);
        break;
      case SCMP_SYS(pwritev2):
        Write(call[0], offset, gathered, call[5]);
        break;
      case SCMP_SYS(sendfile):
        Copy(call[1], call[2], call[0], 0, call[3]);
        break;
      case SCMP_SYS(splice):
      case SCMP_SYS(copy_file_range):
        Copy(call[0], call[1], call[2], call[3], call[4]);
        break;
      case SCMP_SYS(io_submit):
        Submit();
        break;
      case SCMP_SYS(sync_file_range):
        if ((call[3] & (SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WAIT_AFTER)) != 0) Sync(call[0]);
        break;
      case SCMP_SYS(fsync):
      case SCMP_SYS(fdatasync):
        Sync(call[0]);
        break;
      case SCMP_SYS(msync):
        AddSync(kMappedFile);
        break;  // Its pages became dirty without a call.
      case SCMP_SYS(sync):
      case SCMP_SYS(syncfs):
        AddSync(kAllFiles);
        break;
      default:
        break;
    }
    return std::move(found_);
  }

 private:
  int64_t BytesOf(uint64_t parts, uint64_t count) const {
    int64_t bytes = 0;
    for (const iovec& part : call_.PartsAt(parts, count)) bytes += Bounded(part.iov_len);
    return bytes;
  }

  csnake_disk_range RangeOf(const struct stat& file, const FilePlace& place, int64_t offset, int64_t bytes) const {
    return {file.st_ino, offset < 0 ? place.offset : offset, bytes, file.st_size, (place.flags & O_DIRECT) != 0};
  }

  // The files of /proc and /sys have no blocks. The loader reads the heads of libraries before a process has the
  // system's clock, so it must not wait.
  void Read(uint64_t number, int64_t offset, const auto& bytes) {
    constexpr int64_t kHeadBytes = 4096;
    const struct stat file = call_.FileOf(number);
    if (!S_ISREG(file.st_mode) || file.st_blocks == 0) return;
    csnake_disk_range range = RangeOf(file, call_.PlaceOf(number), offset, bytes());
    range.bytes = Smaller(range.bytes, file.st_size - range.offset);
    if (range.bytes > 0 && (range.offset >= kHeadBytes || !call_.IsCode(number))) found_.push_back({kRead, range});
  }

  void Write(uint64_t number, int64_t offset, const auto& bytes, uint64_t flags = 0) {
    const struct stat file = call_.FileOf(number);
    if (!S_ISREG(file.st_mode) || IsSpool(call_.PathOf(number))) return;
    const FilePlace place = call_.PlaceOf(number);
    found_.push_back(
        {kWrite, RangeOf(file, place, (place.flags & O_APPEND) != 0 ? file.st_size : offset, bytes()), number});
    if ((flags & (RWF_SYNC | RWF_DSYNC)) != 0 || (place.flags & O_DSYNC) != 0) AddSync(file.st_ino);
  }

  void AddSync(uint64_t inode) { found_.push_back({kSync, {inode, 0, 0, 0, 0}}); }
  void Sync(uint64_t number) { AddSync(call_.FileOf(number).st_ino); }

  int64_t OffsetAt(uint64_t pointer) const {
    int64_t offset = kOwnOffset;
    if (pointer != 0) call_.Read(pointer, &offset, sizeof offset);
    return offset;
  }

  // How much a pipe or a socket gives or takes is not known before the call. A pipe holds at most kPipeBytes.
  void Copy(uint64_t from, uint64_t from_offset, uint64_t to, uint64_t to_offset, uint64_t most) {
    constexpr int64_t kPipeBytes = 1 << 20;
    const mode_t target = call_.FileOf(to).st_mode;
    Read(from, OffsetAt(from_offset), [&] { return Smaller(Bounded(most), S_ISREG(target) ? INT_MAX : kPipeBytes); });
    if (found_.empty() && S_ISREG(call_.FileOf(from).st_mode)) return;
    const int64_t bytes = found_.empty() ? Smaller(Bounded(most), kPipeBytes) : found_.back().range.bytes;
    Write(to, OffsetAt(to_offset), [&] { return bytes; });
  }

  void Submit() {
    constexpr uint64_t kJobsMax = 1 << 16;
    for (uint64_t i = 0, at = 0; i < call_[1] && i < kJobsMax; ++i) {
      iocb job{};
      if (!call_.Read(call_[2] + (i * sizeof at), &at, sizeof at) || !call_.Read(at, &job, sizeof job)) return;
      const uint16_t code = job.aio_lio_opcode;
      const auto bytes = [&] {
        return code >= IOCB_CMD_PREADV ? BytesOf(job.aio_buf, job.aio_nbytes) : Bounded(job.aio_nbytes);
      };
      if (code == IOCB_CMD_PREAD || code == IOCB_CMD_PREADV) Read(job.aio_fildes, job.aio_offset, bytes);
      if (code == IOCB_CMD_PWRITE || code == IOCB_CMD_PWRITEV)
        Write(job.aio_fildes, job.aio_offset, bytes, static_cast<uint64_t>(job.aio_rw_flags));
      if (code == IOCB_CMD_FSYNC || code == IOCB_CMD_FDSYNC) Sync(job.aio_fildes);
    }
  }

  const Call& call_;
  std::vector<DiskAccess> found_;
};

}  // namespace

std::vector<DiskAccess> AccessesOf(const Call& call) { return Accesses(call).Find(); }

bool ChangesMetadata(const Call& call) {
  switch (call.number()) {
    case SCMP_SYS(ftruncate):
    case SCMP_SYS(fallocate):
      return call.FileOf(call[0]).st_nlink > 0 && IsOnDisk(call.PathOf(call[0]));
    case SCMP_SYS(open):
      return (call[1] & (O_CREAT | O_TRUNC)) != 0 && IsOnDisk(call.TextAt(call[0]));
    case SCMP_SYS(openat):
      return (call[2] & (O_CREAT | O_TRUNC)) != 0 && IsOnDisk(call.TextAt(call[1]));
    case SCMP_SYS(creat):
    case SCMP_SYS(truncate):
    case SCMP_SYS(rename):
    case SCMP_SYS(link):
    case SCMP_SYS(unlink):
    case SCMP_SYS(mkdir):
    case SCMP_SYS(rmdir):
      return IsOnDisk(call.TextAt(call[0]));
    case SCMP_SYS(symlink):
    case SCMP_SYS(renameat):
    case SCMP_SYS(renameat2):
    case SCMP_SYS(linkat):
    case SCMP_SYS(unlinkat):
    case SCMP_SYS(mkdirat):
    case SCMP_SYS(utimensat):
      return IsOnDisk(call.TextAt(call[1]));
    case SCMP_SYS(symlinkat):
      return IsOnDisk(call.TextAt(call[2]));
    default:
      return false;
  }
}

}  // namespace csnake::relay

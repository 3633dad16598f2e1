#include "relay/disks.h"

#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <climits>

namespace csnake::relay {
namespace {

using Work = Disks::Work;

constexpr int64_t kLeastWaitNs = kMs / 2;  // A shorter one would mostly be the time to wake up, so such costs add up.
constexpr int64_t kOwnOffset = -1;

int64_t Bounded(uint64_t bytes) { return bytes > INT_MAX ? INT_MAX : static_cast<int64_t>(bytes); }

int64_t BytesOf(const Call& call) {
  const int number = call.number();
  if (number == SYS_read || number == SYS_pread64 || number == SYS_write || number == SYS_pwrite64)
    return Bounded(call[2]);
  static iovec parts[IOV_MAX];
  if (call[2] > IOV_MAX || !call.Read(call[1], parts, call[2] * sizeof(iovec))) return 0;
  int64_t bytes = 0;
  for (size_t i = 0; i < call[2]; ++i) bytes += Bounded(parts[i].iov_len);
  return bytes;
}

// What can still be read of the file in that argument. The files of /proc and /sys have no blocks. The loader reads
// the heads of libraries before a process has the system's clock, so it must not wait.
int64_t RestOf(const Call& call, int argument, int64_t offset) {
  constexpr int64_t kHeadBytes = 4096;
  const struct stat file = call.FileOf(argument);
  if (!S_ISREG(file.st_mode) || file.st_blocks == 0) return 0;
  if (offset < 0) offset = call.PlaceOf(argument).offset;
  return offset < kHeadBytes && call.IsCode(argument) ? 0 : Larger(0, file.st_size - offset);
}

Work OfRead(const Call& call, int64_t offset) {
  const int64_t rest = RestOf(call, 0, offset);
  return {rest > 0 ? Smaller(rest, BytesOf(call)) : 0, 0, 0};
}

Work OfWrite(const Call& call, bool syncs) {
  if (!S_ISREG(call.FileOf(0).st_mode)) return {};
  return {0, BytesOf(call), syncs || (call.PlaceOf(0).flags & O_DSYNC) != 0 ? 1 : 0};
}

// The argument after `from` points to its offset.
Work OfCopy(const Call& call, int from, int to, uint64_t most) {
  int64_t offset = kOwnOffset;
  if (call[from + 1] != 0) call.Read(call[from + 1], &offset, sizeof offset);
  const int64_t bytes = Smaller(RestOf(call, from, offset), Bounded(most));
  const mode_t mode = call.FileOf(to).st_mode;
  // A socket takes only a part, whose size is not known before the call.
  return S_ISREG(mode) ? Work{bytes, bytes, 0} : Work{Smaller(bytes, 1), 0, 0};
}

Work WorkOf(const Call& call) {
  switch (call.number()) {
    case SYS_read:
    case SYS_readv:
      return OfRead(call, kOwnOffset);
    case SYS_pread64:
    case SYS_preadv:
    case SYS_preadv2:
      return OfRead(call, static_cast<int64_t>(call[3]));
    case SYS_write:
    case SYS_writev:
    case SYS_pwrite64:
    case SYS_pwritev:
      return OfWrite(call, false);
    case SYS_pwritev2:
      return OfWrite(call, (call[5] & (RWF_SYNC | RWF_DSYNC)) != 0);
    case SYS_sendfile:
      return OfCopy(call, 1, 0, call[3]);
    case SYS_copy_file_range:
      return OfCopy(call, 0, 2, call[4]);
    case SYS_sync_file_range:
      return {0, 0, (call[3] & (SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WAIT_AFTER)) != 0 ? 1 : 0};
    default:
      return {0, 0, 1};
  }
}

}  // namespace

int64_t Disks::Charge(Member& member, const Work& work) const {
  if (member.settings.is_stalled) {
    ++member.counts().stalled;
    return kNever;
  }
  const auto& each_ns = member.settings.disk_ns;
  const int64_t bytes_ns = CostOf(work[kRead], each_ns[kRead]) + CostOf(work[kWrite], each_ns[kWrite]);
  const int64_t sync_ns = work[kSync] * each_ns[kSync], now_ns = loop_.now_ns();
  if (bytes_ns + sync_ns > 0) ++member.counts().paid;
  member.disk_free_ns = Larger(member.disk_free_ns, now_ns - kLeastWaitNs) + bytes_ns;
  return (bytes_ns > 0 && member.disk_free_ns >= now_ns + kLeastWaitNs ? member.disk_free_ns : now_ns) + sync_ns;
}

int64_t Disks::Answer(const Call& call) {
  const Work work = WorkOf(call);
  if (work == Work{}) return kGoOn;
  // A call that a signal has interrupted keeps its place, so that frequent signals cannot starve it.
  for (auto& [done_ns, waiting] : waiting_)
    if (call.Repeats(waiting.call)) {
      waiting.call = call;
      return kNoAnswer;
    }
  waiting_.emplace(Charge(call.member(), work), Waiting{call, work});
  return kNoAnswer;
}

int64_t Disks::Advance() {
  for (; !waiting_.empty() && waiting_.begin()->first <= loop_.now_ns(); waiting_.erase(waiting_.begin())) {
    const auto& [call, work] = waiting_.begin()->second;
    for (size_t i = 0; i < work.size(); ++i) call.member().counts().disk[i] += static_cast<uint64_t>(work[i]);
    call.Answer(kGoOn);
  }
  return waiting_.empty() ? kNever : waiting_.begin()->first;
}

void Disks::Obey() {
  for (const auto& [done_ns, one] : std::exchange(waiting_, {}))
    waiting_.emplace(one.call.member().HasNewDisk() ? Charge(one.call.member(), one.work) : done_ns, one);
}

void Disks::Forget(const Caller& caller) {
  if (std::erase_if(waiting_, [&](const auto& one) { return &one.second.call.caller() == &caller; }) > 0)
    caller.member->disk_free_ns = 0;
}

}  // namespace csnake::relay

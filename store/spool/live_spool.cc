#include "store/spool/live_spool.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <utility>

#include "store/spool/spool_checks.h"

namespace csnake::store {
namespace {

constexpr size_t kAhead = 16;  // Slots that are fetched early: each is in another processor's cache, or in none.

// A pidfd. Where there is none (Linux before 5.3, a seccomp filter), the open file of its state holds a process too.
int Hold(uint32_t pid) {
  const int file = static_cast<int>(syscall(SYS_pidfd_open, pid, 0));
  return file >= 0 ? file : open(("/proc/" + std::to_string(pid) + "/status").c_str(), O_RDONLY | O_CLOEXEC);
}

}  // namespace

std::unique_ptr<LiveSpool> LiveSpool::Open(const std::string& path) {
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
  if (file < 0) return nullptr;
  csnake_spool_header header{};
  if (pread(file, &header, sizeof header, 0) == static_cast<ssize_t>(sizeof header) && IsSound(header))
    return std::unique_ptr<LiveSpool>(new LiveSpool(file, header));
  close(file);
  return nullptr;
}

LiveSpool::LiveSpool(int file, const csnake_spool_header& header)
    : file_(file), process_(Hold(header.pid)), header_(header) {}

LiveSpool::~LiveSpool() {
  if (memory_ != nullptr) munmap(const_cast<char*>(memory_), size_);
  if (process_ >= 0) close(process_);
  close(file_);
}

bool LiveSpool::ProcessRuns() const {
  pollfd entry{process_, POLLIN, 0};
  if (process_ < 0) return false;
  if (poll(&entry, 1, 0) == 0) return true;
  // Either the pidfd says that it has ended, and has nothing to read, or this is the file of its state.
  std::string status(size_t{1} << 14, '\0');
  if (pread(process_, status.data(), status.size(), 0) <= 0) return false;
  return !status.contains("\nState:\tZ") || !status.contains("\nThreads:\t1\n");
}

// One machine word that another process may be writing.
template <typename T>
T LiveSpool::Load(uint64_t at) const {
  return __atomic_load_n(reinterpret_cast<const T*>(memory_ + at), __ATOMIC_ACQUIRE);
}

// Maps what was added. False when the file is shorter than it was: touching the rest would be fatal.
bool LiveSpool::Grow() {
  struct stat status{};
  if (fstat(file_, &status) != 0 || static_cast<uint64_t>(status.st_size) < size_) return false;
  const uint64_t size = std::min(static_cast<uint64_t>(status.st_size), kSpoolBytesMax) / kSpoolPage * kSpoolPage;
  if (size == size_) return size_ != 0;
  void* const memory = size_ == 0 ? mmap(nullptr, size, PROT_READ, MAP_SHARED, file_, 0)
                                  : mremap(const_cast<char*>(memory_), size_, size, MREMAP_MAYMOVE);
  if (memory == MAP_FAILED) return size_ != 0;  // What is mapped is still right; the rest is tried again.
  memory_ = static_cast<const char*>(memory);
  size_ = size;
  return true;
}

void LiveSpool::FindChunks() {
  const uint64_t used = Load<uint64_t>(offsetof(csnake_spool_header, used_bytes));
  while (searched_ + kSpoolPage <= std::min(used, size_)) {
    csnake_spool_chunk chunk;
    std::memcpy(&chunk, memory_ + searched_, sizeof chunk);
    const bool whole = IsSound(chunk) && searched_ + chunk.bytes <= used;
    if (whole && searched_ + chunk.bytes > size_) break;  // Its end is not mapped yet.
    // Most threads have one chunk, so it stands for its thread where the runtime does not name that.
    const auto thread = chunk.thread != 0 ? chunk.thread : static_cast<uint32_t>(chunks_.size() + 1);
    if (whole) chunks_.push_back({searched_ + sizeof chunk, chunk.slots, 0, std::vector<bool>(chunk.slots), thread});
    searched_ += whole ? chunk.bytes : kSpoolPage;
  }
}

void LiveSpool::FindSlots(Chunk& chunk, uint32_t process, LiveSums<Monitor>& counts) {
  for (uint32_t i = 0; i < chunk.slots; ++i) {
    const uint64_t at = chunk.slots_at + uint64_t{i} * sizeof(csnake_spool_slot);
    if (chunk.known[i] || Load<uint8_t>(at + offsetof(csnake_spool_slot, ready)) == 0) continue;
    csnake_spool_slot slot;
    std::memcpy(&slot, memory_ + at, sizeof slot);
    // The child of a fork has the slots of its parent, empty, before it has reached anything.
    if (!HasSoundCounts(slot) || (slot.count == 0 && slot.entries == 0)) continue;
    const model::SiteId site{slot.site};
    counters_.push_back({at, site, chunk.thread, counts.NumberOf({process, site, slot.value})});
    chunk.known[i] = true;
    ++chunk.found;
  }
}

// A hot loop is timed in only some of its executions, which stand for all. One of them may have waited for long, but a
// thread cannot spend more time in a loop than has passed.
uint64_t LiveSpool::GainTime(Counter& counter) const {
  const auto load = [&](size_t field) { return Load<uint64_t>(counter.at + field); };
  const Timing now{.checked = load(offsetof(csnake_spool_slot, checked)),
                   .last_ns = load(offsetof(csnake_spool_slot, last_ns)),
                   .timed = load(offsetof(csnake_spool_slot, timed)),
                   .timed_ns = load(offsetof(csnake_spool_slot, timed_ns))};
  Timing before = std::exchange(counter.timing, now);
  before.last_ns = std::max(before.last_ns, load(offsetof(csnake_spool_slot, first_ns)));
  const auto gain = [&](uint64_t Timing::* field) { return now.*field - std::min(now.*field, before.*field); };
  const __uint128_t of_all_ns =
      __uint128_t{gain(&Timing::timed_ns)} * gain(&Timing::checked) / std::max<uint64_t>(1, gain(&Timing::timed));
  return std::max(gain(&Timing::timed_ns),
                  static_cast<uint64_t>(std::min<__uint128_t>(of_all_ns, gain(&Timing::last_ns))));
}

void LiveSpool::Read(uint32_t process, LiveSums<Monitor>& counts, LiveSums<model::SiteId>& times, bool last) {
  if (!Grow()) return;
  FindChunks();
  for (Chunk& chunk : chunks_) {
    const uint64_t used_at = chunk.slots_at - sizeof(csnake_spool_chunk) + offsetof(csnake_spool_chunk, slots_used);
    if (last || Load<uint32_t>(used_at) != chunk.found) FindSlots(chunk, process, counts);
  }
  counts.SetToZero();
  for (size_t i = 0; i < counters_.size(); ++i) {
    const char* const ahead = memory_ + counters_[std::min(i + kAhead, counters_.size() - 1)].at;
    __builtin_prefetch(ahead);
    __builtin_prefetch(ahead + offsetof(csnake_spool_slot, timed_ns));
    Counter& counter = counters_[i];
    counts.Add(counter.sum, Load<uint64_t>(counter.at));
    if (Load<uint64_t>(counter.at + offsetof(csnake_spool_slot, timed_ns)) <= counter.timing.timed_ns) continue;
    if (counter.timing.timed_ns == 0) counter.time_sum = times.NumberOf(counter.site);
    times.Add(counter.time_sum, GainTime(counter));
  }
}

void LiveSpool::AddSlots(uint32_t process, std::vector<LiveSlot>& slots) const {
  struct stat status{};
  if (fstat(file_, &status) != 0 || static_cast<uint64_t>(status.st_size) < size_) return;  // As in Grow().
  for (const Counter& counter : counters_) {
    const uint64_t callers = counter.at + offsetof(csnake_spool_slot, caller);
    slots.push_back({.monitor = {process, counter.site, Load<uint8_t>(counter.at + offsetof(csnake_spool_slot, value))},
                     .thread = counter.thread,
                     .callers = {{{Load<uint64_t>(callers)}, {Load<uint64_t>(callers + sizeof(uint64_t))}}},
                     .count = Load<uint64_t>(counter.at)});
  }
}

}  // namespace csnake::store

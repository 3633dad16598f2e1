#include "runner/intercept/relay/disks.h"

#include <sys/syscall.h>

#include <algorithm>
#include <utility>

#include "runner/intercept/relay/full_disk.h"

namespace csnake::relay {

int64_t Disks::Charge(Node& node, const std::vector<DiskAccess>& accesses) const {
  if (node.settings.is_stalled) {
    ++node.counts().stalled;
    if (std::ranges::count(accesses, kSync, &DiskAccess::work) > 0) ++node.counts().stalled_syncs;
    return kNever;
  }
  if (!node.disk) node.disk = std::make_unique<csnake_disk>();
  csnake_disk* const disk = node.disk.get();
  const auto& each_ns = node.settings.disk_ns;
  const int64_t now_ns = loop_.now_ns();
  int64_t done_ns = now_ns;
  for (const auto& [work, range, descriptor] : accesses) {
    if (each_ns[work] > 0) ++node.counts().paid;
    if (work == kRead) done_ns = Larger(done_ns, csnake_disk_read(disk, range, each_ns[kRead], now_ns));
    if (work == kWrite)
      done_ns = Larger(done_ns, csnake_disk_write(disk, range, each_ns[kRead], each_ns[kWrite], now_ns));
    if (work == kSync) done_ns = Larger(done_ns, csnake_disk_sync(disk, range.file, now_ns) + each_ns[kSync]);
  }
  return done_ns;
}

int64_t Disks::Answer(const Call& call) {
  if (call.number() == SYS_mmap) {
    power_losses_.NotePersistentMapping(call);
    return kGoOn;
  }
  std::vector<DiskAccess> accesses = AccessesOf(call);
  const Settings& settings = call.node().settings;
  if (const auto answer = settings.is_full ? AnswerOfFullDisk(call, accesses) : std::nullopt) {
    ++call.node().counts().refused_writes;
    return *answer;
  }
  if (accesses.empty() && !(settings.is_stalled && ChangesMetadata(call))) {
    power_losses_.BeforeCall(call, {});
    return kGoOn;
  }
  // A call that a signal has interrupted keeps its place, so that frequent signals cannot starve it.
  for (auto& [done_ns, waiting] : waiting_)
    if (call.Repeats(waiting.call)) {
      waiting.call = call;
      return kNoAnswer;
    }
  const int64_t done_ns = Charge(call.node(), accesses);
  waiting_.emplace(done_ns, Waiting{call, std::move(accesses)});
  return kNoAnswer;
}

int64_t Disks::Advance() {
  for (; !waiting_.empty() && waiting_.begin()->first <= loop_.now_ns(); waiting_.erase(waiting_.begin())) {
    const auto& [call, accesses] = waiting_.begin()->second;
    for (const auto& [work, range, descriptor] : accesses)
      call.node().counts().disk[work] += work == kSync ? 1 : static_cast<uint64_t>(range.bytes);
    power_losses_.BeforeCall(call, accesses);
    call.Answer(kGoOn);
  }
  return waiting_.empty() ? kNever : waiting_.begin()->first;
}

void Disks::Obey() {
  for (const auto& [done_ns, one] : std::exchange(waiting_, {}))
    waiting_.emplace(one.call.node().HasNewDisk() ? Charge(one.call.node(), one.accesses) : done_ns, one);
}

// Nobody waits for the calls of a process that has ended.
void Disks::Forget(const Caller& caller) {
  if (std::erase_if(waiting_, [&](const auto& one) { return &one.second.call.caller() == &caller; }) > 0 &&
      caller.node->disk)
    csnake_disk_restart(caller.node->disk.get());
}

}  // namespace csnake::relay

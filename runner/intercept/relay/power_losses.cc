#include "runner/intercept/relay/power_losses.h"

#include <seccomp.h>

namespace csnake::relay {
namespace {

constexpr int64_t kWriteBackNs = 30 * kSecond;  // The default of vm.dirty_expire_centisecs.

}  // namespace

// sync_file_range() promises nothing about a power loss.
void PowerLosses::Sync(const Call& call, uint64_t file, Unsynced& unsynced) {
  if (call.number() == SCMP_SYS(sync_file_range)) return;
  if (file == kMappedFile) {
    for (const Mapping& mapping : SharedMappingsOf(call.thread()))
      if (mapping.begin < call[0] + call[1] && call[0] < mapping.end) unsynced.data.Sync(mapping.inode);
  } else if (file != kAllFiles) {
    unsynced.data.Sync(file);
    unsynced.entries.Sync(file);
  } else if (call.number() == SCMP_SYS(sync) || call.number() == SCMP_SYS(syncfs)) {
    unsynced.WriteBack(kNever);
  }
}

void PowerLosses::BeforeCall(const Call& call, std::span<const DiskAccess> accesses) {
  const Node& node = call.node();
  const auto found = unsynced_.find(&node);
  if (found == unsynced_.end()) return;
  auto& [data, entries] = found->second;
  const auto if_own = [&](const std::string& path) { return node.Owns(path) ? path : ""; };
  for (const auto& [work, range, descriptor] : accesses) {
    const auto path = [&] { return if_own(call.PathOf(descriptor)); };
    if (work == kWrite) data.BeforeChange(range.file, path, range.offset, range.bytes, loop_.now_ns());
    if (work == kSync) Sync(call, range.file, found->second);
  }
  if (!accesses.empty()) return;
  const FileChange change = ChangeOf(call);
  const bool cuts = change.kind == FileChange::Kind::kResize;
  if (!cuts && change.kind != FileChange::Kind::kAllocate) return entries.BeforeChange(node, change, loop_.now_ns());
  if (struct stat file{}; stat(change.path.c_str(), &file) == 0)
    data.BeforeChange(
        file.st_ino, [&] { return if_own(change.path); }, change.size, cuts ? INT64_MAX : 0, loop_.now_ns());
}

// Such a mapping is synced by a flush of the processor's cache, which makes no call either. The kernel may refuse it, but some
// servers then take a file in memory for persistent memory.
void PowerLosses::NotePersistentMapping(const Call& call) {
  if (struct stat file{}; stat(call.PathOf(call[4]).c_str(), &file) == 0) persistent_.insert(file.st_ino);
}

// A write to a mapping makes no call.
void PowerLosses::NoteMappedFiles(const Node& node, UnsyncedData& data) const {
  for (const auto& [key, caller] : callers_) {
    if (caller.node != &node) continue;
    for (const pid_t process : caller.Processes())
      for (const Mapping& mapping : SharedMappingsOf(process))
        if (mapping.is_writable && node.Owns(mapping.path) && !persistent_.contains(mapping.inode))
          data.NoteMapped(mapping.inode, mapping.path, loop_.now_ns());
  }
}

int64_t PowerLosses::Advance() {
  if (unsynced_.empty()) return kNever;
  if (loop_.now_ns() < look_ns_) return look_ns_;
  for (auto& [node, unsynced] : unsynced_) {
    if (node->settings.has_no_power) continue;
    unsynced.WriteBack(loop_.now_ns() - kWriteBackNs);
    NoteMappedFiles(*node, unsynced.data);
  }
  return look_ns_ = loop_.now_ns() + (2 * kSecond);
}

// The files change when the power returns, because all processes of the server have surely ended by then.
void PowerLosses::Obey() {
  for (const Node& node : nodes_) {
    if (node.settings.keeps_unsynced) unsynced_.try_emplace(&node);
    const auto found = unsynced_.find(&node);
    if (found == unsynced_.end()) continue;
    if (!node.settings.keeps_unsynced) {
      found->second.WriteBack(kNever);
      unsynced_.erase(found);
    } else if (node.before.has_no_power && !node.settings.has_no_power) {
      const bool has_data = found->second.data.Lose();
      if (!found->second.entries.Lose() || !has_data) node.Miss("its files could not be set back after the power loss");
    }
  }
}

}  // namespace csnake::relay

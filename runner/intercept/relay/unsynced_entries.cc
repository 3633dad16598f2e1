#include "runner/intercept/relay/unsynced_entries.h"

#include <fcntl.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <ranges>
#include <system_error>
#include <utility>

namespace csnake::relay {
namespace {

using enum FileChange::Kind;

// 0: there is no such entry.
ino_t InodeAt(const std::string& path) {
  struct stat status{};
  return lstat(path.c_str(), &status) == 0 ? status.st_ino : 0;
}

ino_t FolderOf(const std::string& path) { return path.empty() ? 0 : InodeAt(path.substr(0, path.rfind('/'))); }

}  // namespace

// A rename into the folder or out of it is a creation or a removal there, and nothing outside is ever touched.
void UnsyncedEntries::BeforeChange(const Node& node, const FileChange& change, int64_t now_ns) {
  const bool is_from_here = node.Owns(change.path), is_to_here = node.Owns(change.to);
  if (change.kind == kRename && InodeAt(change.path) != 0 && InodeAt(change.path) != InodeAt(change.to)) {
    if (is_to_here) Add({kRemove, change.to}, now_ns);
    if (is_to_here) Add(is_from_here ? change : FileChange{kCreate, change.to}, now_ns);
    if (is_from_here && !is_to_here) Add({kRemove, change.path}, now_ns);
  } else if (change.kind == kExchange ? is_from_here && is_to_here : is_from_here && change.kind == kRemove) {
    Add(change, now_ns);
  } else if (is_from_here && (change.kind == kCreate || change.kind == kMakeFolder) && InodeAt(change.path) == 0) {
    Add({kCreate, change.path}, now_ns);
  }
}

void UnsyncedEntries::Add(FileChange change, int64_t now_ns) {
  static uint64_t links = 0;
  Entry entry{.change = std::move(change), .at_ns = now_ns};
  const std::string& path = entry.change.path;
  if (lstat(path.c_str(), &entry.before) != 0 && entry.change.kind != kCreate) return;
  entry.folder = FolderOf(path);
  entry.to_folder = FolderOf(entry.change.to);
  if (entry.change.kind == kRemove && !S_ISDIR(entry.before.st_mode)) {
    entry.kept = "removed." + std::to_string(++links);
    // A removal that cannot be undone is durable, and so is all before it.
    if (link(path.c_str(), entry.kept.c_str()) != 0) return Commit(journal_.size());
  }
  journal_.push_back(std::move(entry));
}

void UnsyncedEntries::Commit(size_t count) {
  for (; count > 0; --count, journal_.pop_front())
    if (!journal_.front().kept.empty()) unlink(journal_.front().kept.c_str());
}

void UnsyncedEntries::Sync(ino_t folder) {
  const auto rest = std::ranges::find_last_if(
      journal_, [&](const Entry& one) { return one.folder == folder || one.to_folder == folder; });
  if (!rest.empty()) Commit(journal_.size() - rest.size() + 1);
}

void UnsyncedEntries::WriteBack(int64_t before_ns) {
  Commit(static_cast<size_t>(std::ranges::lower_bound(journal_, before_ns, {}, &Entry::at_ns) - journal_.begin()));
}

// The call may have failed, so each change is undone only where it shows.
bool UnsyncedEntries::Undo(const Entry& entry) {
  const FileChange& change = entry.change;
  const char* const path = change.path.c_str();
  if (change.kind == kCreate) {
    std::error_code error;
    std::filesystem::remove_all(change.path, error);
    return InodeAt(change.path) == 0;
  }
  if (change.kind != kRemove)
    return InodeAt(change.to) != entry.before.st_ino ||
           renameat2(AT_FDCWD, change.to.c_str(), AT_FDCWD, path, change.kind == kExchange ? RENAME_EXCHANGE : 0) == 0;
  if (InodeAt(change.path) != 0) return true;
  if (!entry.kept.empty()) return rename(entry.kept.c_str(), path) == 0;
  return mkdir(path, 0) == 0 && chown(path, entry.before.st_uid, entry.before.st_gid) == 0 &&
         chmod(path, entry.before.st_mode) == 0;
}

bool UnsyncedEntries::Lose() {
  bool is_undone = true;
  for (const Entry& entry : journal_ | std::views::reverse) is_undone &= Undo(entry);
  Commit(journal_.size());
  return is_undone;
}

}  // namespace csnake::relay

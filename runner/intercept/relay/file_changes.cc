#include "runner/intercept/relay/file_changes.h"

#include <fcntl.h>
#include <seccomp.h>

#include <cstdio>
#include <filesystem>
#include <system_error>
#include <utility>

namespace csnake::relay {
namespace {

using Kind = FileChange::Kind;

constexpr auto kHere = static_cast<uint64_t>(AT_FDCWD);

// An open follows a link, also one to a file that it then creates.
FileChange OfOpen(const std::string& name, uint64_t flags) {
  std::error_code error;
  std::string path = std::filesystem::weakly_canonical(name, error);
  if (!std::filesystem::exists(path, error))
    return {(flags & O_CREAT) != 0 ? Kind::kCreate : Kind::kNone, std::move(path)};
  return {(flags & O_TRUNC) != 0 && (flags & O_EXCL) == 0 ? Kind::kResize : Kind::kNone, std::move(path)};
}

FileChange OfAllocation(const Call& call) {
  const auto offset = static_cast<int64_t>(call[2]);
  if ((static_cast<int>(call[1]) & ~FALLOC_FL_KEEP_SIZE) != 0) return {Kind::kResize, call.PathOf(call[0]), {}, offset};
  return {Kind::kAllocate, call.PathOf(call[0]), {}, static_cast<int64_t>(call[2] + call[3])};
}

}  // namespace

FileChange ChangeOf(const Call& call) {
  const auto plain = [&](int argument) { return call.PathAt(kHere, call[argument]); };
  const auto within = [&](int argument) { return call.PathAt(call[argument], call[argument + 1]); };
  switch (call.number()) {
    case SCMP_SYS(open):
      return (call[1] & (O_CREAT | O_TRUNC)) != 0 ? OfOpen(plain(0), call[1]) : FileChange();
    case SCMP_SYS(openat):
      return (call[2] & (O_CREAT | O_TRUNC)) != 0 ? OfOpen(within(0), call[2]) : FileChange();
    case SCMP_SYS(creat):
      return OfOpen(plain(0), O_CREAT | O_TRUNC);
    case SCMP_SYS(truncate):
      return {Kind::kResize, OfOpen(plain(0), 0).path, {}, static_cast<int64_t>(call[1])};
    case SCMP_SYS(ftruncate):
      return {Kind::kResize, call.PathOf(call[0]), {}, static_cast<int64_t>(call[1])};
    case SCMP_SYS(fallocate):
      return OfAllocation(call);
    case SCMP_SYS(mkdir):
      return {Kind::kMakeFolder, plain(0)};
    case SCMP_SYS(mkdirat):
      return {Kind::kMakeFolder, within(0)};
    case SCMP_SYS(link):
    case SCMP_SYS(symlink):
      return {Kind::kCreate, plain(1)};
    case SCMP_SYS(linkat):
      return {Kind::kCreate, within(2)};
    case SCMP_SYS(symlinkat):
      return {Kind::kCreate, within(1)};
    case SCMP_SYS(unlink):
    case SCMP_SYS(rmdir):
      return {Kind::kRemove, plain(0)};
    case SCMP_SYS(unlinkat):
      return {Kind::kRemove, within(0)};
    case SCMP_SYS(rename):
      return {Kind::kRename, plain(0), plain(1)};
    case SCMP_SYS(renameat):
      return {Kind::kRename, within(0), within(2)};
    case SCMP_SYS(renameat2):
      return {(call[4] & RENAME_EXCHANGE) != 0 ? Kind::kExchange : Kind::kRename, within(0), within(2)};
    default:
      return {};
  }
}

}  // namespace csnake::relay

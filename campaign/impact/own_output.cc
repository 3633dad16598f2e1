#include "campaign/impact/own_output.h"

#include <filesystem>
#include <vector>

namespace csnake::impact {
namespace {

namespace fs = std::filesystem;

// What the descriptors of one process lead to: a path, or "pipe:[INODE]".
struct Descriptors {
  std::set<std::string> read;
  std::set<std::string> written;
};

// A process of another user, or one that has just ended, has none.
Descriptors DescriptorsOf(const fs::path& process) {
  Descriptors all;
  std::error_code error, ignored;
  for (fs::directory_iterator at(process / "fd", error), end; !error && at != end; at.increment(error)) {
    const bool writes = (at->symlink_status(ignored).permissions() & fs::perms::owner_write) != fs::perms::none;
    (writes ? all.written : all.read).insert(fs::read_symlink(at->path(), ignored));
  }
  return all;
}

std::vector<Descriptors> AllProcesses() {
  std::vector<Descriptors> all;
  std::error_code error;
  for (fs::directory_iterator at("/proc", error), end; !error && at != end; at.increment(error))
    if (at->path().filename().string().find_first_not_of("0123456789") == std::string::npos)
      all.push_back(DescriptorsOf(at->path()));
  return all;
}

}  // namespace

std::set<std::string> OwnOutputFiles() {
  std::error_code ignored;
  std::vector<std::string> open = {fs::read_symlink("/proc/self/fd/1", ignored),
                                   fs::read_symlink("/proc/self/fd/2", ignored)};
  std::vector<Descriptors> processes;
  std::set<std::string> seen, files;
  while (!open.empty()) {
    const std::string target = std::move(open.back());
    open.pop_back();
    if (!seen.insert(target).second) continue;
    if (target.starts_with('/') && fs::is_regular_file(target, ignored)) files.insert(target);
    if (!target.starts_with("pipe:")) continue;
    if (processes.empty()) processes = AllProcesses();
    for (const Descriptors& process : processes)
      if (process.read.contains(target)) open.insert(open.end(), process.written.begin(), process.written.end());
  }
  return files;
}

}  // namespace csnake::impact

#include "runner/system/shared_files.h"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>
#include <sstream>
#include <system_error>
#include <utility>

#include "runner/process/process_tree.h"
#include "runner/system/soak_logs.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;

// The paths as they were bound, by the text of a descriptor's link: "socket:[123]".
std::map<std::string, std::string> SocketFilesIn(const fs::path& process) {
  constexpr int kInodeColumn = 7;
  std::map<std::string, std::string> paths;
  std::ifstream table(process / "net/unix");
  for (std::string line; std::getline(table, line);) {
    std::istringstream columns(line);
    std::string inode, path;
    for (int column = 0; column < kInodeColumn; ++column) columns >> inode;
    if (std::getline(columns >> std::ws, path) && !path.starts_with('@')) paths["socket:[" + inode + "]"] = path;
  }
  return paths;
}

bool IsWrittenFile(const fs::path& descriptor, const std::string& path) {
  struct stat link{}, file{};
  return !path.starts_with("/proc/") && !path.starts_with("/sys/") && lstat(descriptor.c_str(), &link) == 0 &&
         (link.st_mode & S_IWUSR) != 0 && stat(descriptor.c_str(), &file) == 0 && S_ISREG(file.st_mode) &&
         file.st_nlink > 0;
}

struct Registry {
  std::mutex mutex;  // Also for the nodes of all claims.
  std::set<FileClaims*> systems;
};

Registry& Running() {
  static Registry registry;
  return registry;
}

}  // namespace

std::set<std::string> FilesWrittenBy(std::span<const pid_t> processes, const std::string& own) {
  std::set<std::string> paths;
  std::map<std::string, std::string> sockets;
  for (const pid_t pid : processes) {
    const fs::path process = "/proc/" + std::to_string(pid);
    if (sockets.empty()) sockets = SocketFilesIn(process);
    std::error_code error, gone;
    for (fs::directory_iterator it(process / "fd", error), end; !error && it != end; it.increment(error)) {
      const std::string target = fs::read_symlink(it->path(), gone);
      if (const auto socket = sockets.find(target); socket != sockets.end())
        paths.insert((fs::path(DirectoryOf(pid)) / socket->second).lexically_normal());
      else if (target.starts_with('/') && !target.starts_with(own + "/") && IsWrittenFile(it->path(), target) &&
               !IsLog(process, it->path().filename()))
        paths.insert(target);
    }
  }
  std::erase_if(paths, [&](const std::string& path) { return !path.starts_with('/') || path.starts_with(own + "/"); });
  return paths;
}

FileClaims::~FileClaims() {
  const std::scoped_lock lock(Running().mutex);
  Running().systems.erase(this);
}

void FileClaims::Set(std::set<std::string> paths) {
  const std::scoped_lock lock(Running().mutex);
  paths_ = std::move(paths);
  Running().systems.insert(this);
  for (FileClaims* other : Running().systems) {
    if (other == this) continue;
    const auto common =
        std::ranges::find_if(paths_, [&](const std::string& path) { return other->paths_.contains(path); });
    if (common == paths_.end()) continue;
    for (FileClaims* one : {this, other})
      if (one->shared_.empty()) one->shared_ = *common;
  }
}

std::string FileClaims::Shared() const {
  const std::scoped_lock lock(Running().mutex);
  return shared_;
}

}  // namespace csnake::runner

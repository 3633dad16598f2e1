#include "runner/system/open_files.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string_view>

#include "model/ids.h"
#include "runner/process/descriptor.h"

namespace csnake::runner {
namespace {

std::vector<std::string> MappingsOf(const std::vector<pid_t>& processes) {
  std::vector<std::string> lines;
  for (const pid_t process : processes) {
    std::ifstream maps(fmt::format("/proc/{}/maps", process));
    for (std::string line; std::getline(maps, line);) lines.push_back(line);
  }
  return lines;
}

// A write to a mapping changes no time stamp in a memory file system. A mapped file may be mostly holes.
uint64_t HashOfContent(const std::string& path) {
  constexpr size_t kBlockBytes = 1 << 20;
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  std::string block(kBlockBytes, 0);
  uint64_t hash = 0;
  for (off_t at = 0; file && (at = lseek(*file, at, SEEK_DATA)) >= 0;) {
    const ssize_t bytes = pread(*file, block.data(), block.size(), at);
    if (bytes <= 0) break;
    hash = model::HashMix(hash, std::hash<std::string_view>()({block.data(), static_cast<size_t>(bytes)}));
    at += bytes;
  }
  return hash;
}

}  // namespace

OpenFiles OpenFilesOf(const std::vector<pid_t>& processes, const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  const std::string root = fs::weakly_canonical(folder, error).string() + "/";
  OpenFiles files;
  // "7f00-7f01 rw-s 00000000 00:1a 42    /path"
  for (const std::string& line : MappingsOf(processes))
    if (const size_t at = line.find('/'); at != std::string::npos && line.substr(at).starts_with(root) &&
                                          line.substr(line.find(' ')).starts_with(" rw-s"))
      files.mapped[line.substr(at + root.size())] = 0;
  for (auto& [name, hash] : files.mapped) hash = HashOfContent(root + name);
  for (const pid_t process : processes)
    for (fs::directory_iterator at(fmt::format("/proc/{}/fd", process), error), end; !error && at != end;
         at.increment(error)) {
      std::error_code closed;
      const std::string path = fs::read_symlink(at->path(), closed);
      struct stat link{}, file{};
      if (path.starts_with(root) && !files.mapped.contains(path.substr(root.size())) &&
          lstat(at->path().c_str(), &link) == 0 && (link.st_mode & S_IWUSR) != 0 &&
          stat(at->path().c_str(), &file) == 0 && S_ISREG(file.st_mode))
        files.written[path.substr(root.size())] =
            model::Hash(fmt::format("{} {} {}", file.st_size, file.st_mtim.tv_sec, file.st_mtim.tv_nsec));
    }
  return files;
}

std::string FirstChanged(const std::map<std::string, uint64_t>& before, const std::map<std::string, uint64_t>& after) {
  for (const auto& [name, state] : before)
    if (const auto now = after.find(name); now != after.end() && now->second != state) return name;
  return "";
}

bool UsesIoUring(const std::vector<pid_t>& processes) {
  return std::ranges::any_of(MappingsOf(processes),
                             [](const std::string& line) { return line.contains("[io_uring]"); });
}

}  // namespace csnake::runner

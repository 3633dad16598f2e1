#include "runner/intercept/keeper/mapped_code.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <system_error>
#include <utility>

#include "config/paths.h"
#include "runner/intercept/keeper/own_clocks.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;

struct Untaken {
  std::mutex mutex;
  std::set<std::string> paths;
};

Untaken& TheUntaken() {
  static Untaken untaken;
  return untaken;
}

// "BEGIN-END r-xp OFFSET DEVICE INODE   PATH". CSnake's own libraries are no part of the system.
std::set<fs::path> CodeOf(pid_t process) {
  std::set<fs::path> files;
  std::ifstream in(fmt::format("/proc/{}/maps", process));
  for (std::string line; std::getline(in, line);)
    if (const size_t path = line.find('/'); path != std::string::npos && line.find("xp ") < path)
      files.emplace(line.substr(path));
  // Between its fork and its exec, a new process is still a supervisor.
  std::erase_if(files, [](const fs::path& file) {
    return file.filename().string().starts_with("libcsnake_") || file.filename() == "csnake-supervisor";
  });
  return files;
}

}  // namespace

MappedCode::MappedCode(std::string root, const std::string& own, bool is_simulated)
    : root_(std::move(root)), is_simulated_(is_simulated) {
  std::error_code error;  // A memory map has the path without links.
  const std::string real = fs::canonical(own, error);
  own_ = (error ? own : real) + "/";
}

// What the system has unpacked or compiled for itself is gone with it.
bool MappedCode::Lasts(const std::string& path) const {
  struct stat file{};
  if (path.starts_with(own_) || stat(path.c_str(), &file) != 0 || !S_ISREG(file.st_mode)) return false;
  const auto changed =
      std::chrono::system_clock::from_time_t(file.st_ctim.tv_sec) + std::chrono::nanoseconds(file.st_ctim.tv_nsec);
  return changed < begin_ || changed > std::chrono::system_clock::now();
}

void MappedCode::Look(std::span<const pid_t> processes) {
  for (const pid_t process : processes) {
    const std::set<fs::path> files = CodeOf(process);
    const auto libc = std::ranges::find_if(files, [](const fs::path& file) {
      const std::string name = file.filename();
      return name.starts_with("libc.so") || name.starts_with("libc-2.");
    });
    if (libc == files.end() && is_simulated_) continue;  // It is still being loaded, or the keeper refuses it.
    for (const fs::path& file : files) {
      if (!seen_.insert(file).second) continue;
      if (Lasts(file)) {
        const std::scoped_lock lock(TheUntaken().mutex);
        TheUntaken().paths.insert(file);
      }
      if (!is_simulated_) continue;
      const std::string name = config::PathBelow(root_, file).value_or(file.filename());
      if (std::string clock = OwnClockOf(file, name); !clock.empty()) own_clocks_.push_back(std::move(clock));
    }
  }
}

std::set<std::string> TakeMappedCode() {
  const std::scoped_lock lock(TheUntaken().mutex);
  return std::exchange(TheUntaken().paths, {});
}

}  // namespace csnake::runner

#include "cli/terminal/output.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <system_error>
#include <tuple>

#include "store/replace_file.h"

namespace csnake::cli {
namespace {

namespace fs = std::filesystem;
using store::LastError;

constexpr int kLinksMax = 40;  // Linux follows no more.

// The links in /proc/PID/fd stand for open files. Their text need not be a path.
bool IsOpenFile(const fs::path& path) {
  const fs::path folder = path.parent_path();
  return folder.filename() == "fd" && folder.string().starts_with("/proc/");
}

// The end of a chain of symbolic links, which need not exist.
fs::path Resolve(fs::path path, std::error_code& error) {
  for (int links = 0; links <= kLinksMax; ++links) {
    const fs::path folder = fs::canonical(path.has_parent_path() ? path.parent_path() : ".", error);
    if (error) return {};
    path = folder / path.filename();
    std::error_code no_link;
    const fs::path target = fs::read_symlink(path, no_link);
    if (no_link || IsOpenFile(path)) return path;
    path = folder / target;
  }
  error = std::make_error_code(std::errc::too_many_symbolic_link_levels);
  return {};
}

bool IsBehind(int descriptor, const fs::path& path) {
  struct stat held = {}, named = {};
  return fstat(descriptor, &held) == 0 && stat(path.c_str(), &named) == 0 && S_ISREG(held.st_mode) &&
         held.st_dev == named.st_dev && held.st_ino == named.st_ino;
}

// Opening such a path again would lose the position in a redirected file, and fails for a socket.
std::optional<int> DescriptorOf(const fs::path& resolved) {
  std::error_code ignored;
  if (resolved.parent_path() == fs::canonical("/proc/self/fd", ignored)) {
    const std::string name = resolved.filename();
    int descriptor = 0;
    if (std::from_chars(name.data(), name.data() + name.size(), descriptor).ptr == name.data() + name.size() &&
        !name.empty())
      return descriptor;
  }
  for (const int descriptor : {STDOUT_FILENO, STDERR_FILENO})
    if (IsBehind(descriptor, resolved)) return descriptor;
  return std::nullopt;
}

bool IsStepSummary(const fs::path& resolved) {
  const char* const summary = std::getenv("GITHUB_STEP_SUMMARY");
  std::error_code ignored;
  return summary != nullptr && !resolved.empty() && Resolve(summary, ignored) == resolved;
}

// A reader that has gone is an error of this write, not the end of the process.
std::error_code WriteWithoutSignal(int file, std::string_view text) {
  sigset_t broken_pipe, before;
  sigemptyset(&broken_pipe);
  sigaddset(&broken_pipe, SIGPIPE);
  pthread_sigmask(SIG_BLOCK, &broken_pipe, &before);
  const std::error_code error = store::WriteAll(file, text);
  const timespec at_once = {};
  if (error == std::errc::broken_pipe) sigtimedwait(&broken_pipe, nullptr, &at_once);
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  return error;
}

// Writes at the end of a file; a regular file gets its old length back when that fails.
std::error_code Append(int file, std::string_view text) {
  const off_t length = lseek(file, 0, SEEK_END);
  const std::error_code error = WriteWithoutSignal(file, text);
  if (error && length >= 0) std::ignore = ftruncate(file, length);
  return error;
}

std::error_code Overwrite(int file, std::string_view text) {
  struct stat old = {};
  if (fstat(file, &old) != 0) return LastError();
  const auto length = static_cast<off_t>(text.size());
  if (const int refused = length > 0 ? posix_fallocate(file, 0, length) : 0; refused != 0) {
    std::ignore = ftruncate(file, old.st_size);
    return {refused, std::generic_category()};
  }
  if (const std::error_code error = store::WriteAll(file, text)) return error;
  return ftruncate(file, length) == 0 ? std::error_code() : LastError();
}

std::error_code WriteOpened(const fs::path& path, int flags, std::error_code (*write)(int, std::string_view),
                            std::string_view text) {
  const int file = open(path.c_str(), flags | O_NOCTTY | O_CLOEXEC, DEFFILEMODE);
  if (file < 0) return LastError();
  const std::error_code error = write(file, text);
  return close(file) != 0 && !error ? LastError() : error;
}

std::error_code WriteResolved(const fs::path& path, std::string_view text) {
  if (const std::optional<int> descriptor = DescriptorOf(path)) {
    std::fflush(stdout);
    return WriteWithoutSignal(*descriptor, text);
  }
  struct stat old = {};
  const bool exists = stat(path.c_str(), &old) == 0;
  if (exists && !S_ISREG(old.st_mode)) return WriteOpened(path, O_WRONLY, WriteWithoutSignal, text);
  if (IsOpenFile(path) || IsStepSummary(path)) return WriteOpened(path, O_WRONLY | O_APPEND | O_CREAT, Append, text);
  if (exists && old.st_nlink > 1) return WriteOpened(path, O_RDWR, Overwrite, text);
  const std::error_code error = store::ReplaceFile(path, text);
  const bool folder_refuses = error == std::errc::permission_denied || error == std::errc::operation_not_permitted ||
                              error == std::errc::read_only_file_system || error == std::errc::device_or_resource_busy;
  return exists && folder_refuses ? WriteOpened(path, O_RDWR, Overwrite, text) : error;
}

}  // namespace

model::Result<void> WriteFile(const std::string& path, std::string_view text) {
  std::error_code error;
  const fs::path resolved = Resolve(path, error);
  if (!error) error = WriteResolved(resolved, text);
  if (error) return model::Fail(model::Code::kUnavailable, "cannot write " + path + ": " + error.message());
  return {};
}

bool IsReplaced(const std::string& path) {
  std::error_code ignored;
  const fs::path resolved = Resolve(path, ignored);
  const fs::file_status status = fs::status(path, ignored);
  return path != "-" && (!fs::exists(status) || fs::is_regular_file(status)) && !DescriptorOf(resolved) &&
         !IsOpenFile(resolved) && !IsStepSummary(resolved);
}

bool IsStdout(const std::string& path) {
  std::error_code ignored;
  return path == "-" || DescriptorOf(Resolve(path, ignored)) == STDOUT_FILENO;
}

}  // namespace csnake::cli

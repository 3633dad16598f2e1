#include "store/replace_file.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <random>
#include <regex>
#include <string>
#include <tuple>

namespace csnake::store {
namespace {

// Best effort: only root may give a file away, and some file systems have neither owners nor modes.
void CopyAccess(const struct stat& old, int file) {
  if (fchown(file, old.st_uid, old.st_gid) != 0) std::ignore = fchown(file, static_cast<uid_t>(-1), old.st_gid);
  std::ignore = fchmod(file, old.st_mode & ALLPERMS);
}

// A process that was killed in a write has left its unfinished file. No write takes an hour.
void RemoveAbandoned(const std::filesystem::path& folder) {
  namespace fs = std::filesystem;
  static const std::regex kUnfinished(R"(\.csnake-(\d{1,9})-\d+)");
  std::error_code error;
  for (fs::directory_iterator at(folder.empty() ? "." : folder, error), end; !error && at != end; at.increment(error)) {
    const std::string name = at->path().filename();
    std::error_code ignored;
    // Another machine or container may be writing it, so its process id does not tell.
    if (name.starts_with(".csnake-") && std::regex_match(name, kUnfinished) &&
        at->last_write_time(ignored) < fs::file_time_type::clock::now() - std::chrono::hours(1))
      fs::remove(at->path(), ignored);
  }
}

}  // namespace

std::error_code LastError() { return {errno, std::generic_category()}; }

std::error_code WriteAll(int file, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = write(file, bytes.data(), bytes.size());
    if (written >= 0) {
      bytes.remove_prefix(static_cast<size_t>(written));
    } else if (errno == EAGAIN) {
      pollfd room{.fd = file, .events = POLLOUT, .revents = 0};
      poll(&room, 1, -1);
    } else {
      return LastError();  // Also EINTR: Ctrl-C must end the wait for a pipe that nobody reads.
    }
  }
  return {};
}

std::error_code ReplaceFile(const std::filesystem::path& path, std::string_view bytes) {
  RemoveAbandoned(path.parent_path());
  return ReplaceFile(path, {bytes}, Sync::kYes);
}

std::error_code ReplaceFile(const std::filesystem::path& path, std::initializer_list<std::string_view> parts,
                            Sync sync) {
  // The name is short, since that of `path` may be as long as the file system allows.
  std::random_device random;
  const std::filesystem::path unfinished =
      path.parent_path() / (".csnake-" + std::to_string(getpid()) + "-" + std::to_string(random()));
  const int file = open(unfinished.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, DEFFILEMODE);
  if (file < 0) return LastError();
  if (struct stat old = {}; stat(path.c_str(), &old) == 0) CopyAccess(old, file);
  std::error_code error;
  for (const std::string_view part : parts)
    if (!error) error = WriteAll(file, part);
  if (!error && sync == Sync::kYes && fsync(file) != 0 && errno != EINVAL) error = LastError();
  if (close(file) != 0 && !error) error = LastError();
  if (!error && sync == Sync::kNo) unlink(path.c_str());  // ext4 would write a file out that replaces another.
  if (!error) std::filesystem::rename(unfinished, path, error);
  if (error) unlink(unfinished.c_str());
  return error;
}

}  // namespace csnake::store

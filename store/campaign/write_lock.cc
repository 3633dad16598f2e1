#include "store/campaign/write_lock.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <system_error>
#include <thread>

namespace csnake::store {

model::Result<std::unique_ptr<WriteLock>> WriteLock::Take(const std::string& path) {
  const int file = open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644);
  if (file < 0)
    return model::Fail(
        model::Code::kUnavailable,
        "cannot make " + path + ": " + std::generic_category().message(errno) + "; check permissions and free space");
  int refused = EWOULDBLOCK;
  // Again after a moment: IsHeld() of another process may look just now.
  for (int attempt = 0; refused == EWOULDBLOCK && attempt < 5; ++attempt) {
    if (attempt > 0) std::this_thread::sleep_for(std::chrono::milliseconds(2));
    refused = flock(file, LOCK_EX | LOCK_NB) == 0 ? 0 : errno;
  }
  if (refused != 0 && refused != EWOULDBLOCK) {
    close(file);
    return model::Fail(model::Code::kUnavailable,
                       "cannot lock " + path + ": " + std::generic_category().message(refused) +
                           "; keep .csnake on a file system that has locks (it may be a symbolic link)");
  }
  if (refused != 0) {
    std::array<char, 32> text{};
    const ssize_t size = pread(file, text.data(), text.size() - 1, 0);
    close(file);
    const std::string process = size > 0 ? " (process " + std::string(text.data()) + ")" : "";
    return model::Fail(model::Code::kUnavailable,
                       "another csnake" + process + " works on this campaign; wait for it to end, or stop it");
  }
  const std::string pid = std::to_string(getpid());
  // Only for the message above: a full disk must not prevent the lock.
  if (ftruncate(file, 0) == 0 && pwrite(file, pid.data(), pid.size(), 0) < 0) errno = 0;
  return std::unique_ptr<WriteLock>(new WriteLock(file));
}

WriteLock::~WriteLock() { close(file_); }

bool WriteLock::IsHeld(const std::string& path) {
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return false;
  const bool held = flock(file, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
  close(file);  // Gives it back.
  return held;
}

}  // namespace csnake::store

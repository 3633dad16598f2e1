#include "runner/process/run_directories.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <random>
#include <string_view>
#include <system_error>

#include "config/paths.h"
#include "instrument/hooks/spool.h"
#include "runner/process/shared_memory.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;

constexpr uint64_t kFreeMin = uint64_t{1} << 30;
// What `lock` holds. Only a directory with this mark is ours: anybody may call one of his own csnake-something.
constexpr std::string_view kMark = "csnake run directory; csnake deletes it when nobody holds this file's lock\n";

// Memory is quicker than a disk. But a test must be able to use its folder as it uses /tmp, and containers often have
// little shared memory, from which no program may be started.
// A TMPDIR that is set wins, because tests of storage may need a real disk.
std::string ChooseBase() {
  const std::string usable = config::TemporaryFolder();
  if (const char* named = std::getenv("TMPDIR"); named != nullptr && !usable.empty() && usable == named) return usable;
  struct statvfs space{};
  const bool fit = statvfs("/dev/shm", &space) == 0 && uint64_t{space.f_bavail} * space.f_frsize >= kFreeMin &&
                   (space.f_flag & ST_NOEXEC) == 0 && access("/dev/shm", W_OK | X_OK) == 0;
  return fit ? "/dev/shm" : usable;
}

bool HasMark(int lock) {
  std::array<char, kMark.size() + 1> text{};
  const ssize_t size = pread(lock, text.data(), text.size(), 0);
  return size > 0 && std::string_view(text.data(), static_cast<size_t>(size)) == kMark;
}

bool IsStale(const fs::path& directory) {
  struct stat status{};
  if (lstat(directory.c_str(), &status) != 0 || !S_ISDIR(status.st_mode) || status.st_uid != geteuid()) return false;
  const Descriptor lock(open((directory / "lock").c_str(), O_RDWR | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK));
  return lock && HasMark(*lock) && flock(*lock, LOCK_EX | LOCK_NB) == 0;
}

void RemoveAllOf(const fs::path& stale) {
  std::error_code error;
  for (fs::directory_iterator it(stale, error), end; !error && it != end; it.increment(error))
    RemoveSharedMemory(it->path());
  RunDirectories::Remove(stale);
}

void RemoveStale(const std::string& base) {
  std::error_code error;
  for (fs::directory_iterator it(base, error), end; !error && it != end; it.increment(error))
    if (it->path().filename().string().starts_with("csnake-") && IsStale(it->path())) RemoveAllOf(it->path());
}

bool MakeFolder(const std::string& path, mode_t mode) {
  return mkdir(path.c_str(), S_IRWXU) == 0 && (mode == S_IRWXU || chmod(path.c_str(), mode) == 0);
}

// For the runs of root, whose processes may become any user. The spools are open to all who know their folder's name.
// That stands only in the environment of the run, and in a link which nobody else can read.
bool MakeForAnyUser(const std::string& top, const std::string& directory) {
  constexpr mode_t kPassage = S_IRWXU | S_IXGRP | S_IXOTH;
  std::random_device random;
  std::string secret;
  for (int i = 0; i < 4; ++i) secret += std::to_string(random());
  if (chmod(top.c_str(), kPassage) != 0 || !MakeFolder(directory, kPassage) ||
      !MakeFolder(directory + "/tmp", ACCESSPERMS | S_ISVTX) || !MakeFolder(directory + "/" + secret, ACCESSPERMS) ||
      !MakeFolder(directory + "/private", S_IRWXU) ||
      symlink(("../" + secret).c_str(), (directory + "/private/spool").c_str()) != 0 ||
      symlink("private/spool", (directory + "/spool").c_str()) != 0)
    return false;
  const std::string modules = directory + "/spool/" CSNAKE_MODULES_FILE;
  const int file = open(modules.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
  return file >= 0 && close(file) == 0 && chmod(modules.c_str(), DEFFILEMODE) == 0;
}

bool MakeForUs(const std::string& directory) {
  return MakeFolder(directory, S_IRWXU) && MakeFolder(directory + "/spool", S_IRWXU) &&
         MakeFolder(directory + "/tmp", S_IRWXU);
}

}  // namespace

model::Result<std::unique_ptr<RunDirectories>> RunDirectories::Make(std::string base) {
  if (base.empty()) base = ChooseBase();
  if (base.empty())
    return Fail(Code::kUnavailable,
                "no folder for temporary files: neither TMPDIR nor /tmp nor /var/tmp can be written to; set TMPDIR to "
                "one that can");
  std::error_code ignored;
  if (!base.starts_with('/')) base = fs::absolute(base, ignored).string();  // Tests run in other folders.
  RemoveStale(base);
  std::string path = base + "/csnake-XXXXXX";
  const auto failed = [&](int number) {
    return Fail(Code::kUnavailable, "cannot make run directories in " + base + ": " +
                                        std::generic_category().message(number) +
                                        "; set TMPDIR to a directory with space");
  };
  if (mkdtemp(path.data()) == nullptr) return failed(errno);
  Descriptor lock(open((path + "/lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!lock || flock(*lock, LOCK_EX | LOCK_NB) != 0) return failed(errno);
  if (write(*lock, kMark.data(), kMark.size()) != static_cast<ssize_t>(kMark.size())) {
    const int number = errno;
    lock = {};  // NFS keeps a folder in which a file is open.
    Remove(path);
    return failed(number);
  }
  return std::unique_ptr<RunDirectories>(new RunDirectories(std::move(path), std::move(lock)));
}

model::Result<std::string> RunDirectories::Add() {
  std::string directory = path_ + "/" + std::to_string(next_.fetch_add(1));
  bool made = geteuid() == 0 && MakeForAnyUser(path_, directory);
  if (!made && geteuid() == 0) Remove(directory);  // Some file systems have no modes or no links.
  if (!made) made = MakeForUs(directory);
  if (!made)
    return Fail(Code::kUnavailable,
                "cannot make " + directory + ": " + std::generic_category().message(errno) + "; free space there");
  return directory;
}

void RunDirectories::Remove(const std::string& directory) {
  std::error_code ignored;  // What stays is found as stale by a later csnake.
  fs::remove_all(directory, ignored);
}

}  // namespace csnake::runner

#include "campaign/impact/open_watch.h"

#include <poll.h>
#include <sys/inotify.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <deque>
#include <filesystem>
#include <system_error>

namespace csnake::impact {
namespace {

namespace fs = std::filesystem;

// Watches are a resource of the user, which editors need as well.
constexpr size_t kWatchesMax = 100'000;

std::string Complaint(int error) {
  if (error == ENOSPC) return "fs.inotify.max_user_watches is too low for the project's folders";
  if (error == EMFILE) return "fs.inotify.max_user_instances or the limit on open files is reached";
  return "inotify: " + std::generic_category().message(error);
}

}  // namespace

OpenWatch::OpenWatch(const std::string& root, const std::set<std::string>& others)
    : descriptor_(inotify_init1(IN_NONBLOCK | IN_CLOEXEC)) {
  if (descriptor_ < 0) {
    blind_ = Complaint(errno);
    return;
  }
  AddTree(root);
  for (const std::string& folder : others) Add(folder);
  Take();
}

OpenWatch::~OpenWatch() {
  if (descriptor_ >= 0) close(descriptor_);
}

bool OpenWatch::Add(const std::string& path) {
  if (paths_.size() >= kWatchesMax) blind_ = "the project has more than " + std::to_string(kWatchesMax) + " folders";
  if (!blind_.empty()) return false;
  const int watch = inotify_add_watch(descriptor_, path.c_str(), IN_OPEN);
  // What is gone or closed to us is so for the tests, too.
  if (watch < 0 && errno != ENOENT && errno != EACCES && errno != ELOOP) blind_ = Complaint(errno);
  if (watch < 0) return false;
  paths_[watch].insert(path);
  return paths_[watch].size() == 1;
}

// Real folders come first, so that their contents are known by their real names.
void OpenWatch::AddTree(const std::string& root) {
  std::deque<fs::path> open = {root};
  for (size_t folders = 1; !open.empty(); ++folders) {
    const fs::path folder = open.front();
    open.pop_front();
    if (!Add(folder.string())) continue;
    std::error_code error, ignored;
    for (fs::directory_iterator at(folder, error); !error && at != fs::directory_iterator(); at.increment(error)) {
      const fs::path name = at->path().filename();
      if (name == ".git" || name == ".csnake") continue;
      if (at->is_symlink(ignored) && at->is_regular_file(ignored))
        Add(at->path().string());
      else if (at->is_directory(ignored))
        open.insert(at->is_symlink(ignored) ? open.end() : open.begin(), at->path());
    }
    if (folders % 1024 == 0) Take();  // The walk opens folders itself, which would fill the kernel's queue.
  }
}

void OpenWatch::Wait(int most_ms) const {
  pollfd wanted{.fd = descriptor_, .events = POLLIN, .revents = 0};
  poll(&wanted, 1, most_ms);
}

std::set<std::string> OpenWatch::Take() {
  std::set<std::string> opened;
  std::array<char, 1U << 16> bytes{};
  for (ssize_t size = 0; descriptor_ >= 0 && (size = read(descriptor_, bytes.data(), bytes.size())) > 0;) {
    for (size_t at = 0; at < static_cast<size_t>(size);) {
      inotify_event event{};
      std::memcpy(&event, &bytes[at], sizeof event);
      at += sizeof event;
      if ((event.mask & IN_Q_OVERFLOW) != 0)
        blind_ = "files were opened faster than fs.inotify.max_queued_events allows";
      if ((event.mask & IN_OPEN) != 0)
        for (const std::string& path : paths_[event.wd]) opened.insert(event.len > 0 ? path + "/" + &bytes[at] : path);
      at += event.len;
    }
  }
  return opened;
}

}  // namespace csnake::impact

#include "runner/system/folder_watch.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "config/soaks/dir_limit.h"
#include "runner/recording.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;

constexpr int64_t kEveryNs = 1'000'000'000;
constexpr int64_t kRestPerWork = 50;
constexpr uint64_t kRoomMin = 1 << 20;

// The holes of a file take no room, and its links share it.
int64_t BytesIn(const std::string& folder) {
  int64_t bytes = 0;
  std::error_code error;
  for (fs::recursive_directory_iterator it(folder, fs::directory_options::skip_permission_denied, error), end;
       !error && it != end; it.increment(error))
    if (struct stat file{}; lstat(it->path().c_str(), &file) == 0 && S_ISREG(file.st_mode) && file.st_nlink > 0)
      bytes += file.st_blocks * S_BLKSIZE / static_cast<int64_t>(file.st_nlink);
  return bytes;
}

std::string SizeText(int64_t bytes) { return fmt::format("{:.1f} MiB", static_cast<double>(bytes) / (1 << 20)); }

}  // namespace

model::Result<void> FolderWatch::Look() {
  const std::string shared = commands_.FolderOf(nullptr);
  const Room room = RoomIn(shared);
  const bool full = room.bytes < kRoomMin || room.files == 0;
  const int64_t begin_ns = NowNsOn(nullptr);
  if (!full && (commands_.NowNs() < next_ns_ || begin_ns < next_real_ns_)) return {};
  const config::Soak& soak = commands_.soak();
  std::pair<int64_t, std::string> largest{BytesIn(shared), "the load"};
  bytes_ = largest.first;
  for (const config::Server& server : soak.servers) {
    const int64_t own = BytesIn(commands_.FolderOf(&server));
    bytes_ += own;
    largest = std::max(largest, {own, "server " + server.name});
  }
  next_ns_ = commands_.NowNs() + kEveryNs;
  next_real_ns_ = begin_ns + kRestPerWork * (NowNsOn(nullptr) - begin_ns);
  if (!full && largest.first <= DirLimitOf(soak)) return {};
  const std::string why = full ? "and the file system of " + fs::path(shared).parent_path().string() +
                                     " is full; set TMPDIR to a folder with more room, or lower --jobs"
                               : "which is over " + SizeText(DirLimitOf(soak)) +
                                     " (the soak's dir_limit); raise that, or let it keep less data";
  return model::Fail(model::Code::kInvalidArgument,
                     fmt::format("soak {} cannot be judged: the {{dir}} of {} holds {}, {}", soak.name, largest.second,
                                 SizeText(largest.first), why));
}

}  // namespace csnake::runner

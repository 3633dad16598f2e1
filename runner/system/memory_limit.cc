#include "runner/system/memory_limit.h"

#include <fmt/format.h>

#include <csignal>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include "runner/intercept/keeper/simulated_clock.h"

namespace csnake::runner {
namespace {

int64_t FieldInBytes(pid_t process, std::string_view file, std::string_view field) {
  std::ifstream in(fmt::format("/proc/{}/{}", process, file));
  int64_t kibibytes = 0;
  for (std::string word; in >> word;)
    if (word == field && in >> kibibytes) break;
  return 1024 * kibibytes;
}

// A forked process shares most of its pages, which only the slower file tells.
int64_t AnonymousBytesOf(const std::vector<pid_t>& processes) {
  int64_t bytes = 0;
  for (const pid_t process : processes) {
    const int64_t share = processes.size() > 1 ? FieldInBytes(process, "smaps_rollup", "Pss_Anon:") : 0;
    bytes += share > 0 ? share : FieldInBytes(process, "status", "RssAnon:");
  }
  return bytes;
}

}  // namespace

void MemoryLimit::Look(int64_t now_ns) {
  constexpr int64_t kRestTimes = 300;  // As long as a measurement has taken.
  if (const int64_t begin_ns = NowNsOn(nullptr); limit_bytes_ > 0 || begin_ns >= due_real_ns_) {
    bytes_ = AnonymousBytesOf(bytes_ == 0 ? server_->Find() : server_->FindRecent());
    due_real_ns_ = begin_ns + (kRestTimes * (NowNsOn(nullptr) - begin_ns));
  }
  if (looked_ns_ > 0) byte_seconds_ += static_cast<double>(bytes_) * static_cast<double>(now_ns - looked_ns_) / 1e9;
  looked_ns_ = now_ns;
  if (limit_bytes_ == 0) return;
  ++limited_looks_;
  if (bytes_ > limit_bytes_) has_killed_ |= server_->Signal(SIGKILL);
}

}  // namespace csnake::runner

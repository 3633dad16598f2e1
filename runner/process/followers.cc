#include "runner/process/followers.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <string_view>

#include "instrument/hooks/page.h"
#include "runner/process/descendants.h"
#include "runner/process/process_stat.h"
#include "store/programs/elf_file.h"

namespace csnake::runner {
namespace {

using descendants::ProcPath;
using descendants::ReadProcFile;

constexpr std::string_view kSection = "csnake_info";

// Whether an open ELF file has the section of sites. Its process may execute another program meanwhile.
bool HasSection(int file) {
  const auto program = store::ReadElf("/proc/self/fd/" + std::to_string(file));
  return program && program->HasSection(kSection);
}

// Until its constructors have run, a process computes or reads its files. On a busy machine that may outlast many looks.
bool MayBeStarting(pid_t pid) {
  constexpr int64_t kStartNs = 1'000'000'000;
  const ProcessStat process = StatOf(pid).value_or({});
  return process.state != 'S' && process.own_cpu_ns < kStartNs;
}

}  // namespace

Followers::Followers(const char* spools) {
  struct stat page{};
  if (spools != nullptr && *spools != '\0' && stat((std::string(spools) + "/" CSNAKE_PAGE_FILE).c_str(), &page) == 0)
    page_inode_ = " " + std::to_string(page.st_ino) + " ";
}

bool Followers::HasFaultPoints(pid_t pid, File& program) {
  const int file = open(ProcPath(pid, "exe").c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return false;  // It has ended, or is none of our business.
  struct stat status{};
  fstat(file, &status);
  program = {status.st_dev, status.st_ino};
  const auto [known, fresh] = programs_.try_emplace(program, false);
  if (fresh) known->second = HasSection(file);
  close(file);
  return known->second;
}

// The number of the file, not its path: a process may have another view of the file system.
bool Followers::Follows(pid_t pid) const {
  const std::string maps = ReadProcFile(pid, "maps");
  for (size_t at = 0; (at = maps.find(page_inode_, at)) != std::string::npos; at += page_inode_.size()) {
    const std::string line = maps.substr(at, maps.find('\n', at) - at);
    if (line.find("/" CSNAKE_PAGE_FILE) != std::string::npos) return true;
  }
  return maps.empty();  // It has ended.
}

void Followers::Look() {
  if (page_inode_.empty()) return;
  std::map<pid_t, File> suspects;
  for (const pid_t pid : descendants::List()) {
    File program;
    if (!HasFaultPoints(pid, program) || Follows(pid)) continue;
    suspects[pid] = program;
    const auto before = suspects_.find(pid);
    // It may have begun to follow, and gone to sleep, since it was asked.
    if (before == suspects_.end() || before->second != program || MayBeStarting(pid) || Follows(pid)) continue;
    if (!lost_.emplace(pid, program).second || !program_.empty()) continue;
    char path[4096];
    const ssize_t length = readlink(ProcPath(pid, "exe").c_str(), path, sizeof path);
    if (length > 0) program_.assign(path, static_cast<size_t>(length));
  }
  suspects_ = std::move(suspects);
}

}  // namespace csnake::runner

#include "runner/intercept/keeper/refusals.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <span>
#include <sstream>
#include <string_view>
#include <system_error>

#include "instrument/hooks/clocks/simulated.h"
#include "runner/intercept/go/image.h"
#include "runner/intercept/keeper/preload.h"
#include "runner/process/process_tree.h"

namespace csnake::runner {
namespace {

constexpr std::string_view kUsesRing = "it uses io_uring, whose work and timeouts the kernel does in real time";

std::string TextIn(std::span<const char> room) { return {room.begin(), std::ranges::find(room, '\0')}; }

std::string ReasonFor(int refusal, const std::string& detail) {
  switch (refusal) {
    case CSNAKE_HAS_OLD_RUNTIME:
      return "an older csnake-cc built it; rebuild it";
    case CSNAKE_USES_IO_URING:
      return std::string(kUsesRing);
    case CSNAKE_USES_AIO:
      return "it uses io_submit, whose work the kernel does in real time";
    case CSNAKE_TALKS_TO_OUTSIDE:
      return "it talks to " + detail + ", which belongs to a process outside the system";
    case CSNAKE_LACKS_PORTS:
      return "it has run out of ports, which the kernel keeps for a real minute after each connection";
    default:
      return "the system has too many threads or timers";
  }
}

std::string NamespaceOf(const std::string& process) {
  std::error_code ignored;
  return std::filesystem::read_symlink("/proc/" + process + "/ns/pid", ignored);
}

std::string NameOf(pid_t process) {
  std::string name;
  std::getline(std::ifstream(fmt::format("/proc/{}/comm", process)), name);
  return name;
}

// The library leaves the kernel's timers disarmed, apart from a moment with a deadline that is years away.
bool HasRealTimer(pid_t process) {
  constexpr int64_t kYearSeconds = 31'536'000;
  std::error_code gone, closed;
  for (std::filesystem::directory_iterator file(fmt::format("/proc/{}/fd", process), gone), end; file != end;
       file.increment(gone)) {
    if (std::filesystem::read_symlink(*file, closed) != "anon_inode:[timerfd]") continue;
    std::ifstream info(fmt::format("/proc/{}/fdinfo/{}", process, file->path().filename().string()));
    char mark = 0;
    int64_t seconds = 0, rest_ns = 0;
    for (std::string word; info >> word;)
      if (word == "it_value:" && info >> mark >> seconds >> mark >> rest_ns && seconds + rest_ns > 0 &&
          seconds < kYearSeconds)
        return true;
  }
  return false;
}

}  // namespace

std::string RefusalIn(const csnake_simulated& page, const std::string& root) {
  const int refusal = __atomic_load_n(&page.refusal, __ATOMIC_ACQUIRE);
  if (refusal == 0) return "";
  const std::string detail = TextIn(page.refusal_detail);
  return KeepsRealTime(TextIn(page.refuser_program), root,
                       ReasonFor(refusal, detail.empty() ? fmt::format("port {}", page.refused_port) : detail),
                       TextIn(page.refuser_part));
}

std::string RefusalOf(pid_t process, bool has_slot, const std::string& file, const std::string& root) {
  std::ifstream in(fmt::format("/proc/{}/maps", process));
  const std::string program = ProgramOf(process);
  // /proc hides a process that has changed its user, unless csnake is root.
  if (const std::string name = program.empty() && !has_slot ? NameOf(process) : ""; !in && !name.empty())
    return KeepsRealTime(name, root, "it runs as another user, and has not loaded " CSNAKE_SIMULATED_LIBRARY);
  std::ostringstream text;
  text << in.rdbuf();
  const std::string_view map = text.view();
  if (map.empty() || program.empty()) return "";
  std::string reason;
  if (!map.contains(CSNAKE_VDSO_LIBRARY) && IsWrittenInGo(program) &&
      (map.contains(file) || !WhatItsFileForbids(program).empty()))
    reason = "CSnake could not replace the clock of this Go program; start it from a shell, and allow ptrace";
  if (const std::string own = NamespaceOf(std::to_string(process)); !own.empty() && own != NamespaceOf("self"))
    reason = "it has a process namespace of its own";
  if (map.contains("[io_uring]")) reason = kUsesRing;
  if (reason.empty() && !map.contains(file))
    reason = map.contains(CSNAKE_SIMULATED_LIBRARY)
                 ? "it cannot open " + file + ", or " CSNAKE_ENV_SIMULATED " was taken out of its environment"
                 : WhyNotLoaded(process, program, CSNAKE_SIMULATED_LIBRARY, CSNAKE_ENV_SIMULATED);
  if (reason.empty() && HasRealTimer(process)) reason = "it sets a timer by a system call of its own";
  return reason.empty() ? "" : KeepsRealTime(program, root, reason, PartOf(process));
}

// A process that runs may still be loading its libraries, so only its file speaks against it.
std::string RefusalAmong(SystemThreads& threads, const std::string& file, const std::string& root) {
  threads.Discover();
  for (auto& [id, thread] : threads.all()) {
    if (id != thread.process) continue;
    const std::string program = ProgramOf(id);
    const bool sleeps = SystemThreads::Ask(thread) == Doing::kSleeps;
    if (thread.IsSupervisor()) continue;
    if (!sleeps && (WhatItsFileForbids(program).empty() || IsWrittenInGo(program))) continue;
    if (std::string refusal = RefusalOf(id, true, file, root); !refusal.empty()) return refusal;
  }
  return "";
}

std::string PartOf(pid_t process) {
  constexpr std::string_view kPart = CSNAKE_ENV_PART "=";
  for (const std::string& entry : EnvironmentOf(process))
    if (entry.starts_with(kPart)) return entry.substr(kPart.size());
  return "";
}

}  // namespace csnake::runner

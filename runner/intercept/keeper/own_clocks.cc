#include "runner/intercept/keeper/own_clocks.h"

#include <elf.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <mutex>
#include <set>

#include "store/programs/elf_file.h"

namespace csnake::runner {
namespace {

// The two bytes of rdtsc are also parts of other instructions. A real one is soon followed by `shl $32` of a register,
// which joins the halves of its result.
bool ReadsCycleCounter(std::string_view code) {
  constexpr size_t kSoonBytes = 20;
  for (const std::string_view read : {"\x0f\x31", "\x0f\x01\xf9"}) {
    for (size_t at = code.find(read); at != std::string_view::npos; at = code.find(read, at + 1)) {
      const std::string_view next = code.substr(at, kSoonBytes);
      for (size_t i = 0; i + 3 < next.size(); ++i)
        if ((next[i] & 0xfe) == 0x48 && next[i + 1] == '\xc1' && (next[i + 2] & 0xf8) == 0xe0 && next[i + 3] == 32)
          return true;
    }
  }
  return false;
}

// `mrs` of CNTVCT_EL0 into any register.
bool ReadsArmCounter(std::string_view code) {
  constexpr std::string_view kRest = "\xe0\x3b\xd5";
  for (size_t at = code.find(kRest); at != std::string_view::npos; at = code.find(kRest, at + 1))
    if (at % 4 == 1 && (code[at - 1] & 0xe0) == 0x40) return true;
  return false;
}

// `syscall`, soon after a `mov` into eax of the number of clock_gettime, gettimeofday, time, alarm, setitimer or
// timer_settime. Unlike a wait, such a call is over before anybody could see it.
bool AsksKernelForTime(std::string_view code) {
  constexpr size_t kSoonBytes = 40;
  for (size_t at = code.find("\x0f\x05"); at != std::string_view::npos; at = code.find("\x0f\x05", at + 1)) {
    const std::string_view before = code.substr(at - std::min(at, kSoonBytes), std::min(at, kSoonBytes));
    const size_t move = before.rfind('\xb8');
    if (move != std::string_view::npos && move + 5 <= before.size() &&
        std::string_view("\xe4\x60\xc9\x25\x26\xdf").contains(before[move + 1]) &&
        before.substr(move + 2, 3) == std::string_view("\0\0\0", 3))
      return true;
  }
  return false;
}

// These use their clocks for random numbers, statistics or spinning, or are what the library replaces. Nearly every
// server has one of them.
bool IsKnownToTimeNothing(const std::string& path) {
  constexpr std::array kNames = {"ld-",
                                 "libc.so",
                                 "libc-2.",
                                 "libjvm.so",
                                 "libcrypto.so",
                                 "libcrypto-",
                                 "libgcrypt.so",
                                 "librhash.so",
                                 "libomp.so",
                                 "libprotobuf.so",
                                 "librocksdb.so",
                                 "libabsl_base.so",
                                 "libabsl_synchronization.so"};
  const std::string name = std::filesystem::path(path).filename();
  return std::ranges::any_of(kNames, [&](const char* known) { return name.starts_with(known); });
}

bool NamesVdsoClock(std::string_view data) {
  return data.contains("__vdso_clock_gettime") || data.contains("__vdso_gettimeofday") ||
         data.contains("__kernel_clock_gettime");
}

// Only what is loaded is read: the debugging information may be ten times as large.
std::set<std::string_view> ClocksIn(const std::string& path) {
  std::set<std::string_view> clocks;
  const auto file = store::ReadElf(path);
  // Go's runtime takes its timeouts from the vDSO that it is given, and uses the cycle counter only for profiles.
  if (!file || file->HasSection(".go.buildinfo")) return clocks;
  bool asks_kernel = false, has_sanitizer = false;  // The runtime of a sanitizer asks the kernel for everything.
  for (const auto& [type, is_code, bytes] : file->segments) {
    if (type != PT_LOAD) continue;
    if (NamesVdsoClock(bytes)) clocks.insert("the clock of the vDSO");
    has_sanitizer = has_sanitizer || (!is_code && bytes.contains("__sanitizer_"));
    if (!is_code) continue;
    if (file->machine == EM_X86_64 && ReadsCycleCounter(bytes)) clocks.insert("the cycle counter (rdtsc)");
    if (file->machine == EM_AARCH64 && ReadsArmCounter(bytes)) clocks.insert("the cycle counter (cntvct_el0)");
    asks_kernel = asks_kernel || (file->machine == EM_X86_64 && AsksKernelForTime(bytes));
  }
  if (asks_kernel && !has_sanitizer) clocks.insert("the time by a system call of its own");
  return clocks;
}

}  // namespace

std::string OwnClockOf(const std::string& path, const std::string& name) {
  if (IsKnownToTimeNothing(path)) return "";
  static std::mutex mutex;
  static std::map<std::string, std::set<std::string_view>> known;
  const std::scoped_lock lock(mutex);
  const auto [clocks, is_new] = known.try_emplace(path);
  if (is_new) clocks->second = ClocksIn(path);
  if (clocks->second.empty()) return "";
  return fmt::format("{} may read {}", name, fmt::join(clocks->second, " or "));
}

}  // namespace csnake::runner

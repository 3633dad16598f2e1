#include "runner/clock/own_clocks.h"

#include <elf.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <mutex>
#include <set>

namespace csnake::runner {
namespace {

constexpr size_t kBlockBytes = 1 << 20;
constexpr size_t kOverlapBytes = 64;  // No sign is longer.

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

bool NamesVdsoClock(std::string_view data) {
  return data.contains("__vdso_clock_gettime") || data.contains("__vdso_gettimeofday") ||
         data.contains("__kernel_clock_gettime");
}

// Only what is loaded is read: the debugging information may be ten times as large.
std::set<std::string_view> ClocksIn(const std::string& path) {
  std::set<std::string_view> clocks;
  std::ifstream in(path, std::ios::binary);
  const auto read = [&](uint64_t at, void* to, size_t bytes) {
    return in.seekg(static_cast<std::streamoff>(at))
        .read(static_cast<char*>(to), static_cast<std::streamsize>(bytes))
        .good();
  };
  Elf64_Ehdr header{};
  if (!read(0, &header, sizeof header) || header.e_ident[EI_CLASS] != ELFCLASS64) return clocks;
  Elf64_Phdr segment{};
  std::string block;
  for (size_t i = 0; i < header.e_phnum && read(header.e_phoff + i * sizeof segment, &segment, sizeof segment); ++i) {
    for (uint64_t at = 0; segment.p_type == PT_LOAD && at < segment.p_filesz; at += kBlockBytes) {
      block.resize(std::min(kBlockBytes + kOverlapBytes, segment.p_filesz - at));
      if (!read(segment.p_offset + at, block.data(), block.size())) break;
      if (NamesVdsoClock(block)) clocks.insert("the clock of the vDSO");
      if (header.e_machine == EM_X86_64 && (segment.p_flags & PF_X) != 0 && ReadsCycleCounter(block))
        clocks.insert("the cycle counter (rdtsc)");
    }
  }
  return clocks;
}

}  // namespace

std::string RemarkOnOwnClock(const std::string& path, const std::string& name) {
  static std::mutex mutex;
  static std::map<std::string, std::set<std::string_view>> known;
  const std::scoped_lock lock(mutex);
  const auto [clocks, is_new] = known.try_emplace(path);
  if (is_new) clocks->second = ClocksIn(path);
  if (clocks->second.empty()) return "";
  return fmt::format("{} may read {}{}", name, fmt::join(clocks->second, " or "), kOwnClockAdvice);
}

}  // namespace csnake::runner

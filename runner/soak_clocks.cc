#include "runner/soak_clocks.h"

#include <elf.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include <algorithm>
#include <bit>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string_view>
#include <system_error>
#include <vector>

#include "runtime/clocks/clocks.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;

constexpr std::string_view kPreload = "LD_PRELOAD=";
constexpr int64_t kMapsEveryNs = 500'000'000;
constexpr unsigned kOldProcessEvery = 16;  // Looks. A large server has thousands of mappings.

// The dynamic loader splits LD_PRELOAD at blanks and colons, and expands names after a dollar sign.
bool CanPreload(const std::string& path) { return path.find_first_of(" :$") == std::string::npos; }

Result<std::string> FindLibrary(const std::string& directory) {
  std::error_code error;
  const fs::path lib = fs::path(SupervisorPath()).parent_path().parent_path() / "lib";
  const fs::path library = (fs::is_directory(lib / "csnake", error) ? lib / "csnake" : lib) / CSNAKE_CLOCKS_LIBRARY;
  if (!fs::exists(library, error))
    return Fail(Code::kUnavailable,
                "faster clocks need " + library.string() + ", which is missing: build or install CSnake again");
  if (CanPreload(library)) return library.string();
  const fs::path link = fs::path(directory) / CSNAKE_CLOCKS_LIBRARY;
  fs::create_symlink(library, link, error);
  if (!error && CanPreload(link)) return link.string();
  return Fail(Code::kUnavailable, "faster clocks need " + library.string() +
                                      ", but LD_PRELOAD cannot hold a path with a blank, a colon or a dollar sign; "
                                      "set TMPDIR to a folder without them");
}

// Empty for a program that can load the library, and for a file that cannot be read.
std::string WhatItsFileForbids(const std::string& program) {
  std::ifstream in(program, std::ios::binary);
  Elf64_Ehdr header{};
  if (!in.read(reinterpret_cast<char*>(&header), sizeof header)) return "";
  if (header.e_ident[EI_CLASS] != ELFCLASS64) return "it is no 64-bit program";
  in.seekg(static_cast<std::streamoff>(header.e_phoff));
  for (int i = 0; i < header.e_phnum; ++i) {
    Elf64_Phdr segment{};
    if (!in.read(reinterpret_cast<char*>(&segment), sizeof segment) || segment.p_type == PT_INTERP) return "";
  }
  return "it is linked statically";
}

bool GainsPrivileges(const std::string& program) {
  struct stat file{};
  return (stat(program.c_str(), &file) == 0 && (file.st_mode & (S_ISUID | S_ISGID)) != 0) ||
         getxattr(program.c_str(), "security.capability", nullptr, 0) > 0;
}

std::string WhyNotLoaded(pid_t pid, const std::string& program) {
  if (std::string reason = WhatItsFileForbids(program); !reason.empty()) return reason;
  if (GainsPrivileges(program)) return "it is set-uid, set-gid or has capabilities, and so ignores LD_PRELOAD";
  const std::vector<std::string> environment = EnvironmentOf(pid);
  const bool preloads = std::ranges::any_of(environment, [](const std::string& entry) {
    return entry.starts_with(kPreload) && entry.contains(CSNAKE_CLOCKS_LIBRARY);
  });
  const bool has_factor = std::ranges::any_of(
      environment, [](const std::string& entry) { return entry.starts_with(CSNAKE_ENV_CLOCKS "="); });
  return preloads && has_factor ? "it could not load " CSNAKE_CLOCKS_LIBRARY
                                : "LD_PRELOAD or " CSNAKE_ENV_CLOCKS " was taken out of its environment";
}

}  // namespace

Result<FastClocks> FastClocks::Make(int factor, const std::string& directory) {
  if (factor < 1 || factor > CSNAKE_CLOCK_FACTOR_MAX)
    return Fail(Code::kInvalidArgument,
                fmt::format("clocks can run 1 to {} times faster, not {} times", CSNAKE_CLOCK_FACTOR_MAX, factor));
  FastClocks clocks;
  if (factor == 1) return clocks;
  auto library = FindLibrary(directory);
  if (!library) return std::unexpected(library.error());
  clocks.factor_ = factor;
  clocks.epoch_ns_ = std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count();
  clocks.library_ = *std::move(library);
  return clocks;
}

void FastClocks::GiveTo(Command& command) const {
  if (factor_ == 1) return;
  const auto own =
      std::ranges::find_if(command.environment, [](const std::string& entry) { return entry.starts_with(kPreload); });
  SetVariable(command.environment, (own == command.environment.end() ? std::string(kPreload) : *own + ":") + library_);
  SetVariable(command.environment, fmt::format(CSNAKE_ENV_CLOCKS "={}:{}", factor_, epoch_ns_));
  // A shared runtime of AddressSanitizer, as GCC links it, refuses to start behind a preloaded library. Of two values
  // the later counts, so the user's own options stay in force.
  constexpr std::string_view kAsan = "ASAN_OPTIONS=";
  const auto options =
      std::ranges::find_if(command.environment, [&](const std::string& entry) { return entry.starts_with(kAsan); });
  SetVariable(command.environment,
              fmt::format("{}verify_asan_link_order=0{}", kAsan,
                          options == command.environment.end() ? "" : ":" + options->substr(kAsan.size())));
}

void ClockWatch::Look(SoakState& state, bool may_be_paused) {
  if (factor_ == 1) return;
  if (found_.empty()) LookAtSpools(state);
  if (found_.empty() && !may_be_paused && state.at_ns - maps_ns_ >= kMapsEveryNs) {
    maps_ns_ = state.at_ns;
    LookAtMaps();
  }
  state.keeps_real_time = found_;
}

void ClockWatch::LookAtSpools(const SoakState& state) {
  std::set<uint32_t> orders;
  for (const store::LiveProcess& process : state.processes) {
    orders.insert(process.order);
    if (process.clock_factor == factor_ || checked_.contains(process.order)) continue;
    // The parent tells to whom a process belonged that has ended already.
    const pid_t known = system_.Hold(process.pid) ? process.pid : process.parent;
    if (is_of_load_(known) || !system_.Hold(known)) continue;
    Report(process.program,
           process.clock_factor == 0
               ? "it was built by an older csnake-cc, whose faults would follow the faster clocks; rebuild it"
               : WhyNotLoaded(process.pid, process.program));
  }
  checked_ = std::move(orders);
}

void ClockWatch::LookAtMaps() {
  std::map<pid_t, Seen> living;
  for (const pid_t pid : system_.FindRecent()) {
    const std::string program = ProgramOf(pid);
    if (program.empty() || is_of_load_(pid)) continue;
    const auto before = seen_.find(pid);
    Seen& seen = living[pid] =
        before != seen_.end() && before->second.program == program ? before->second : Seen{program};
    ++seen.looks;
    if (seen.lacked_library || std::has_single_bit(seen.looks) || seen.looks % kOldProcessEvery == 0)
      LookAtMap(pid, seen);
  }
  seen_ = std::move(living);
}

// It takes two looks to miss the library: a process needs a moment from its start until it has loaded it.
void ClockWatch::LookAtMap(pid_t pid, Seen& seen) {
  std::ostringstream text;
  text << std::ifstream(fmt::format("/proc/{}/maps", pid)).rdbuf();
  const std::string_view map = text.view();
  if (map.contains("[io_uring]")) Report(seen.program, "it uses io_uring, whose time-outs cannot be shortened");
  const bool lacks = !map.empty() && !map.contains(CSNAKE_CLOCKS_LIBRARY);
  if (std::exchange(seen.lacked_library, lacks) && lacks) Report(seen.program, WhyNotLoaded(pid, seen.program));
}

void ClockWatch::Report(const std::string& program, const std::string& reason) {
  if (!found_.empty()) return;
  const std::string within = fs::path(program).lexically_proximate(root_);
  found_ = (within.starts_with("..") ? program : within) + " keeps real time, because " + reason;
}

}  // namespace csnake::runner

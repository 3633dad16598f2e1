#include "runner/intercept/keeper/preload.h"

#include <elf.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <vector>

#include "runner/intercept/activity/page.h"
#include "runner/intercept/go/image.h"
#include "runner/intercept/skew/page.h"
#include "runner/intercept/trace/page.h"
#include "runner/process/process_tree.h"
#include "store/programs/elf_file.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;

constexpr std::string_view kPreload = "LD_PRELOAD=";

// The dynamic loader splits LD_PRELOAD at blanks and colons, and expands names after a dollar sign.
bool CanPreload(const std::string& path) { return path.find_first_of(" :$") == std::string::npos; }

bool IsOpenToAll(fs::path path) {
  std::error_code error;
  for (fs::perms needed = fs::perms::others_read; path.has_relative_path(); needed = fs::perms::others_exec) {
    if ((fs::status(path, error).permissions() & needed) == fs::perms::none) return false;
    path = path.parent_path();
  }
  return true;
}

bool IsNoExec(const fs::path& path) {
  struct statvfs space{};
  return statvfs(path.c_str(), &space) == 0 && (space.f_flag & ST_NOEXEC) != 0;
}

bool GainsPrivileges(const std::string& program) {
  struct stat file{};
  return (stat(program.c_str(), &file) == 0 && (file.st_mode & (S_ISUID | S_ISGID)) != 0) ||
         getxattr(program.c_str(), "security.capability", nullptr, 0) > 0;
}

}  // namespace

Result<std::string> FindLibrary(std::string_view name, std::string_view needs, const std::string& directory) {
  std::error_code error;
  const fs::path lib = fs::path(SupervisorPath()).parent_path().parent_path() / "lib";
  const fs::path library = (fs::is_directory(lib / "csnake", error) ? lib / "csnake" : lib) / name;
  if (!fs::exists(library, error))
    return Fail(Code::kUnavailable,
                fmt::format("{} {}, which is missing: build or install CSnake again", needs, library.string()));
  const bool is_hidden = geteuid() == 0 && !IsOpenToAll(library);  // A process of root may become another user.
  if (CanPreload(library) && !is_hidden) return library.string();
  const fs::path link = fs::weakly_canonical(directory, error) / name;
  if (CanPreload(link) && !IsNoExec(link) && fs::exists(link, error)) return link.string();
  if (!is_hidden)
    fs::create_symlink(library, link, error);
  else if (fs::copy_file(library, link, error))
    fs::permissions(link, fs::perms::others_read, fs::perm_options::add, error);
  if (is_hidden && CanPreload(library) && (error || !CanPreload(link) || IsNoExec(link))) return library.string();
  if (!error && CanPreload(link)) return link.string();
  return Fail(Code::kUnavailable, fmt::format("{} {}, but LD_PRELOAD cannot hold a path with a blank, a colon or a "
                                              "dollar sign; set TMPDIR to a folder without them",
                                              needs, library.string()));
}

void Preload(const std::string& library, Command& command) {
  const auto own =
      std::ranges::find_if(command.environment, [](const std::string& entry) { return entry.starts_with(kPreload); });
  std::string all = own == command.environment.end() ? std::string(kPreload) : *own;
  // The libraries of the clocks call their own functions directly, so nothing behind them would see those calls.
  const size_t clocks = all.find("libcsnake_");
  const size_t before = clocks == std::string::npos ? clocks : all.find_last_of("=: ", clocks);
  if (before != std::string::npos &&
      (library.ends_with(CSNAKE_ACTIVITY_LIBRARY) || library.ends_with(CSNAKE_TRACE_LIBRARY) ||
       library.ends_with(CSNAKE_SKEW_LIBRARY)))
    all.insert(before + 1, library + ":");
  else
    all += (all == kPreload ? "" : ":") + library;
  SetVariable(command.environment, all);
  // A shared runtime of AddressSanitizer, as GCC links it, refuses to start behind a preloaded library. Of two values
  // the later counts, so the user's own options stay in force.
  constexpr std::string_view kAsan = "ASAN_OPTIONS=";
  const auto options =
      std::ranges::find_if(command.environment, [&](const std::string& entry) { return entry.starts_with(kAsan); });
  SetVariable(command.environment,
              fmt::format("{}verify_asan_link_order=0{}", kAsan,
                          options == command.environment.end() ? "" : ":" + options->substr(kAsan.size())));
}

Result<ClockLibrary> ClockLibrary::Find(std::string_view name, std::string_view needs, const std::string& directory) {
  ClockLibrary library;
  auto path = FindLibrary(name, needs, directory);
  if (!path) return std::unexpected(path.error());
  library.path_ = *std::move(path);
#ifdef __x86_64__
  auto vdso = FindLibrary(CSNAKE_VDSO_LIBRARY, needs, directory);
  if (!vdso) return std::unexpected(vdso.error());
  library.vdso_ = *std::move(vdso);
#endif
  return library;
}

void ClockLibrary::GiveTo(Command& command) const {
  Preload(path_, command);
  if (!vdso_.empty()) SetVariable(command.environment, CSNAKE_ENV_VDSO "=" + vdso_);
}

// Empty for a program that can load the library, and for a file that cannot be read.
std::string WhatItsFileForbids(const std::string& program) {
  const auto file = store::ReadElf(program);
  if (!file) return file.error().code == Code::kNothingToTest ? "it is no 64-bit program" : "";
  return file->HasSegment(PT_INTERP) ? "" : "it is linked statically";
}

std::string WhyNotLoaded(pid_t pid, const std::string& program, std::string_view library, std::string_view variable) {
  if (std::string reason = WhatItsFileForbids(program); !reason.empty()) return reason;
  if (GainsPrivileges(program)) return "it is set-uid, set-gid or has capabilities, and so ignores LD_PRELOAD";
  const std::vector<std::string> environment = EnvironmentOf(pid);
  const bool preloads = std::ranges::any_of(
      environment, [&](const std::string& entry) { return entry.starts_with(kPreload) && entry.contains(library); });
  const bool has_variable = std::ranges::any_of(
      environment, [&](const std::string& entry) { return entry.starts_with(fmt::format("{}=", variable)); });
  return preloads && has_variable ? fmt::format("it could not load {}", library)
                                  : fmt::format("LD_PRELOAD or {} was taken out of its environment", variable);
}

bool IsWrittenInGo(const std::string& program) {
  const auto file = store::ReadElf(program);
  return file && file->HasSection(".go.buildinfo");
}

std::string KeepsRealTime(const std::string& program, const std::string& root, const std::string& reason,
                          const std::string& part) {
  const std::string within = fs::path(program).lexically_proximate(root);
  return (within.starts_with("..") ? program : within) + (part.empty() ? "" : " in " + part) +
         " keeps real time, because " + reason;
}

std::string WhyNoActivity(pid_t pid) {
  const std::string program = ProgramOf(pid);
  if (IsWrittenInGo(program)) return "it is written in Go, which does not call the C library";
  std::string map;
  std::getline(std::ifstream(fmt::format("/proc/{}/maps", pid)), map, '\0');
  if (map.empty() || map.contains(CSNAKE_ACTIVITY_LIBRARY)) return "";
  return WhyNotLoaded(pid, program, CSNAKE_ACTIVITY_LIBRARY, CSNAKE_ENV_ACTIVITY);
}

}  // namespace csnake::runner

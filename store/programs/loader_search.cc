#include "store/programs/loader_search.h"

#include <dlfcn.h>
#include <elf.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <spawn.h>
#include <sys/auxv.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <filesystem>

#include "model/records.h"
#include "store/programs/elf_file.h"
#include "store/replace_file.h"

namespace csnake::store {
namespace {

// The loader of this process. The one that a program names could be any code of the user's.
std::string SystemLoader() {
  Dl_info loader{};
  return dladdr(reinterpret_cast<void*>(getauxval(AT_BASE)), &loader) != 0 ? loader.dli_fname : "";
}

// The variable lets the loader go on past a library that it does not find, where `ld.so --list` would give up.
model::Result<std::string> AskLoader(std::string program, const std::vector<std::string>& folders) {
  const auto refused = [&](const std::string& why) {
    return model::Fail(model::Code::kUnavailable, "cannot list the libraries of " + program + ": " + why);
  };
  std::string loader = SystemLoader(), trace = "LD_TRACE_LOADED_OBJECTS=1";
  std::string search = fmt::format("LD_LIBRARY_PATH={}", fmt::join(folders, ":"));
  const std::array<char*, 3> arguments = {loader.data(), program.data(), nullptr};
  const std::array<char*, 3> environment = {trace.data(), search.data(), nullptr};
  std::array<int, 2> ends = {};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return refused(LastError().message());
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) posix_spawn_file_actions_adddup2(&actions, ends[1], stream);
  pid_t child = 0;
  const int error = posix_spawn(&child, loader.c_str(), &actions, nullptr, arguments.data(), environment.data());
  posix_spawn_file_actions_destroy(&actions);
  close(ends[1]);
  std::string said;
  std::array<char, 4096> block{};
  for (ssize_t size = 0; (size = TEMP_FAILURE_RETRY(read(ends[0], block.data(), block.size()))) > 0;)
    said.append(block.data(), static_cast<size_t>(size));
  close(ends[0]);
  if (error != 0) return refused("the loader " + loader + " does not start: " + std::generic_category().message(error));
  int status = 0;
  TEMP_FAILURE_RETRY(waitpid(child, &status, 0));
  if (status != 0) return refused(said.empty() ? "the loader crashed on it" : said.substr(0, said.find('\n')));
  return said;
}

}  // namespace

model::Result<std::vector<std::string>> LoadedLibraries(const std::string& path, std::vector<std::string> first) {
  std::vector<std::string> libraries;
  if (const auto file = ReadElf(path); !file || !file->HasSegment(PT_DYNAMIC)) return libraries;
  if (const char* const more = std::getenv("LD_LIBRARY_PATH"); more != nullptr && *more != '\0')
    first.emplace_back(more);
  std::error_code ignored;
  // $ORIGIN is the folder of the program itself, and not that of a link to it.
  const auto said = AskLoader(std::filesystem::canonical(path, ignored), first);
  if (!said) return std::unexpected(said.error());
  // A library is listed as "\tNAME => PATH (0xADDRESS)" or "\tPATH (0xADDRESS)". The kernel's vDSO has no file.
  for (std::string_view line : model::Split(*said, '\n')) {
    const size_t address = line.rfind(" (0x");
    if (!line.starts_with('\t') || address == std::string_view::npos) continue;
    line = line.substr(1, address - 1);
    if (const size_t arrow = line.find(" => "); arrow != std::string_view::npos) line.remove_prefix(arrow + 4);
    if (std::filesystem::exists(line, ignored)) libraries.emplace_back(line);
  }
  return libraries;
}

}  // namespace csnake::store

#include "campaign/setup/build/bazel_build.h"

#include <fmt/format.h>

#include <array>
#include <cstdlib>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "campaign/impact/named_inputs.h"
#include "campaign/setup/build/foreground.h"
#include "config/hook_digest.h"
#include "model/code/build_journal.h"
#include "model/ids.h"
#include "runner/programs.h"
#include "runner/shell.h"
#include "store/programs/binary_catalogue.h"
#include "store/replace_file.h"

namespace csnake::setup {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;
using Words = std::vector<std::string>;

// Those of the user's environment that the wrappers and the compiler need in the sandbox.
constexpr std::array kPassedOn = {"PATH",        "LD_LIBRARY_PATH", "CSNAKE_CC",    "CSNAKE_CLANG",
                                  "CSNAKE_DROP", "CSNAKE_STRICT",   "CSNAKE_DEBUG", "CSNAKE_ONE_PARSE"};

std::string Variable(const char* name) {
  const char* const value = std::getenv(name);
  return value != nullptr ? value : "";
}

bool IsVerb(const std::string& word) {
  return word == "build" || word == "test" || word == "run" || word == "coverage" || word == "cquery" ||
         word == "aquery";
}

// Bazel's command stands behind its startup options, whose values may be words of their own.
Words::const_iterator FindVerb(const Words& command) {
  for (auto word = command.begin() + 1; word != command.end(); ++word) {
    if (IsVerb(*word)) return word;
    const bool is_value = word[-1].starts_with("--") && !word[-1].contains('=');
    if (!word->starts_with('-') && !is_value) break;
  }
  return command.end();
}

Result<fs::path> MakeRepository(const config::Config& config) {
  const std::string named = Variable("XDG_CACHE_HOME"), home = Variable("HOME");
  if (!named.starts_with('/') && home.empty())
    return Fail(Code::kUnavailable, "there is no folder for Bazel's toolchain: set HOME or XDG_CACHE_HOME");
  const fs::path cache = named.starts_with('/') ? fs::path(named) : fs::absolute(home) / ".cache";
  fs::path folder = cache / "csnake/bazel" / model::ToHex(model::Hash(config.file));
  std::error_code error;
  fs::create_directories(folder / "journal", error);
  if (error)
    return Fail(Code::kUnavailable, "cannot make " + folder.string() + " for Bazel's toolchain: " + error.message() +
                                        "; XDG_CACHE_HOME names another place");
  return folder;
}

// An equal file keeps its time, so that Bazel has nothing to look at.
Result<void> Update(const fs::path& file, const std::string& text) {
  if (impact::TextOf(file) == text) return {};
  if (const std::error_code error = store::ReplaceFile(file, text))
    return Fail(Code::kUnavailable, "cannot write " + file.string() + ": " + error.message());
  return {};
}

std::string Script(const config::Config& config, const fs::path& bin, const fs::path& journal) {
  std::string text =
      "#!/bin/sh\n# Bazel compiles again when this line changes: " + model::ToHex(config::HookDigest(config));
  for (const char* part : {"csnake-cc", "../lib/libcsnake_rt.so", "../lib/csnake/libcsnake_rt.so"})
    if (const auto id = store::BuildId(bin / part)) text += " " + *id;
  text += "\n";
  std::map<std::string, std::string> variables = {{"CSNAKE_CONFIG", config.file}, {model::kJournalVariable, journal}};
  for (const char* name : kPassedOn)
    if (!Variable(name).empty()) variables[name] = Variable(name);
  // Bazel calls one program for both languages. By itself it would take CC, or else gcc.
  if (!variables.contains("CSNAKE_CLANG") && !Variable("CC").empty())
    variables.try_emplace("CSNAKE_CC", Variable("CC"));
  if (!variables.contains("CSNAKE_CLANG") && runner::FindProgram("gcc", ".")) variables.try_emplace("CSNAKE_CC", "gcc");
  for (const auto& [name, value] : variables) text += "export " + name + "=" + runner::ShellWord(value) + "\n";
  return text + "exec " + runner::ShellWord(bin / "csnake-cc") + " \"$@\"\n";
}

// Bazel refuses a header that is neither declared nor in one of the compiler's own folders.
Result<std::set<std::string>> SystemFolders(const fs::path& script) {
  const fs::path said = script.parent_path() / "journal/search";
  const auto end = RunInForeground(
      {"/bin/sh", "-c", R"(export LC_ALL=C; for x in c c++; do "$0" -E -v -x $x /dev/null || exit; done 2>"$1" >&2)",
       script, said});
  if (!end) return std::unexpected(end.error());
  const std::string text = impact::TextOf(said);
  if (end->code != 0)
    return Fail(Code::kUnavailable, "the compiler does not run: " + text.substr(0, text.find_last_not_of('\n') + 1));
  std::set<std::string> folders;
  std::istringstream lines(text);
  std::error_code ignored;
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(" /") || !fs::is_directory(line.substr(1), ignored)) continue;
    const fs::path folder = line.substr(1);
    // Beside Clang's own headers lie the lists that its sanitizers read.
    for (const fs::path& one : {folder, folder / "../share"})
      if (one == folder || fs::exists(one / "asan_ignorelist.txt", ignored))
        folders.insert({one.lexically_normal().string(), fs::weakly_canonical(one, ignored).string()});
  }
  return folders;
}

// JSON's lists and texts are Starlark's, too.
std::string BuildFile(const std::set<std::string>& folders) {
  nlohmann::json tools = nlohmann::json::object();
  for (const std::string name :
       {"ar", "cpp", "dwp", "gcov", "ld", "llvm-cov", "llvm-profdata", "nm", "objcopy", "objdump", "strip"})
    tools[name] = runner::FindProgram(name, ".").value_or("/usr/bin/" + name);
  const auto text = [](const nlohmann::json& value) {
    return value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  };
  return fmt::format(
      "load(\":toolchain.bzl\", \"csnake_toolchain\")\n\n"
      "csnake_toolchain(\n    compiler = \"compiler\",\n    system_folders = {},\n    tools = {},\n)\n",
      text(folders), text(tools));
}

Result<void> FillRepository(const fs::path& folder, const std::string& toolchain, const std::string& script) {
  const std::map<std::string, std::string> files = {
      {"WORKSPACE", "workspace(name = \"csnake\")\n"}, {"toolchain.bzl", toolchain}, {"compiler", script}};
  for (const auto& [name, text] : files)
    if (auto good = Update(folder / name, text); !good) return good;
  std::error_code ignored;  // Then it does not run, which the next step tells.
  fs::permissions(folder / "compiler", fs::perms::owner_exec, fs::perm_options::add, ignored);
  const auto system = SystemFolders(folder / "compiler");
  if (!system) return std::unexpected(system.error());
  return Update(folder / "BUILD", BuildFile(*system));
}

}  // namespace

bool IsBazelBuild(const Words& command) {
  return fs::path(command.front()).filename().string().starts_with("bazel") && FindVerb(command) != command.end();
}

Result<BazelBuild> PrepareBazel(Words command, const config::Config& config, const fs::path& bin) {
  const fs::path shipped = bin.parent_path() / "share/csnake/bazel/toolchain.bzl";
  const std::string toolchain = impact::TextOf(shipped);
  if (toolchain.empty()) return Fail(Code::kUnavailable, shipped.string() + " is missing: install CSnake again");
  const auto folder = MakeRepository(config);
  if (!folder) return std::unexpected(folder.error());
  const fs::path journal = *folder / "journal/steps";
  if (auto good = FillRepository(*folder, toolchain, Script(config, bin, journal)); !good)
    return std::unexpected(good.error());
  // The user's own options follow, and win.
  command.insert(FindVerb(command) + 1,
                 {"--override_repository=csnake=" + folder->string(), "--crosstool_top=@csnake//:suite",
                  "--extra_toolchains=@csnake//:toolchain", "--host_crosstool_top=@bazel_tools//tools/cpp:toolchain",
                  "--platform_suffix=csnake", "--symlink_prefix=bazel-csnake-",
                  "--sandbox_writable_path=" + journal.parent_path().string()});
  return BazelBuild{.command = std::move(command), .journal = journal};
}

}  // namespace csnake::setup

#include "campaign/setup/build/own_compilers.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <tuple>

#include "model/records.h"
#include "runner/shell.h"
#include "store/campaign/folder.h"
#include "store/programs/binary_catalogue.h"

namespace csnake::setup {
namespace {

namespace fs = std::filesystem;

std::string Variable(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

// Such as cc, g++-12 or x86_64-linux-gnu-gcc.
bool IsCompilerName(std::string_view name) {
  static constexpr auto kNames = std::to_array<std::string_view>({"cc", "c++", "gcc", "g++", "clang", "clang++"});
  const size_t dash = name.rfind('-');
  if (dash != std::string_view::npos && name.find_first_not_of("0123456789.", dash + 1) == std::string_view::npos)
    name = name.substr(0, dash);
  if (name.contains("-linux-")) name.remove_prefix(name.rfind('-') + 1);
  return std::ranges::find(kNames, name) != kNames.end();
}

// Only those that exist get a link: a configure step must find the compilers that it would find without CSnake.
std::set<std::string> CompilersOnPath(const fs::path& links) {
  std::set<std::string> names;
  const std::string path = Variable("PATH");
  for (const std::string_view folder : model::Split(path, ':')) {
    std::error_code error;
    if (fs::equivalent(folder, links, error)) continue;
    for (fs::directory_iterator entry(folder, error); !error && entry != fs::directory_iterator();
         entry.increment(error)) {
      const std::string name = entry->path().filename();
      if (IsCompilerName(name) && access(entry->path().c_str(), X_OK) == 0) names.insert(name);
    }
  }
  return names;
}

// Links that are right stay untouched, since another build may be using them.
std::error_code MakeLinks(const fs::path& links, const fs::path& wrapper) {
  std::error_code error;
  std::error_code ignored;
  fs::create_directories(links, error);
  std::set<std::string> missing = CompilersOnPath(links);
  for (const fs::directory_entry& entry : fs::directory_iterator(links, ignored))
    if (fs::read_symlink(entry, ignored) != wrapper || missing.erase(entry.path().filename()) == 0)
      fs::remove(entry, ignored);
  for (const std::string& name : missing) {
    if (!error) fs::create_symlink(wrapper, links / name, error);
    if (error == std::errc::file_exists) error.clear();
  }
  return error;
}

// The wrapper's own variable goes before the build's. A link is better than "csnake-cc gcc" where a shell can take its
// path: CMake finds the archiver for link-time optimisation by the compiler's name.
void Wrap(const char* variable, const std::string& wrapper, const std::string& named_to_wrapper,
          const fs::path& links) {
  const std::string own = named_to_wrapper.empty() ? Variable(variable) : "";
  if (own.contains(fs::path(wrapper).filename().string())) return;
  const std::string program = own.substr(0, own.find(' ')), link = links / program;
  std::error_code ignored;
  const bool linked =
      !program.contains('/') && runner::ShellWord(link) == link && fs::equivalent(link, wrapper, ignored);
  const std::string wrapped = own.empty() ? wrapper : linked ? link + own.substr(program.size()) : wrapper + " " + own;
  setenv(variable, wrapped.c_str(), 1);
}

// A wrapper answers --version as its compiler does, and ccache may be set to tell compilers apart by just that.
void KeepApartInCache(const std::string& wrapper) {
  const std::string own = "csnake-" + store::BuildId(wrapper).value_or(""), outer = Variable("CCACHE_NAMESPACE");
  if (!outer.ends_with(own)) setenv("CCACHE_NAMESPACE", (outer + own).c_str(), 1);
}

}  // namespace

model::Result<void> PutWrappersInFront(const config::Config& config, const std::string& cc, const std::string& cxx) {
  const fs::path links = fs::absolute(config.root) / ".csnake" / "compilers";
  std::error_code error = std::make_error_code(std::errc::invalid_argument);  // No PATH can hold a colon.
  if (!links.string().contains(':')) {
    std::ignore = store::MakeFolder(config.root);  // Without it there are no links either, which is told below.
    error = MakeLinks(links, cc);
  }
  KeepApartInCache(cc);
  Wrap("CC", cc, Variable("CSNAKE_CC") + Variable("CSNAKE_CLANG"), links);
  Wrap("CXX", cxx, Variable("CSNAKE_CXX") + Variable("CSNAKE_CLANGXX"), links);
  if (error)
    return model::Fail(model::Code::kUnavailable, "only CC and CXX lead to the wrappers, because " + links.string() +
                                                      " cannot take links for the PATH: " + error.message());
  setenv("PATH", (links.string() + ":" + Variable("PATH")).c_str(), 1);
  return {};
}

}  // namespace csnake::setup

#include "campaign/setup/init/recipes.h"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "campaign/impact/named_inputs.h"
#include "runner/programs.h"

namespace csnake::setup {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;

constexpr std::string_view kConda = "conda-forge::";

std::string InstallsFor(const fs::path& needs) {
  std::ifstream lines(needs);
  std::string debian, conda;
  std::error_code ignored;
  for (std::string package, sign; lines >> package >> sign;) {
    if (fs::exists(fs::path("/usr/sbin") / sign, ignored) || runner::FindProgram(sign, "/")) continue;
    if (package.starts_with(kConda))
      conda += " " + package.substr(kConda.size());
    else
      debian += " " + package;
  }
  return (debian.empty() ? "" : "  apt-get install" + debian + "\n") +
         (conda.empty() ? "" : "  micromamba install -c conda-forge" + conda + "\n");
}

}  // namespace

model::Result<Recipe> ReadRecipe(const std::string& name) {
  std::error_code error;
  const fs::path all = fs::read_symlink("/proc/self/exe", error).parent_path().parent_path() / "share/csnake/recipes";
  std::set<std::string> names;
  for (const fs::directory_entry& entry : fs::directory_iterator(all, error))
    if (fs::exists(entry.path() / "needs", error)) names.insert(entry.path().filename());
  if (names.empty()) return Fail(Code::kUnavailable, all.string() + " has no recipes: install CSnake again");
  if (!names.contains(name))
    return Fail(Code::kInvalidArgument,
                fmt::format("there is no recipe `{}`; there are: {}", name, fmt::join(names, ", ")));
  Recipe recipe{.files = {}, .installs = InstallsFor(all / name / "needs")};
  for (const fs::directory_entry& entry : fs::directory_iterator(all / name, error)) {
    const std::string file = entry.path().filename();
    if (entry.is_directory(error) || file == "needs" || file == "README.md") continue;
    recipe.files[file] = impact::TextOf(entry.path());
    if (recipe.files[file].empty())
      return Fail(Code::kUnavailable, "cannot read " + entry.path().string() + ": install CSnake again");
  }
  return recipe;
}

}  // namespace csnake::setup

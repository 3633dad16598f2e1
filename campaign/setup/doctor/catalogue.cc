#include "campaign/setup/doctor/catalogue.h"

#include <algorithm>
#include <utility>

#include "runner/tests/project.h"
#include "store/programs/binary_catalogue.h"

namespace csnake::doctor {
namespace {

using model::Code;
using model::Fail;
using model::Result;

// Only CTest knows what its entries run.
Result<std::vector<runner::NamedProgram>> ProgramsOf(const config::Config& config) {
  if (std::ranges::find(config.tests, "ctest", &config::Test::adapter) == config.tests.end())
    return runner::ProgramsOf(config);
  const auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  const auto targets = runner::ListTargets(config, **directories);
  if (!targets) return std::unexpected(targets.error());
  return runner::ProgramsOf(config, *targets);
}

}  // namespace

Result<HookedCode> ReadHookedCode(const config::Config& config, const std::vector<std::string>& binaries) {
  std::vector<runner::NamedProgram> programs;
  programs.reserve(binaries.size());
  for (const std::string& binary : binaries) programs.push_back({binary, binary});
  if (binaries.empty()) {
    auto named = ProgramsOf(config);
    if (!named) return std::unexpected(named.error());
    programs = *std::move(named);
  }
  model::Catalogue all;
  model::Across across;
  across.clocks.insert(config.clocks.begin(), config.clocks.end());
  bool any = false;
  for (const runner::NamedProgram& program : programs) {
    auto modules = store::ReadModules(program.path);
    if (!modules && !program.hooked && modules.error().code != Code::kCorrupt) continue;
    if (!modules) return std::unexpected(modules.error());
    any = true;
    for (store::Module& module : *modules) {
      all.Merge(std::move(module.catalogue));
      across.Merge(std::move(module.across));
    }
  }
  model::Decide(across, all);
  if (any) return HookedCode{std::move(all), std::move(across)};
  return Fail(Code::kNothingToTest,
              "csnake.yml names no program with hooks: list them under `programs`, or as `binary` of a test");
}

}  // namespace csnake::doctor

#include "runner/tests/project.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <regex>
#include <set>
#include <utility>

#include "config/paths.h"
#include "model/runs/activity.h"
#include "model/trials/equal_nodes.h"
#include "runner/programs.h"
#include "runner/system/soak_signals.h"
#include "store/programs/binary_catalogue.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;

// Compilers are given paths relative to a build directory that nobody recorded: the file that exists below the root
// after leading "../" are gone is the one meant.
class PathMapper {
 public:
  explicit PathMapper(const std::string& root) : root_(root) {}

  const std::string& Relative(const std::string& file) {
    const auto [place, inserted] = known_.try_emplace(file);
    if (inserted) place->second = Map(fs::path(file).lexically_normal());
    return place->second;
  }

 private:
  std::string Map(const fs::path& file) const {
    if (file.is_absolute()) return config::PathBelow(root_.string(), file.string()).value_or(file.string());
    fs::path stripped;
    for (const fs::path& part : file)
      if (part != "..") stripped /= part;
    std::error_code ignored;
    return fs::exists(root_ / stripped, ignored) ? stripped.string() : file.string();
  }

  fs::path root_;
  std::map<std::string, std::string> known_;
};

void MakeRelative(model::Catalogue& catalogue, const std::string& root) {
  PathMapper mapper(root);
  for (auto& [id, site] : catalogue.sites) site.file = mapper.Relative(site.file);
  for (auto& [id, function] : catalogue.functions) function.file = mapper.Relative(function.file);
  std::map<std::string, std::string> units;
  for (auto& [file, reason] : catalogue.units) units[mapper.Relative(file)] = std::move(reason);
  catalogue.units = std::move(units);
}

// Returns whether that tells something new.
Result<bool> Add(store::Module module, const std::string& root, bool soaks_only, Project& project) {
  const std::string name = config::PathBelow(root, module.path).value_or(module.path);
  const auto known = std::ranges::find(project.binaries, name, &store::Binary::path);
  if (known != project.binaries.end()) {
    const bool before = std::exchange(known->soaks_only, known->soaks_only && soaks_only);
    return before != known->soaks_only;
  }
  const auto build_id = store::BuildId(module.path);
  if (!build_id) return std::unexpected(build_id.error());
  project.binaries.push_back({name, *build_id, module.catalogue.Fingerprint(), soaks_only});
  std::ranges::sort(project.binaries, {}, &store::Binary::path);
  MakeRelative(module.catalogue, root);
  project.catalogue.Merge(std::move(module.catalogue));
  project.across.Merge(std::move(module.across));
  model::Decide(project.across, project.catalogue);
  return true;
}

// Adds one program with its libraries. A command needs no hooks itself: what it starts may have them.
Result<void> AddProgram(const config::Config& config, const NamedProgram& program, Project& project,
                        ProgressSink& sink) {
  auto modules = store::ReadModules(program.path);
  if (!modules) {
    const Code code = modules.error().code;
    if (!program.hooked && code != Code::kCorrupt) return {};
    if (code != Code::kNothingToTest) return std::unexpected(modules.error());
    sink.OnMessage(Severity::kWarning, modules.error().message);
    return {};
  }
  for (store::Module& module : *modules)
    if (auto good = Add(std::move(module), config.root, program.soaks_only, project); !good)
      return std::unexpected(good.error());
  return {};
}

// The catalogue has each name once, so it holds only what all soaks say of a server.
bool AllAgree(const config::Config& config, const config::Server& server, const auto& part_of) {
  return std::ranges::all_of(config.soaks, [&](const config::Soak& soak) {
    const auto same = std::ranges::find(soak.servers, server.name, &config::Server::name);
    return same == soak.servers.end() || std::invoke(part_of, *same) == std::invoke(part_of, server);
  });
}

// Empty for a shell, which only starts the program that a finding would ask to rebuild.
std::string ProgramOf(const config::Server& server) {
  const std::string name = fs::path(server.run.front()).filename();
  return name == "sh" || name == "bash" ? "" : name;
}

void AddServer(const config::Config& config, const config::Server& server, model::Catalogue& catalogue) {
  model::AddServer(server.name, AllAgree(config, server, ProgramOf) ? ProgramOf(server) : "", catalogue);
  if (!server.group.empty() && AllAgree(config, server, &config::Server::group))
    model::AddEqualNode(server.name, server.group + "1", catalogue);
}

void AddActivities(const config::Config& config, model::Catalogue& catalogue) {
  for (const config::Soak& soak : config.soaks) {
    for (const config::Server& server : soak.servers) AddServer(config, server, catalogue);
    if (soak.servers.size() > 1) model::AddServer(model::kAllServers, "", catalogue);
    for (const config::Signal& signal : soak.signals) model::AddSignal(signal.name, OutOfBoundsText(signal), catalogue);
  }
}

}  // namespace

std::vector<NamedProgram> ProgramsOf(const config::Config& config, std::span<const Target> targets) {
  std::vector<NamedProgram> programs = ProgramsOf(config);
  std::set<std::string> seen;
  for (const NamedProgram& program : programs) seen.insert(program.path);
  for (const Target& target : targets)
    if (std::string path = AbsolutePath(config, target.workload.binary); seen.insert(path).second)
      programs.push_back({target.workload.binary, std::move(path), !RunsAnyProgram(target.workload.adapter)});
  return programs;
}

Result<Project> Discover(const config::Config& config, RunDirectories& directories, ProgressSink& sink,
                         const ListingLimits& limits) {
  auto targets = ListTargets(config, directories, limits);
  if (!targets) return std::unexpected(targets.error());
  Project project;
  project.targets = *std::move(targets);
  project.across.clocks.insert(config.clocks.begin(), config.clocks.end());
  AddActivities(config, project.catalogue);
  for (const NamedProgram& program : ProgramsOf(config, project.targets))
    if (auto good = AddProgram(config, program, project, sink); !good) return std::unexpected(good.error());
  // What a command starts or loads is known when it has run.
  const bool commands = std::ranges::any_of(
      project.targets, [](const Target& target) { return RunsAnyProgram(target.workload.adapter); });
  if (auto good = CheckInstrumented(project); !good && !commands) return std::unexpected(good.error());
  return project;
}

Result<void> AddPrograms(const config::Config& config, Project& project, ProgressSink& sink) {
  project.across.clocks.insert(config.clocks.begin(), config.clocks.end());
  AddActivities(config, project.catalogue);
  for (const NamedProgram& program : ProgramsOf(config))
    if (auto good = AddProgram(config, program, project, sink); !good) return good;
  return {};
}

Result<void> CheckInstrumented(const Project& project) {
  if (std::ranges::any_of(project.catalogue.sites, [](const auto& site) { return !model::ActivityOf(site.first); }))
    return {};
  return Fail(Code::kNothingToTest,
              "no configured test program has an instrumented site; build them with csnake-c++: csnake build -- CMD");
}

Result<void> CheckSoakable(const config::Config& config, const Project& project) {
  if (std::ranges::any_of(config.soaks, [](const config::Soak& soak) { return !soak.servers.empty(); })) return {};
  auto hooked = CheckInstrumented(project);
  if (!hooked && !config.soaks.empty()) hooked.error().message += ". A soak that names its `servers` needs no hooks";
  return hooked;
}

Result<bool> AddModule(const std::string& path, const std::string& root, bool soaks_only, Project& project) {
  const std::string absolute = (fs::path(root) / path).string();
  auto module = store::ReadModule(absolute);
  if (!module && (module.error().code == Code::kNotFound || module.error().code == Code::kNothingToTest)) return false;
  if (!module) return std::unexpected(module.error());
  return Add(*std::move(module), root, soaks_only, project);
}

Result<void> Select(std::vector<Target>& targets, const std::string& expression) {
  if (expression.empty()) return {};
  try {
    const std::regex pattern(expression);
    std::erase_if(targets, [&](const Target& target) { return !std::regex_search(target.workload.name, pattern); });
  } catch (const std::regex_error& error) {
    return Fail(Code::kInvalidArgument, "--tests: \"" + expression + "\" is not a regular expression: " + error.what());
  }
  if (targets.empty())
    return Fail(Code::kNothingToTest, "no test matches \"" + expression + "\"; `csnake runs` has their names");
  return {};
}

Result<void> CheckBelongs(const store::Meta& meta, const std::string& root) {
  for (const store::Binary& old : meta.binaries) {
    if (old.soaks_only) continue;
    const std::string path = (fs::path(root) / old.path).string();
    const auto build_id = store::BuildId(path);
    if (!build_id && build_id.error().code == Code::kNotFound) continue;  // Whoever needs it will say so.
    if (!build_id) return std::unexpected(build_id.error());
    if (*build_id == old.build_id) continue;
    const auto catalogue = store::ReadBinaryCatalogue(path);
    const bool sites = !catalogue || catalogue->Fingerprint() != old.catalogue_fingerprint;
    return Fail(Code::kMismatch, old.path + (sites ? " has other sites than" : " was built anew since") +
                                     " the stored campaign, whose runs may not describe it; start anew with "
                                     "`csnake run --fresh`, or restore the binary with build id " +
                                     old.build_id);
  }
  return {};
}

}  // namespace csnake::runner

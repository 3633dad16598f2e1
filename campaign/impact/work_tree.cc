#include "campaign/impact/work_tree.h"

#include <fmt/format.h>

#include <filesystem>
#include <map>
#include <set>

#include "campaign/impact/named_inputs.h"
#include "campaign/impact/snapshot.h"
#include "campaign/impact/stale.h"
#include "runner/programs.h"
#include "runner/tests/revision.h"
#include "store/programs/elf_file.h"

namespace csnake::impact {
namespace {

namespace fs = std::filesystem;

// Of a link its target. 0: the file is gone.
uint64_t ContentOf(const std::string& path) {
  std::error_code error;
  if (fs::is_symlink(path, error)) return store::ContentHash(fs::read_symlink(path, error).string());
  if (!fs::is_regular_file(path, error)) return 0;
  const auto file = store::MappedFile::Map(path);
  return store::ContentHash(file ? file->bytes() : "");
}

std::set<std::string> OwnFiles(const config::Config& config) {
  std::set<std::string> names;
  for (const std::string& path :
       {config.file, config.gate.baseline, config.gate.triage, config::Gate().baseline, config::Gate().triage})
    names.insert(NameOf(config, runner::AbsolutePath(config, path)));
  return names;
}

bool WasInGit(const config::Config& config, const std::string& name) {
  const auto changes = runner::ChangesOf(config.root, name, 1);
  return changes && !changes->empty();
}

}  // namespace

std::optional<store::WorkTree> ReadWorkTree(const config::Config& config) {
  const auto tracked = runner::TrackedFiles(config.root);
  if (!tracked) return std::nullopt;
  const std::set<std::string> own = OwnFiles(config);
  store::WorkTree tree;
  for (const std::string& name : *tracked)
    if (!own.contains(name) && !name.starts_with("csnake-guards/") && !name.starts_with(".csnake/"))
      if (const uint64_t content = ContentOf(config.root + "/" + name); content != 0) tree[name] = content;
  return tree;
}

std::string Difference(const store::WorkTree& before, const store::WorkTree& now) {
  for (const auto& [name, content] : now)
    if (const auto old = before.find(name); old == before.end() || old->second != content)
      return name + (old == before.end() ? " is new" : " changed");
  for (const auto& [name, content] : before)
    if (!now.contains(name)) return name + " is gone";
  return "";
}

std::string DifferenceFrom(const store::WorkTree& before, const config::Config& config) {
  store::WorkTree now = ReadWorkTree(config).value_or(store::WorkTree());
  for (const auto& [name, old] : before)
    if (!now.contains(name))
      if (const uint64_t content = ContentOf(config.root + "/" + name); content != 0) now[name] = content;
  return Difference(before, now);
}

model::Result<void> CheckBuilt(const config::Config& config, const store::Campaign& campaign) {
  auto inputs = StoredInputs(campaign);
  if (!inputs) return std::unexpected(inputs.error());
  inputs->files.merge(NamedInputs(config).files);
  const bool has_git = runner::FindRevision(config.root, "HEAD").has_value();
  std::map<std::string, std::optional<uint64_t>> on_disk;  // Programs share most sources. Absent: it says nothing.
  for (const auto& [program, input] : inputs->files)
    for (const auto& [name, file] : RecordOf(config, program).value_or(model::BuildRecord()).files) {
      if (name.starts_with('/')) continue;
      const auto [now, is_new] = on_disk.try_emplace(name);
      if (std::error_code error; is_new && fs::exists(config.root + "/" + name, error))
        now->second = store::ContentHash(TextOf(config.root + "/" + name));
      else if (is_new && has_git && WasInGit(config, name))
        now->second = ~file.content;
      if (now->second.value_or(file.content) != file.content)
        return model::Fail(
            model::Code::kUnavailable,
            fmt::format(
                "{} was edited after the build, so {} is not of this work tree; build it again, from scratch if the "
                "build misses that file, or delete it if nothing uses it any more",
                name, program));
    }
  return {};
}

}  // namespace csnake::impact

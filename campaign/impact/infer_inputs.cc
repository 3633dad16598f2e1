#include "campaign/impact/infer_inputs.h"

#include <array>
#include <filesystem>

#include "campaign/impact/named_inputs.h"
#include "runner/programs.h"
#include "runner/tests/revision.h"

namespace csnake::impact {
namespace {

using Names = std::set<std::string>;

// As in store::Meta::soaks.
uint64_t CommandHashOf(const config::Soak& soak) {
  uint64_t hash = model::Hash(soak.dir);
  for (const std::string& word : soak.run) hash = model::Hash(word, hash);
  for (const auto& [name, value] : soak.env) hash = model::Hash(value, model::Hash(name, hash));
  return hash;
}

Names AsSet(const model::Result<std::vector<std::string>>& names) {
  return names ? Names(names->begin(), names->end()) : Names();
}

// An untracked file that is no program may be the output of a run.
void AddNamed(const config::Config& config, const auto& entry, const store::Input& users, const Names& tracked,
              store::Inputs& inputs) {
  const std::string folder = runner::AbsolutePath(config, entry.dir);
  Names open, seen;
  for (const std::string& word : WordsOf(entry)) open.merge(FilesNamedIn(word, std::array{folder}));
  while (!open.empty()) {
    const std::string path = *open.begin();
    open.erase(path);
    const bool known = tracked.contains(NameOf(config, path));
    if (!seen.insert(path).second || !(known || runner::FindProgram(path, folder))) continue;
    AddInput(config, path, users, inputs);
    if (known)
      open.merge(FilesNamedIn(ScriptOf(path), std::array{folder, std::filesystem::path(path).parent_path().string()}));
  }
}

}  // namespace

void InferInputs(const config::Config& config, const store::Meta& meta, store::Inputs& inputs) {
  const Names tracked = AsSet(runner::TrackedFiles(config.root));
  for (const config::Test& test : config.tests) AddNamed(config, test, {.tests = true}, tracked, inputs);
  for (const config::Soak& soak : config.soaks) {
    AddNamed(config, soak, {.soaks = true}, tracked, inputs);
    const auto command = meta.soaks.find(soak.name);
    if (command != meta.soaks.end() && command->second != CommandHashOf(soak))
      inputs.soaks[soak.name] = command->second;
  }
  if (meta.revision.empty()) return;
  for (const std::string& name : AsSet(runner::ChangedSince(config.root, meta.revision)))
    if (inputs.files.contains(name)) inputs.files[name].digest = "of commit " + meta.revision;
}

}  // namespace csnake::impact

#include "campaign/impact/snapshot.h"

#include <map>
#include <utility>

#include "campaign/impact/named_inputs.h"
#include "campaign/impact/stale.h"
#include "runner/programs.h"

namespace csnake::impact {
namespace {

using model::Result;

// Content => name, of the files below project.root.
std::map<uint64_t, std::string> OwnFiles(const store::Builds& builds) {
  std::map<uint64_t, std::string> files;
  for (const auto& [program, build] : builds)
    for (const auto& [name, file] : build.files)
      if (!name.starts_with('/')) files.emplace(file.content, name);
  return files;
}

std::optional<std::string> TextOnDisk(const std::string& path, uint64_t content) {
  std::string text = TextOf(path);
  return store::ContentHash(text) == content ? std::optional(std::move(text)) : std::nullopt;
}

}  // namespace

// A build without csnake.yml has absolute paths.
std::optional<model::BuildRecord> RecordOf(const config::Config& config, const std::string& program) {
  std::optional<model::BuildRecord> record = store::BuildRecordOf(runner::AbsolutePath(config, program));
  if (!record) return record;
  for (auto& [name, file] : std::exchange(record->files, {}))
    record->files[name.starts_with(config.root + "/") ? name.substr(config.root.size() + 1) : name] = file;
  return record;
}

Sources Snapshot::AsSources() const {
  model::BuildRecord all;
  for (const auto& [program, build] : builds) all.Merge({.files = build.files});
  Sources sources;
  for (const auto& [name, file] : all.files) {
    if (name.starts_with('/')) continue;
    sources.files.push_back(name);
    if (!file.product) sources.of_tests.insert(name);
  }
  sources.text_of = [files = std::move(all.files), read = text_of](const std::string& name) {
    const auto found = files.find(name);
    return found == files.end() ? std::nullopt : read(name, found->second.content);
  };
  return sources;
}

Result<Snapshot> StoredSnapshot(const store::Campaign& campaign) {
  auto builds = store::ReadBuilds(campaign);
  if (!builds) return std::unexpected(builds.error());
  return Snapshot{.builds = *std::move(builds), .text_of = [&campaign](const std::string&, uint64_t content) {
                    return store::ReadSource(campaign, content).value_or(std::nullopt);
                  }};
}

Result<Snapshot> CurrentSnapshot(const config::Config& config, const store::Campaign& campaign) {
  const auto inputs = StoredInputs(campaign);
  if (!inputs) return std::unexpected(inputs.error());
  Snapshot snapshot{.text_of = [root = config.root](const std::string& name, uint64_t content) {
    return TextOnDisk(root + "/" + name, content);
  }};
  for (const auto& [name, input] : inputs->files)
    if (auto record = RecordOf(config, name)) snapshot.builds[name] = *std::move(record);
  return snapshot;
}

Result<store::Builds> TakeSnapshot(const config::Config& config, store::Campaign& campaign) {
  const auto inputs = StoredInputs(campaign);
  if (!inputs) return std::unexpected(inputs.error());
  const auto before = store::ReadBuilds(campaign);
  if (!before) return before;
  store::Builds builds;
  for (const auto& [name, input] : inputs->files) {
    std::optional<model::BuildRecord> record = RecordOf(config, name);
    if (!record && !before->contains(name)) continue;
    const bool same = store::DigestOf(runner::AbsolutePath(config, name)) == input.digest;
    if (same && record)
      builds[name] = *std::move(record);
    else if (!same && before->contains(name))
      builds[name] = before->at(name);
  }
  if (builds == *before) return builds;
  const std::map<uint64_t, std::string> old_files = OwnFiles(*before), files = OwnFiles(builds);
  for (const auto& [content, name] : files)
    if (const auto text = old_files.contains(content) ? std::nullopt : TextOnDisk(config.root + "/" + name, content))
      if (auto good = store::WriteSource(content, text, campaign); !good) return std::unexpected(good.error());
  if (auto good = store::WriteBuilds(builds, campaign); !good) return std::unexpected(good.error());
  for (const auto& [content, name] : old_files)
    if (!files.contains(content))
      if (auto good = store::WriteSource(content, std::nullopt, campaign); !good) return std::unexpected(good.error());
  return builds;
}

Result<void> CopySnapshot(const store::Campaign& from, store::Campaign& to) {
  const auto builds = store::ReadBuilds(from);
  if (!builds) return std::unexpected(builds.error());
  for (const auto& [content, name] : OwnFiles(*builds)) {
    const auto text = store::ReadSource(from, content);
    if (!text) return std::unexpected(text.error());
    if (auto good = store::WriteSource(content, *text, to); !good) return good;
  }
  return store::WriteBuilds(*builds, to);
}

}  // namespace csnake::impact

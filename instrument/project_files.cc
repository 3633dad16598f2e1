#include "instrument/project_files.h"

#include <algorithm>
#include <filesystem>

#include "config/glob.h"
#include "config/paths.h"
#include "instrument/process.h"
#include "model/ids.h"

namespace csnake::instrument {

namespace fs = std::filesystem;

model::Result<ProjectFiles> ProjectFiles::Find(const std::string& source) {
  config::Sources sources;
  sources.file = Environment("CSNAKE_CONFIG");
  sources.directory = fs::current_path().string();
  if (sources.file.empty() && config::FindFile(sources.directory).empty() && !source.empty())
    sources.directory = fs::absolute(source).parent_path().string();
  auto config = config::Load(sources);
  if (!config) return std::unexpected(config.error());
  return ProjectFiles(*std::move(config));
}

std::optional<std::string> ProjectFiles::Relative(const std::string& file) const {
  if (file.empty() || file.starts_with('<')) return std::nullopt;
  if (config_.file.empty()) return fs::absolute(file).lexically_normal().string();
  const auto [known, fresh] = relative_.try_emplace(file);
  if (fresh) known->second = config::PathBelow(config_.root, file);
  return known->second;
}

uint64_t ProjectFiles::Digest() const {
  uint64_t hash = model::Hash(config_.sleep);
  const auto add = [&](const std::vector<std::string>& words) {
    for (const std::string& word : words) hash = model::Hash(word + '\0', hash);
    hash = model::HashMix(hash, words.size());
  };
  add(config_.include), add(config_.exclude), add(config_.error_types);
  for (const config::LibraryCall& call : config_.library) {
    add(call.calls), add(call.from), add(call.usual);
    add({call.returns, call.throws, call.error_code, call.status, call.error, call.fails_when, call.off});
  }
  return hash;
}

bool ProjectFiles::Named(const std::string& file) const {
  if (file.empty() || file.starts_with('<')) return false;
  const std::string path = fs::absolute(file).lexically_normal().string();
  return !config::Matches(config_.exclude, path) &&
         std::ranges::any_of(config_.include, [&](const std::string& pattern) {
           return pattern.starts_with('/') && config::MatchesGlob(pattern, path);
         });
}

bool ProjectFiles::Included(const std::string& file) const {
  const auto relative = Relative(file);
  if (!relative) return Named(file);
  return config::Matches(config_.include, *relative) && !config::Matches(config_.exclude, *relative);
}

bool ProjectFiles::ExcludesFunction(const std::string& name) const {
  return std::ranges::any_of(config_.exclude, [&](std::string_view pattern) {
    return pattern.ends_with("()") && config::MatchesGlob(pattern.substr(0, pattern.size() - 2), name);
  });
}

bool ProjectFiles::Excluded(const std::string& file) const {
  const auto relative = Relative(file);
  return relative && config::Matches(config_.exclude, *relative);
}

}  // namespace csnake::instrument

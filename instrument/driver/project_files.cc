#include "instrument/driver/project_files.h"

#include <algorithm>
#include <filesystem>

#include "config/glob.h"
#include "config/hook_digest.h"
#include "config/paths.h"
#include "instrument/driver/process.h"

namespace csnake::instrument {

namespace fs = std::filesystem;

namespace {

// Where the search for csnake.yml begins. A sandbox is a folder of links to the project's files: it has no csnake.yml,
// or a link to the real one.
std::string StartOfSearch(const std::string& source) {
  std::string start = fs::current_path().string();
  if (source.empty()) return start;
  if (config::FindFile(start).empty()) start = fs::absolute(source).parent_path().string();
  std::error_code error;
  const std::string real = fs::canonical(source, error).parent_path().string();
  if (error) return start;
  const std::string found = config::FindFile(start), above_real = config::FindFile(real);
  const bool linked =
      fs::is_symlink(found, error) && !fs::is_symlink(above_real, error) && fs::equivalent(found, above_real, error);
  return (found.empty() && !above_real.empty()) || linked ? real : start;
}

}  // namespace

model::Result<ProjectFiles> ProjectFiles::Find(const std::string& source) {
  config::Sources sources;
  sources.file = Environment("CSNAKE_CONFIG");
  sources.directory = sources.file.empty() ? StartOfSearch(source) : fs::current_path().string();
  auto config = config::Load(sources);
  if (!config) return std::unexpected(config.error());
  return ProjectFiles(*std::move(config));
}

std::optional<std::string> ProjectFiles::Relative(const std::string& file) const {
  if (file.empty() || file.starts_with('<')) return std::nullopt;
  if (config_.file.empty()) return fs::absolute(file).lexically_normal().string();
  const auto [known, fresh] = relative_.try_emplace(file);
  if (!fresh) return known->second;
  std::optional<std::string>& place = known->second;
  place = config::PathBelow(config_.root, file);
  std::error_code error;
  if (!fs::is_symlink(file, error)) return place;
  if (place && (config::Matches(config_.include, *place) || config::Matches(config_.exclude, *place))) return place;
  const fs::path real = fs::canonical(file, error);
  auto target = error ? std::nullopt : config::PathBelow(config_.root, real.string());
  if (target && (!place || config::Matches(config_.include, *target))) place = std::move(target);
  return place;
}

uint64_t ProjectFiles::Digest() const { return config::HookDigest(config_); }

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

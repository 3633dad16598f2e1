#include "store/campaign/internal/files.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "store/campaign/internal/database.h"

namespace csnake::store {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;

std::vector<std::string> Files::EndingIn(std::string_view ending) const {
  std::vector<std::string> names;
  for (const auto& [name, size] : sizes)
    if (name.ends_with(ending)) names.push_back(name);
  return names;
}

Result<Files> ListFiles(const std::string& path) {
  Files files;
  std::error_code error;
  for (fs::directory_iterator at(path, error), end; !error && at != end; at.increment(error)) {
    std::error_code gone;  // A writer may delete it.
    const uint64_t size = at->file_size(gone);
    files.sizes[at->path().filename()] = gone ? 0 : size;
  }
  if (error == std::errc::not_a_directory) return Damaged(path, "it is no folder");
  if (error && error != std::errc::no_such_file_or_directory) return ToError(error, path, "opening the campaign");
  return files;
}

bool HaveSameLayout(const Files& before, const Files& after) {
  return std::ranges::equal(before.sizes, after.sizes, [](const auto& one, const auto& other) {
    return one.first == other.first && (one.second == other.second || !one.first.starts_with("MANIFEST"));
  });
}

Result<void> MoveFolder(const std::string& from, const std::string& to) {
  std::error_code error;
  if (!fs::exists(fs::symlink_status(from, error))) return {};
  fs::remove_all(to, error);
  if (!error) fs::rename(from, to, error);
  if (error == std::errc::cross_device_link) {  // overlayfs does not rename a folder that came with the image.
    fs::copy(from, to, fs::copy_options::recursive, error);
    if (!error) fs::remove_all(from, error);
  }
  if (error) return Fail(Code::kUnavailable, "cannot move " + from + " to " + to + ": " + error.message());
  return {};
}

Result<void> DeleteFolder(const std::string& path) {
  const std::string doomed = path + ".deleted";
  std::error_code error;
  fs::remove_all(doomed, error);
  fs::rename(path, doomed, error);
  fs::remove_all(error ? path : doomed, error);
  if (error) return Fail(Code::kUnavailable, "cannot delete " + path + ": " + error.message());
  return {};
}

}  // namespace csnake::store

// store/campaign/internal/files.h — the files in the folder of a campaign. Private to store/.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "model/status.h"

namespace csnake::store {

struct Files {
  std::map<std::string, uint64_t> sizes;  // By name.

  // Sorted; RocksDB numbers its files in the order in which it makes them.
  std::vector<std::string> EndingIn(std::string_view ending) const;
};

// A folder that does not exist has no files. Errors: kCorrupt  `path` is no folder; kUnavailable.
model::Result<Files> ListFiles(const std::string& path);

// Whether both are the same set of tables and logs: a writer may have added to its log, and has done nothing else.
bool HaveSameLayout(const Files& before, const Files& after);

// Where Campaign::Keep() writes, for the campaign in the folder `path`.
inline std::filesystem::path KeptFolderOf(const std::string& path) {
  return std::filesystem::path(path).parent_path() / "kept";
}

// Moves the folder `from`, if it exists, to `to`, and deletes what was there. Errors: kUnavailable.
model::Result<void> MoveFolder(const std::string& from, const std::string& to);

// Renames first, so that neither a reader nor a kill meets half a campaign. Errors: kUnavailable.
model::Result<void> DeleteFolder(const std::string& path);

}  // namespace csnake::store

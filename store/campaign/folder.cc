#include "store/campaign/folder.h"

#include <array>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "store/campaign/campaign.h"
#include "store/campaign/internal/files.h"
#include "store/campaign/write_lock.h"
#include "store/replace_file.h"

namespace csnake::store {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;

const std::array kParts = {Part{"campaign", "runs and soak trials"},
                           Part{"campaign.damaged", "a campaign that the gate could not read and put aside"},
                           Part{"analysis", "what the runs say, kept to answer at once", true},
                           Part{"index", "the list of the runs, kept to open the campaign at once", true},
                           Part{"kept", "what each test's runs say, kept to read only new runs", true},
                           Part{"logs", "output of tests that failed without any fault", true}};

uint64_t SizeOf(const fs::path& path) {
  std::error_code ignored;
  if (!fs::is_directory(path, ignored)) return fs::file_size(path, ignored);
  uint64_t bytes = 0;
  for (fs::recursive_directory_iterator it(path, ignored), end; !ignored && it != end; it.increment(ignored)) {
    std::error_code gone;  // A writer may delete it.
    const uint64_t size = it->is_regular_file(gone) ? it->file_size(gone) : 0;
    if (!gone) bytes += size;
  }
  return bytes;
}

std::string LockOf(const std::string& project_root) { return Campaign::PathOf(project_root) + ".lock"; }

}  // namespace

model::Result<void> MakeFolder(const std::string& project_root) {
  const fs::path folder = fs::path(project_root) / ".csnake";
  std::error_code error;
  const bool fresh = fs::create_directories(folder, error);
  if (fresh) error = ReplaceFile(folder / ".gitignore", "*\n");
  if (std::error_code ignored; fresh && error) fs::remove(folder, ignored);  // So that the next call makes both.
  if (error)
    return Fail(Code::kUnavailable,
                "cannot make " + folder.string() + ": " + error.message() + "; check permissions and free space");
  return {};
}

std::vector<Part> PartsOf(const std::string& project_root) {
  std::vector<Part> parts;
  for (Part part : kParts) {
    const fs::path path = fs::path(project_root) / ".csnake" / part.name;
    std::error_code ignored;
    if (!fs::exists(path, ignored)) continue;
    part.bytes = SizeOf(path);
    parts.push_back(std::move(part));
  }
  return parts;
}

model::Result<void> Delete(const std::string& project_root, const std::vector<Part>& parts) {
  if (parts.empty()) return {};
  const auto lock = WriteLock::Take(LockOf(project_root));
  if (!lock) return std::unexpected(lock.error());
  for (const Part& part : parts)
    if (auto good = DeleteFolder(fs::path(project_root) / ".csnake" / part.name); !good) return good;
  return {};
}

std::string WriterOf(const std::string& project_root) {
  if (!WriteLock::IsHeld(LockOf(project_root))) return "";
  std::ifstream text(LockOf(project_root));
  return {std::istreambuf_iterator<char>(text), {}};
}

}  // namespace csnake::store

#include "runner/tests/private_tree.h"

#include <filesystem>
#include <set>

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;

// The copy keeps its time, or `make` would build again. A socket that an earlier run has left behind is no input.
void CopyPrivate(const fs::path& from, const fs::path& to) {
  if (fs::is_regular_file(from)) {
    fs::copy_file(from, to);
    fs::last_write_time(to, fs::last_write_time(from));
  } else if (fs::is_directory(from)) {
    fs::create_directory(to, from);
    for (const fs::directory_entry& entry : fs::directory_iterator(from))
      if (entry.is_symlink())
        fs::copy_symlink(entry, to / entry.path().filename());
      else
        CopyPrivate(entry, to / entry.path().filename());
  }
}

struct View {
  fs::path root, tree;
  std::set<fs::path> copies = {}, folders = {};  // Relative to both.

  void AddFolder(fs::path folder) {
    for (; !folder.empty(); folder = folder.parent_path()) folders.insert(folder);
  }

  void Make(const fs::path& folder) const {
    fs::create_directory(tree / folder);
    for (const fs::directory_entry& entry : fs::directory_iterator(root / folder)) {
      const fs::path path = folder / entry.path().filename();
      if (copies.contains(path))
        CopyPrivate(entry, tree / path);
      else if (folders.contains(path))
        Make(path);
      else
        fs::create_symlink(entry, tree / path);
    }
  }
};

std::string TreeIn(const std::string& directory) { return directory + "/tree"; }

}  // namespace

model::Result<void> UsePrivateTree(const std::string& root, std::span<const std::string> paths,
                                   const std::string& directory, Command& command) try {
  if (paths.empty()) return {};
  const fs::path own = fs::path(command.directory).lexically_normal().lexically_relative(root);
  if (own.empty() || *own.begin() == "..")
    return model::Fail(model::Code::kInvalidArgument,
                       "tests: `private` needs a `dir` within project.root, unlike " + command.directory);
  View view{root, TreeIn(directory), {paths.begin(), paths.end()}};
  view.AddFolder(own);  // Through a link the test would be back in the project.
  for (const fs::path& path : view.copies) view.AddFolder(path.parent_path());
  view.Make("");
  command.directory = view.tree / own;
  return {};
} catch (const fs::filesystem_error& error) {
  return model::Fail(model::Code::kUnavailable, "cannot give a test its private copy of " + error.path1().string() +
                                                    ": " + error.code().message());
}

std::string OutsidePrivateTree(const std::string& path, const std::string& root, const std::string& directory) {
  const std::string tree = TreeIn(directory);
  return path.starts_with(tree + "/") ? root + path.substr(tree.size()) : path;
}

}  // namespace csnake::runner

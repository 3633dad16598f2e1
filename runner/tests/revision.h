// runner/tests/revision.h — what git knows about the project's code. The program `git` is asked; without it, or outside of a
// repository, nothing is known, which is no error until somebody needs it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/status.h"

namespace csnake::runner {

// The commit that the code below `root` is; empty when that is not known, or when tracked files differ from it.
std::string CleanRevision(const std::string& root);

// The commit that `wanted` means; for "auto" the one where the work began: the merge base with the branch that the
// CI service names as the target of the pull request, with the default branch of `origin`, or with main or master.
// Errors: kNotFound  git knows no such commit; a shallow clone has only the newest
// ones. Or it reads no repository here.
model::Result<std::string> FindRevision(const std::string& root, const std::string& wanted);

// Files that git knows below `root`, relative to it. Errors: kNotFound  `root` is in no repository.
model::Result<std::vector<std::string>> TrackedFiles(const std::string& root);
// The same of those that git neither tracks nor ignores.
model::Result<std::vector<std::string>> UntrackedFiles(const std::string& root);

// Whether the commit `older` is `newer` or lies in its history. False, too, when git does not know one of them.
bool IsAncestor(const std::string& root, const std::string& older, const std::string& newer);

// Tracked files and submodules below `root` that differ from `revision`, relative to `root` and never quoted.
// Errors: kNotFound  as FindRevision().
model::Result<std::vector<std::string>> ChangedSince(const std::string& root, const std::string& revision);

// The bytes of `file`, relative to `root`, in a commit. Errors: kNotFound  it is not there.
model::Result<std::string> TextAt(const std::string& root, const std::string& revision, const std::string& file);

// What a commit made of a file: its whole text before and after. Empty: it was not there.
struct FileChange {
  std::string commit = {};
  std::string author = {};
  int64_t at_s = 0;  // Unix time.
  std::string before = {};
  std::string after = {};
};

// The latest commits that changed `file`, relative to `root`; newest first, at most `most`. Merges that
// only join changes are left out.
// Errors: kNotFound  git knows nothing of `root`.
model::Result<std::vector<FileChange>> ChangesOf(const std::string& root, const std::string& file, int most);

}  // namespace csnake::runner

#include "campaign/impact/revision_changes.h"

#include <algorithm>

#include "campaign/impact/line_diff.h"
#include "runner/tests/revision.h"

namespace csnake::impact {
namespace {

// Git is started once for each file.
constexpr size_t kFilesMax = 500;

bool IsInert(const std::string& file, const config::Config& config) {
  return file.ends_with(".md") || file.ends_with(".rst") || file == config.gate.baseline || file == config.gate.triage;
}

}  // namespace

Changes ChangesSince(const std::string& commit, const config::Config& config, const Build& now, bool others_matter) {
  const auto files = runner::ChangedSince(config.root, commit);
  if (!files) return {.everything = files.error().message};
  const Sources sources = now.snapshot.AsSources();
  ChangedLines lines;
  for (const std::string& file : *files) {
    if (!std::ranges::binary_search(sources.files, file)) {
      if (!others_matter || IsInert(file, config)) continue;
      return {.everything = file + " changed, which is no source of the programs and may concern anything"};
    }
    if (lines.size() == kFilesMax) return {.everything = "the change is too large to follow"};
    const std::optional<std::string> text = sources.text_of(file);
    if (!text) return {.everything = file + " was edited after the build"};
    LineDiff diff = CompareCode(runner::TextAt(config.root, commit, file).value_or(""), *text);
    lines[file].merge(diff.added);
    lines[file].merge(diff.gaps);
  }
  return ChangesIn(lines, now.catalogue, sources);
}

}  // namespace csnake::impact

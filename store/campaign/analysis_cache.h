// store/campaign/analysis_cache.h — the last analysis of a campaign, so that the next command need not repeat it.
//
//   cli/ => WriteAnalysis() => <project>/.csnake/analysis => ReadAnalysis() => cli/
//
// A cache: nothing is lost with it. What is missing, damaged or made under another key is absent, not an error.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/findings/cycle.h"

namespace csnake::store {

struct StoredAnalysis {
  model::Findings findings;
  uint64_t tests = 0;  // Statistical tests made.
  uint64_t experiments = 0;
  uint64_t runs = 0;
  std::set<std::string> unstable_terms;  // Stable by declaration, but with two values within one run.

  bool operator==(const StoredAnalysis&) const = default;
};

// `key` says of what: runs and options. Only the program that wrote it reads it. Indices into edges and cycles are checked.
std::optional<StoredAnalysis> ReadAnalysis(const std::string& project_root, const std::string& key);

// Whether the file is there and does not match its checksum.
bool IsAnalysisDamaged(const std::string& project_root);

// Replaces what is there at once, or leaves it when that cannot be done (no permission, full disk).
void WriteAnalysis(const std::string& project_root, const std::string& key, const StoredAnalysis& analysis);

}  // namespace csnake::store

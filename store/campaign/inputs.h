// store/campaign/inputs.h — what the stored runs and trials of a campaign were made with.
//
//   campaign/impact/ => WriteInputs(), WriteSource() => records of the campaign => campaign/impact/: do they count for this build?
//
// With the texts of the sources in the store, two builds can be compared without the commit of the first.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "model/code/build_record.h"
#include "model/ids.h"
#include "model/status.h"
#include "store/campaign/campaign.h"

namespace csnake::store {

// A program, library, script or other file that runs or trials used.
struct Input {
  std::string digest = {};  // DigestOf() it.
  bool tests = false;       // Tests used it.
  bool soaks = false;       // Soaks used it.

  bool operator==(const Input&) const = default;
};

struct Inputs {
  std::map<std::string, Input> files = {};  // Relative to project.root where they lie below it.
  // Hashes of settings.
  uint64_t tests = 0;                          // The entries of `tests`; 0 until the tests are listed.
  uint64_t faults = 0;                         // Which faults are injected, and how strongly.
  uint64_t time_limits = 0;                    // run.timeout
  std::map<std::string, uint64_t> soaks = {};  // By name; `vary` is left out, as each value has trials of its own.
  // Faults that a change concerns and that the budget has left untried so far.
  std::set<model::SiteId> owed_sites = {};
  bool owed_rest = false;  // A change concerned whole tests, and so more than these faults.

  bool operator==(const Inputs&) const = default;
};

// Absent in a campaign that has not begun, or that lacks this record. Errors: kCorrupt.
model::Result<std::optional<Inputs>> ReadInputs(const Campaign& campaign);
model::Result<void> WriteInputs(const Inputs& inputs, Campaign& campaign);

// The ContentHash() of each file that git tracked when the stored trials were made.
using WorkTree = std::map<std::string, uint64_t>;
// Absent: git knew nothing of the project, or the campaign lacks this record. Errors: kCorrupt.
model::Result<std::optional<WorkTree>> ReadWorkTree(const Campaign& campaign);
model::Result<void> WriteWorkTree(const std::optional<WorkTree>& tree, Campaign& campaign);

// The hash of each answer that the soaks' scripts got (campaign/impact/lookups.h). It is empty for trials without this record.
using Lookups = std::map<std::string, uint64_t>;
model::Result<Lookups> ReadLookups(const Campaign& campaign);
model::Result<void> WriteLookups(const Lookups& lookups, Campaign& campaign);

// The hash of CTest's definitions by build folder, as of the last runs of tests. It is empty without this record.
model::Result<Lookups> ReadTestDefinitions(const Campaign& campaign);
model::Result<void> WriteTestDefinitions(const Lookups& definitions, Campaign& campaign);

// Of the programs and libraries with a record, by path.
using Builds = std::map<std::string, model::BuildRecord>;
model::Result<Builds> ReadBuilds(const Campaign& campaign);
model::Result<void> WriteBuilds(const Builds& builds, Campaign& campaign);

// The text of a source by its ContentHash(); absent when it is not stored. Writing nullopt deletes it.
model::Result<std::optional<std::string>> ReadSource(const Campaign& campaign, uint64_t content);
model::Result<void> WriteSource(uint64_t content, const std::optional<std::string>& text, Campaign& campaign);

// As in model::BuildRecord::File.
uint64_t ContentHash(std::string_view bytes);

// Of a program or library its build id, of another file the hash of its bytes, of a folder that of the names in it.
// Absent when it is not there or cannot be read.
std::optional<std::string> DigestOf(const std::string& path);
// Absent when the file has none.
std::optional<model::BuildRecord> BuildRecordOf(const std::string& path);

}  // namespace csnake::store

// campaign/impact/snapshot.h — the sources of a build, kept in the campaign or read from the checkout.
//
//   build records of the programs + the files on disk => TakeSnapshot() => store => StoredSnapshot()
//                                                     => CurrentSnapshot()        both => build_difference.h
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "campaign/impact/users.h"
#include "config/config.h"
#include "store/campaign/inputs.h"

namespace csnake::impact {

struct Snapshot {
  store::Builds builds = {};
  // The text that the compiler read; absent when it is not to be had.
  std::function<std::optional<std::string>(const std::string& name, uint64_t content)> text_of = {};

  // All files of the project that the builds read.
  Sources AsSources() const;
};

// Of a program as it is on disk; absent when it has none.
std::optional<model::BuildRecord> RecordOf(const config::Config& config, const std::string& program);

// `campaign` must outlive the result. Errors: those of the store.
model::Result<Snapshot> StoredSnapshot(const store::Campaign& campaign);
// Of the programs of the campaign and of `inputs`, as they are on disk now.
model::Result<Snapshot> CurrentSnapshot(const config::Config& config, const store::Campaign& campaign);

// Stores the build records of the campaign's programs and the sources that they name, and deletes sources that none
// names any more. A program that is not the one of the stored runs keeps its stored record. Returns the records.
model::Result<store::Builds> TakeSnapshot(const config::Config& config, store::Campaign& campaign);

// For a campaign that has none: the stored snapshot of another.
model::Result<void> CopySnapshot(const store::Campaign& from, store::Campaign& to);

}  // namespace csnake::impact

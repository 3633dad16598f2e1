// store/campaign/internal/unsealed.h — what the files alone tell of damage, for a campaign whose last writer kept no tally.
// Private to store/.
//
// They cannot tell of a log that was cut between two records or at the end of a sector, or replaced by an older copy.
#pragma once

#include <rocksdb/db.h>

#include <string>

#include "store/campaign/internal/files.h"

namespace csnake::store {

// Whether a kill, a full disk or a power cut explains an unfinished record at the end of the log. They stop a write
// at the end of a page or sector; a log that ends elsewhere within a record was cut.
bool MayBeTorn(const Files& files);

// Empty when nothing is seen to be missing from `database`, which was opened from `files` in the folder `path`.
std::string WhatIsMissing(const std::string& path, const Files& files, rocksdb::DB& database);

}  // namespace csnake::store

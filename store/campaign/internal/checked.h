// store/campaign/internal/checked.h — opens the database of a campaign to read, and proves that it is whole. Private to store/.
//
// Nothing here changes a file of the campaign. RocksDB, when it is opened to write, deletes what it takes for obsolete, so a writer
// comes here first.
//
// Cost: every record is read once, unless the index (run_index.h) is of the same files.
#pragma once

#include <rocksdb/db.h>

#include <memory>
#include <optional>
#include <string>

#include "model/status.h"
#include "store/campaign/internal/digest.h"
#include "store/campaign/internal/run_index.h"
#include "store/campaign/internal/seal.h"

namespace csnake::store {

struct Checked {
  std::unique_ptr<rocksdb::DB> database;  // Null: there is no campaign yet.
  std::optional<Seal> seal;
  Tally tally;  // It has no writes when the database holds none.
  Digest digest;
  RunIndex runs;
  bool proven = false;  // By its tally. Otherwise the last writer kept none, and only unsealed.h has looked.
};

// For the holder of the write lock. Errors: kCorrupt  says what is damaged; kUnavailable.
model::Result<Checked> CheckAlone(const std::string& path);

// For a reader; `lock` is the file of the write lock. A writer that flushes or compacts meanwhile makes RocksDB show a
// part of the records, so the reader tries until it has a whole state. Errors: as above.
model::Result<Checked> CheckBesideWriter(const std::string& path, const std::string& lock);

}  // namespace csnake::store

// store/campaign/internal/engine.h — the open database of a campaign: bytes under keys, with tally and seal kept up. Private to
// store/.
//
// Threads: calls may run concurrently; writes are made one after the other.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <atomic>
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "store/campaign/campaign.h"
#include "store/campaign/internal/checked.h"
#include "store/campaign/write_lock.h"

namespace csnake::store {

struct Campaign::Engine {
 public:
  // Errors: as Campaign::Open().
  static model::Result<std::unique_ptr<Engine>> Open(const std::string& project_root, OpenMode mode);
  ~Engine();

  model::Result<std::optional<std::string>> Get(std::string_view key) const;
  model::Result<std::vector<RunHead>> HeadsOf(std::string_view workload) const;
  model::Result<void> Write(rocksdb::WriteBatch& batch);
  // Equal bytes are not written again.
  model::Result<void> Put(std::string_view key, std::string_view value);

  // A trial stays under the key under which it was read, although an upgrade may have given it another one.
  void NoteKey(std::string key, std::string_view stored);
  std::string StoredKey(const std::string& key);

 private:
  std::unique_ptr<WriteLock> lock_;  // Declared before the database, so that it is released after that is closed.

 public:
  std::string path;
  std::unique_ptr<rocksdb::DB> database;
  std::atomic<uint64_t> version = 0;    // Campaign::Version().
  std::atomic<uint64_t> catalogue = 0;  // Digest::catalogue.

 private:
  model::Result<void> OpenToRead(const std::string& project_root);
  model::Result<void> OpenToWrite(const std::string& project_root, OpenMode mode);
  model::Result<void> BeginToWrite(Checked checked);
  model::Result<void> Commit(rocksdb::WriteBatch& batch);
  void Know(const Digest& digest);
  void CloseWithIndex();

  mutable std::recursive_mutex writing_;
  std::unique_ptr<SealFile> seal_file_;  // Null for a reader.
  Seal seal_;
  Digest digest_;
  RunIndex runs_;
  std::optional<model::Error> failed_;  // The first failed write. RocksDB must not be asked to write or sync after it.
  std::chrono::steady_clock::time_point synced_;
  std::mutex noting_;
  std::map<std::string, std::string> stored_keys_;  // Only those that differ.
};

}  // namespace csnake::store

// store/campaign/internal/repeats.h — finds records that a log or a MANIFEST holds twice. Private to store/.
//
// A file that was appended to its own copy has the right checksums, and RocksDB fails an assertion when it reads it.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/wal_filter.h>
#include <rocksdb/write_batch.h>

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

namespace csnake::store {

// Keeps a batch from RocksDB when its sequence number goes back, and all batches after it.
class NoRepeats final : public rocksdb::WalFilter {
 public:
  const char* Name() const override { return "NoRepeats"; }
  WalProcessingOption LogRecordFound(unsigned long long log_number, const std::string& log_name,
                                     const rocksdb::WriteBatch& batch, rocksdb::WriteBatch* new_batch,
                                     bool* changed) override;
  bool found() const { return found_; }
  // Whether the log began with records that the tables of `database` hold already.
  bool Overlaps(rocksdb::DB& database) const;

 private:
  std::optional<uint64_t> first_;
  uint64_t next_ = 0;
  bool found_ = false;
};

// Every MANIFEST begins with the same record, which names the order of keys, and has that record once.
bool BeginsTwice(const std::filesystem::path& manifest);

}  // namespace csnake::store

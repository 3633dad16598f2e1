// store/campaign/internal/digest.h — a number for all records of a database. Private to store/.
//
// It is the sum of a hash of each key with its value. So a write updates it without reading the other records, and it
// does not depend on the files in which the records lie. The tally (seal.h) is left out, because it holds the digest.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>

#include <cstdint>
#include <expected>
#include <functional>
#include <string_view>

namespace csnake::store {

struct Digest {
  uint64_t all = 0;
  uint64_t analysed = 0;   // Of runs, catalogue and workloads alone.
  uint64_t catalogue = 0;  // Of the catalogue alone.
};

uint64_t HashOfRecord(std::string_view key, std::string_view value);

// Reads every record, and with it the checksum of every block that holds one. `visit` sees each.
std::expected<Digest, rocksdb::Status> DigestOf(
    rocksdb::DB& database, const std::function<void(std::string_view key, std::string_view value)>& visit);

// What DigestOf() will say when `batch` is written to a database of which it says `before` now.
std::expected<Digest, rocksdb::Status> DigestAfter(const rocksdb::WriteBatch& batch, rocksdb::DB& database,
                                                   Digest before);

}  // namespace csnake::store

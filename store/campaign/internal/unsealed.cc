#include "store/campaign/internal/unsealed.h"

#include <rocksdb/sst_file_reader.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <vector>

#include "store/campaign/internal/database.h"

namespace csnake::store {
namespace {

constexpr uint64_t kSectorBytes = 512;

// A kill leaves a table that is unfinished, or whose records are still in the log or in other tables.
bool HoldsUnknownRecords(const std::string& table, rocksdb::DB& database) {
  rocksdb::SstFileReader reader(SmallOptions());
  if (!reader.Open(table).ok()) return false;
  const std::unique_ptr<rocksdb::Iterator> at(reader.NewIterator({}));
  std::string value;
  for (at->SeekToFirst(); at->Valid(); at->Next())
    if (database.Get({}, at->key(), &value).IsNotFound()) return true;
  return false;
}

}  // namespace

bool MayBeTorn(const Files& files) {
  return std::ranges::any_of(files.EndingIn(".log"), [&files](const std::string& log) {
    const uint64_t size = files.sizes.at(log);
    return size > 0 && size % kSectorBytes == 0;
  });
}

std::string WhatIsMissing(const std::string& path, const Files& files, rocksdb::DB& database) {
  if (files.EndingIn(".log").empty()) return "its log is missing";
  std::vector<rocksdb::LiveFileMetaData> live;
  database.GetLiveFilesMetaData(&live);
  std::string newest;
  for (const rocksdb::LiveFileMetaData& table : live) newest = std::max(newest, table.relative_filename);
  // An older table may be the input of a compaction, with records that were deleted on purpose.
  for (const std::string& table : files.EndingIn(".sst"))
    if (table > newest && HoldsUnknownRecords(std::filesystem::path(path) / table, database))
      return "its MANIFEST does not list the table " + table + ", so it was cut or replaced";
  return "";
}

}  // namespace csnake::store

#include "store/campaign/internal/repeats.h"

#include <endian.h>

#include <algorithm>
#include <cstring>
#include <fstream>
#include <sstream>
#include <string_view>
#include <vector>

namespace csnake::store {

rocksdb::WalFilter::WalProcessingOption NoRepeats::LogRecordFound(unsigned long long, const std::string&,
                                                                  const rocksdb::WriteBatch& batch,
                                                                  rocksdb::WriteBatch*, bool*) {
  uint64_t first = 0;  // A batch begins with the sequence number of its first record.
  std::memcpy(&first, batch.Data().data(), sizeof first);
  if (!first_ && batch.Count() > 0) first_ = le64toh(first);
  found_ = found_ || le64toh(first) < next_;
  next_ = le64toh(first) + batch.Count();
  return found_ ? WalProcessingOption::kIgnoreCurrentRecord : WalProcessingOption::kContinueProcessing;
}

bool NoRepeats::Overlaps(rocksdb::DB& database) const {
  std::vector<rocksdb::LiveFileMetaData> tables;
  database.GetLiveFilesMetaData(&tables);
  return first_ && std::ranges::any_of(tables, [this](const auto& table) { return table.largest_seqno >= *first_; });
}

bool BeginsTwice(const std::filesystem::path& manifest) {
  constexpr size_t kHeadBytes = 32;  // The checksum of the first record, its length and most of its text.
  std::ostringstream read;
  read << std::ifstream(manifest, std::ios::binary).rdbuf();
  const std::string_view bytes = read.view(), head = bytes.substr(0, kHeadBytes);
  const bool zeros = head.find_first_not_of('\0') == std::string_view::npos;  // RocksDB names those itself.
  return !zeros && bytes.find(head, 1) != std::string_view::npos;
}

}  // namespace csnake::store

#include "store/campaign/internal/database.h"

#include <rocksdb/cache.h>
#include <rocksdb/env.h>
#include <rocksdb/listener.h>
#include <rocksdb/table.h>

#include <cstdarg>
#include <memory>

namespace csnake::store {
namespace {

using model::Code;
using model::Fail;

// RocksDB's own logger fails an assertion when it writes to a full disk twice. Every error also comes back as a status.
class NoLog final : public rocksdb::Logger {
 public:
  using rocksdb::Logger::Logv;
  void Logv(const char*, va_list) override {}
};

// The automatic recovery would use the files whose writes failed. The next Open() recovers instead.
class NoRecovery final : public rocksdb::EventListener {
 public:
  void OnErrorRecoveryBegin(rocksdb::BackgroundErrorReason, rocksdb::Status status, bool* recover) override {
    status.PermitUncheckedError();
    *recover = false;
  }
};

// For most causes RocksDB keeps only the text of errno.
bool Says(const rocksdb::Status& status, std::errc cause) {
  return status.ToString().ends_with(std::make_error_code(cause).message());
}

bool IsDamage(const rocksdb::Status& status) {
  if (status.IsIOError())
    return status.IsPathNotFound() || Says(status, std::errc::no_such_file_or_directory) ||
           Says(status, std::errc::is_a_directory) || Says(status, std::errc::not_a_directory);
  return status.IsCorruption() || status.IsNotSupported() || status.IsInvalidArgument() || status.IsNotFound();
}

std::unexpected<model::Error> Refused(bool full, const std::string& cause, const std::string& path,
                                      std::string_view tried) {
  const std::string why =
      full ? "the disk is full; free space and" : cause + "; check permissions and free space, then";
  return Fail(Code::kUnavailable,
              std::string(tried) + " " + path + ": " + why + " run the same command again: what was stored is kept");
}

}  // namespace

rocksdb::Options SmallOptions() {
  rocksdb::Options options;
  options.write_buffer_size = 8U << 20;
  options.max_write_buffer_number = 2;
  // Each flush holds the tally and so overlaps all of level 1, which is then written anew: it has to be small.
  options.max_bytes_for_level_base = 16U << 20;
  options.target_file_size_base = 8U << 20;
  options.target_file_size_multiplier = 2;
  options.max_background_jobs = 2;
  options.max_open_files = 256;
  // With one shard all of these files stay open, so a reader keeps its tables when the writer deletes them.
  options.table_cache_numshardbits = 0;
  options.allow_fallocate = false;  // Reserved megabytes would fill a small disk before the campaign does.
  options.compression = rocksdb::kZSTD;
  options.info_log = std::make_shared<NoLog>();
  options.listeners.push_back(std::make_shared<NoRecovery>());
  options.stats_dump_period_sec = 0;
  options.stats_persist_period_sec = 0;
  rocksdb::BlockBasedTableOptions table;
  table.block_size = 32U << 10;
  table.block_cache = rocksdb::NewLRUCache(8U << 20);
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  return options;
}

std::unexpected<model::Error> Damaged(const std::string& path, std::string_view what) {
  return Fail(Code::kCorrupt, "the campaign " + path + " is damaged: " + std::string(what) +
                                  "; restore it, or start anew with `csnake run --fresh`");
}

std::unexpected<model::Error> ToError(const rocksdb::Status& status, const std::string& path, std::string_view tried) {
  if (IsDamage(status)) return Damaged(path, status.ToString());
  return Refused(status.subcode() == rocksdb::Status::SubCode::kNoSpace, status.ToString(), path, tried);
}

std::unexpected<model::Error> ToError(std::error_code error, const std::string& path, std::string_view tried) {
  return Refused(error == std::errc::no_space_on_device, error.message(), path, tried);
}

}  // namespace csnake::store

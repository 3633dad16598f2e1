// store/campaign/internal/database.h — how RocksDB is set up for a campaign, and its errors in our words. Private to store/.
#pragma once

#include <rocksdb/options.h>
#include <rocksdb/status.h>

#include <string>
#include <string_view>
#include <system_error>

#include "model/status.h"

namespace csnake::store {

rocksdb::Options SmallOptions();

// kCorrupt. `what` says what is wrong with the campaign in the folder `path`.
std::unexpected<model::Error> Damaged(const std::string& path, std::string_view what);

// kCorrupt when the files are at fault, kUnavailable when the machine is. `tried`: "reading the campaign".
std::unexpected<model::Error> ToError(const rocksdb::Status& status, const std::string& path, std::string_view tried);
std::unexpected<model::Error> ToError(std::error_code error, const std::string& path, std::string_view tried);

}  // namespace csnake::store

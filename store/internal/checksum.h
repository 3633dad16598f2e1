// store/internal/checksum.h — bytes that show when they were cut or changed. Private to store/.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace csnake::store {

// `mark`, which names the kind of file, then the checksum of `bytes`, then `bytes`.
std::string WithChecksum(std::string_view mark, std::string_view bytes);

// The bytes that WithChecksum() was given, as a part of `stored`. Absent when mark or checksum do not fit.
std::optional<std::string_view> WithoutChecksum(std::string_view mark, std::string_view stored);

}  // namespace csnake::store

// store/campaign/internal/checksum.h — bytes that show when they were cut or changed. Private to store/.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

namespace csnake::store {

// `mark`, which names the kind of file, then the checksum of `bytes`, then `bytes`.
std::string WithChecksum(std::string_view mark, std::string_view bytes);

// What WithChecksum() sets before the bytes of all these parts.
std::string ChecksumHead(std::string_view mark, std::initializer_list<std::string_view> parts);

// The bytes that WithChecksum() was given, as a part of `stored`. Absent when mark or checksum do not fit.
std::optional<std::string_view> WithoutChecksum(std::string_view mark, std::string_view stored);

}  // namespace csnake::store

// store/campaign/internal/cache_file.h — a file whose loss costs only time. Private to store/.
//
// It has a mark, a checksum (checksum.h) and a key that says what it was made of, and by which program.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace csnake::store {

// All bytes of a file; absent when it cannot be read.
std::optional<std::string> ReadBytes(const std::filesystem::path& path);

// Of the bytes of a file after its first `skipped`, as checksum.h computes it. Absent when it cannot be read.
std::optional<uint64_t> HashOfFile(const std::filesystem::path& path, size_t skipped = 0);

// Whether the file is there and whole, whatever its key.
bool MatchesChecksum(const std::filesystem::path& path, std::string_view mark);

// What WriteCache() was given. Absent when the file is missing, damaged, of another key or of another program.
std::optional<std::string> ReadCache(const std::filesystem::path& path, std::string_view mark, std::string_view key);

// Replaces the file, or leaves it when that cannot be done. It does not wait for the disk: the checksum tells
// what a power cut did. A program without a build id writes nothing.
void WriteCache(const std::filesystem::path& path, std::string_view mark, std::string_view key, std::string_view bytes);

}  // namespace csnake::store

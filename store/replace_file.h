// store/replace_file.h — writes bytes so that every failure has a cause and no file is left half written.
//
// Not here: links, pipes and devices as the target of a report (cli/terminal/output.h).
#pragma once

#include <filesystem>
#include <initializer_list>
#include <string_view>
#include <system_error>

namespace csnake::store {

// errno as an error code.
std::error_code LastError();

// Goes on after a short write, and waits for a non-blocking descriptor that is full.
std::error_code WriteAll(int file, std::string_view bytes);

// Writes a new file beside `path`, syncs it and renames it to `path`. The new file gets the mode of the old one, and
// its owner where that is allowed. After an error the folder is as it was.
std::error_code ReplaceFile(const std::filesystem::path& path, std::string_view bytes);

// The same with bytes in several parts. kNo: the file is missing for a moment, and after a power cut it may be cut.
enum class Sync : bool { kNo, kYes };
std::error_code ReplaceFile(const std::filesystem::path& path, std::initializer_list<std::string_view> parts,
                            Sync sync);

}  // namespace csnake::store

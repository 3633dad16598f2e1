#include "store/programs/libtool.h"

#include <filesystem>
#include <string_view>

#include "model/records.h"
#include "store/programs/elf_file.h"

namespace csnake::store {
namespace {

// The rest of the line behind the first `mark`.
std::string_view Behind(std::string_view text, std::string_view mark) {
  const size_t at = text.find(mark);
  if (at == std::string_view::npos) return {};
  text.remove_prefix(at + mark.size());
  return text.substr(0, text.find('\n'));
}

}  // namespace

std::optional<LibtoolProgram> ProgramBehind(const std::string& script) {
  namespace fs = std::filesystem;
  const auto file = MappedFile::Map(script);
  if (!file || !file->bytes().starts_with("#!")) return std::nullopt;
  const std::string_view program = Behind(file->bytes(), " - temporary wrapper script for ");
  std::error_code error;
  const fs::path real = fs::is_symlink(script, error) ? fs::canonical(script, error) : fs::path(script);
  LibtoolProgram found{.path = real.parent_path() / program, .library_folders = {}};
  if (program.empty() || !fs::is_regular_file(found.path, error)) return std::nullopt;
  const std::string_view folders = Behind(file->bytes(), " LD_LIBRARY_PATH=\"");
  for (const std::string_view folder : model::Split(folders, ':'))
    if (folder.starts_with('/')) found.library_folders.emplace_back(folder);
  // Where the loader prefers a program's own path, the script links the program again with these folders instead.
  constexpr std::string_view kOption = " -Wl,-rpath -Wl,";
  for (std::string_view rest = Behind(Behind(file->bytes(), "\nrelink_command=\""), kOption); !rest.empty();
       rest = Behind(rest, kOption))
    found.library_folders.emplace_back(rest.substr(0, rest.find_first_of(" )")));
  return found;
}

}  // namespace csnake::store

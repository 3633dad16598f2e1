#include "report/explorer/api/source_files.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/beast/core/file_posix.hpp>
#include <climits>
#include <filesystem>
#include <iterator>
#include <sstream>

namespace csnake::explorer {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr off_t kFileMax = 8 << 20;
constexpr size_t kLineMax = 500;

// Whether an open file lies under `root`, wherever its name led.
bool IsUnder(int file, const std::string& root) {
  std::array<char, PATH_MAX> path{};
  const ssize_t size = readlink(("/proc/self/fd/" + std::to_string(file)).c_str(), path.data(), path.size());
  std::error_code error;
  const std::string real = std::filesystem::canonical(root, error).string();
  return size > 0 && !error && std::string_view(path.data(), static_cast<size_t>(size)).starts_with(real + "/");
}

// Whether this still is the line of a site, whose text the catalogue has without needless spaces and cut.
bool IsLineOf(const model::Site& site, std::string_view line) {
  const auto packed = [](std::string_view text) {
    std::string kept;
    std::ranges::copy_if(text, std::back_inserter(kept), [](char c) { return c != ' ' && c != '\t'; });
    return kept;
  };
  const std::string now = packed(line), then = packed(site.text);
  return !then.empty() &&
         (now.find(then) != std::string::npos || (!now.empty() && then.find(now) != std::string::npos));
}

std::string ReadAll(int file) {
  std::string text;
  std::array<char, 1 << 16> part{};
  for (ssize_t size; (size = read(file, part.data(), part.size())) > 0;)
    text.append(part.data(), static_cast<size_t>(size));
  return text;
}

}  // namespace

Result<SourceFiles::File> SourceFiles::Read(const std::string& name) const {
  const std::string path = (std::filesystem::path(root_) / name).string();  // An absolute name replaces the root.
  boost::beast::file_posix file;
  file.native_handle(open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  struct stat status = {};
  if (!file.is_open() || fstat(file.native_handle(), &status) != 0)
    return Fail(Code::kNotFound, name + " cannot be read; was it moved since the campaign?");
  if (!IsUnder(file.native_handle(), root_))
    return Fail(Code::kNotFound, name + " lies outside of the project's root, so it is not shown");
  if (!S_ISREG(status.st_mode) || status.st_size > kFileMax)
    return Fail(Code::kNotFound, name + " is no source file, or very large");
  File read{.changed = status.st_mtim.tv_sec > created_s_};
  std::istringstream in(ReadAll(file.native_handle()));
  for (std::string line; std::getline(in, line);) {
    if (line.ends_with('\r')) line.pop_back();
    if (line.size() > kLineMax) line = line.substr(0, kLineMax) + " ...";
    read.lines.push_back(std::move(line));
  }
  return read;
}

Result<SourceLines> SourceFiles::Around(const model::Site& site, int context) {
  auto found = files_.find(site.file);
  if (found == files_.end()) found = files_.emplace(site.file, Read(site.file)).first;
  if (!found->second) return std::unexpected(found->second.error());
  const File& file = *found->second;
  const int last = std::min(site.line + context, static_cast<int>(file.lines.size()));
  SourceLines source{.first_line = std::max(1, site.line - context), .changed = file.changed};
  for (int number = source.first_line; number <= last; ++number)
    source.lines.push_back(file.lines[static_cast<size_t>(number - 1)]);
  const size_t own = static_cast<size_t>(site.line - source.first_line);
  if (own < source.lines.size() && IsLineOf(site, source.lines[own])) source.changed = false;
  if (source.lines.empty())
    return Fail(Code::kNotFound, site.file + " has become shorter than line " + std::to_string(site.line));
  return source;
}

}  // namespace csnake::explorer

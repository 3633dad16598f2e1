#include "runner/process/output.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "runner/process/descriptor.h"

namespace csnake::runner {
namespace {

constexpr int64_t kPieceMax = 1 << 20;
constexpr int64_t kTailKept = 2 * kPieceMax;  // Readers differ in where a line ends, by less than a piece.

}  // namespace

bool ReadNewLines(const std::string& path, int64_t& read_to, std::string_view ends,
                  const std::function<void(const NewLines&)>& take, int64_t most) {
  struct stat status{};
  if (stat(path.c_str(), &status) != 0 || status.st_size == read_to) return true;
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  const int64_t size = status.st_size;
  NewLines next{.text = {}, .was_emptied = size < read_to};
  if (next.was_emptied) read_to = 0;
  bool is_whole = !next.was_emptied, is_in_line = false;
  const auto skip_to = [&](int64_t offset) {
    next.gap += offset - std::exchange(read_to, offset);
    is_whole = false;
    is_in_line = !ends.empty();
  };
  if (size - read_to > most) skip_to(size - most);
  for (std::string piece; file && read_to < size;) {
    piece.resize(static_cast<size_t>(std::min(size - read_to, kPieceMax)));
    const ssize_t got = pread(*file, piece.data(), piece.size(), read_to);
    if (got <= 0) break;
    // This comes after the read, because the supervisor may free the piece meanwhile.
    if (const int64_t kept_from = lseek(*file, read_to, SEEK_DATA); kept_from > read_to) {
      skip_to(kept_from);
      continue;
    }
    std::string_view text(piece.data(), static_cast<size_t>(got));
    const size_t whole = ends.empty() ? text.size() : text.find_last_of(ends) + 1;
    if (whole > 0 || got < kPieceMax) text = text.substr(0, whole);
    if (text.empty()) break;
    read_to += std::ssize(text);
    // The rest of a line that was cut may begin within a number.
    const size_t rest = std::exchange(is_in_line, false) ? text.find_first_of(ends) + 1 : 0;
    next.gap += static_cast<int64_t>(rest);
    next.text = text.substr(rest);
    take(std::exchange(next, {}));
  }
  if (next.gap > 0 || next.was_emptied) take(next);
  return is_whole;
}

void FreeOutput(const std::string& path, int64_t read_to) {
  struct stat status{};
  if (read_to <= kTailKept || stat(path.c_str(), &status) != 0 || status.st_blocks * S_BLKSIZE < 2 * kTailKept) return;
  if (const Descriptor file(open(path.c_str(), O_WRONLY | O_CLOEXEC)); file)
    fallocate(*file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, read_to - kTailKept);
}

}  // namespace csnake::runner

// campaign/slurm/letters.h — letters between csnake and a task, in two files of a shared folder.
//
//   NAME.work: csnake => task          NAME.results: task => csnake
//   a letter: length of its body (4 bytes), kind (1), id (8), body, checksum of all before it (8); little endian
//
// Each file has one writer, who only appends. Both sides open it anew each time, so NFS shows what the other has closed.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/status.h"

namespace csnake::slurm {

inline constexpr std::string_view kWorkSuffix = ".work";
inline constexpr std::string_view kResultsSuffix = ".results";

struct Letter {
  enum class Kind : uint8_t {
    kBeat,      // Both: its writer lives.
    kWork,      // To a task: work.h.
    kDrop,      // To a task: the work of this id is not wanted any more.
    kHello,     // From a task: its node, a line break, and the digest of its program and configuration.
    kAnswer,    // From a task: work.h.
    kOpened,    // From a task: a path that its tests or soaks have opened.
    kBlind,     // From a task: why it may have missed some.
    kNoMemory,  // From a task: the kernel has killed a process, so work was repeated.
    kEnd,       // From a task: why it ends before its time.
  };
  Kind kind = Kind::kBeat;
  uint64_t id = 0;
  std::string body = {};

  bool operator==(const Letter&) const = default;
};

std::string Encode(std::span<const Letter> letters);
// Takes the whole letters from the front. What stays is a letter that has not arrived in full, or damage.
std::vector<Letter> TakeLetters(std::string_view& bytes);

// Errors: kUnavailable  the file is gone or cannot be written.
model::Result<void> Append(const std::string& path, std::span<const Letter> letters);

class LetterReader {
 public:
  explicit LetterReader(std::string path) : path_(std::move(path)) {}
  // Those that are new. Errors: kUnavailable  the file is gone or cannot be read.
  model::Result<std::vector<Letter>> Read();

 private:
  std::string path_;
  int64_t read_to_ = 0;
};

}  // namespace csnake::slurm

// instrument/driver/short_command.h — a compiler's command that the system can start, however many words it has.
//
// The wrapper expands response files to read them. Their words may be more than a command line can hold.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "instrument/driver/process.h"

namespace csnake::instrument {

class ShortCommand {
 public:
  // `words`: the program and its arguments. Long arguments go into response files, which live as long as this object.
  explicit ShortCommand(std::vector<std::string> words);

  // As they were given when they are short, or when no file could be written.
  std::vector<std::string>& words() { return words_; }

 private:
  std::vector<std::string> words_;
  std::optional<Scratch> scratch_;
};

}  // namespace csnake::instrument

// The fuzz target for what the wrappers read of a compiler's output.
#include <algorithm>
#include <string>

#include "instrument/rewrite/diagnostics.h"
#include "instrument/rewrite/gcc_text.h"
#include "instrument/rewrite/line_repair.h"
#include "require.h"
#include "targets.h"

namespace csnake::fuzz {

void Preprocessed(std::string_view bytes) {
  const std::string text = "# 1 \"/stdatomic.h\"\n" + std::string(bytes);
  const std::string joined = instrument::JoinLines(text, [](const std::string& file) { return file.size() % 2 == 0; });
  const std::string copy = instrument::ForClang(joined);
  Require(std::ranges::equal(copy, joined, [](char a, char b) { return (a == '\n') == (b == '\n'); }),
          "the copy for Clang has other lines than the text");
  Require(instrument::RepairLines(text).size() <= text.size(), "the repair of lines has added text");
  for (const instrument::CompilerError& error : instrument::ParseErrors(bytes))
    Require(!error.places.empty(), "an error has no place");
}

}  // namespace csnake::fuzz

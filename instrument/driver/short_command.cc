#include "instrument/driver/short_command.h"

#include <cctype>
#include <fstream>
#include <utility>

namespace csnake::instrument {
namespace {

// Linux takes at least 128 KiB, the environment included. The rest is left for that, and for what the compiler adds
// when it starts its own programs.
constexpr size_t kBytesMax = 64 << 10;

std::string Escaped(const std::string& word) {
  std::string out;
  for (const char c : word) {
    if (c == '\\' || c == '"' || c == '\'' || std::isspace(static_cast<unsigned char>(c)) != 0) out += '\\';
    out += c;
  }
  return out;
}

}  // namespace

ShortCommand::ShortCommand(std::vector<std::string> words) : words_(std::move(words)) {
  size_t bytes = 0;
  for (const std::string& word : words_) bytes += word.size() + 1 + sizeof(char*);
  if (bytes <= kBytesMax || scratch_.emplace().path().empty()) return;
  std::vector<std::string> shorter = {words_[0]};
  for (size_t i = 1; i < words_.size();) {
    if (words_[i].empty()) {  // Clang would drop it from a file.
      shorter.push_back(words_[i++]);
      continue;
    }
    const std::filesystem::path file = scratch_->path() / std::to_string(i);
    std::ofstream out(file, std::ios::binary);
    for (; i < words_.size() && !words_[i].empty(); ++i) out << Escaped(words_[i]) << '\n';
    if (!out.flush()) return;
    shorter.push_back("@" + file.string());
  }
  words_ = std::move(shorter);
}

}  // namespace csnake::instrument

#include "runner/examine/log_join.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "runner/health/health_pattern.h"

namespace csnake::runner {
namespace {

constexpr size_t kPiecesMax = 8192;  // They wait for a buffered stream.
constexpr size_t kSearched = 256;
constexpr size_t kTellingBytes = 6;  // A shorter piece is part of too many lines.

}  // namespace

void LogJoin::AddPiece(Noted piece) {
  const auto lines = PlainLines(piece.text + "\n");
  const auto first = std::ranges::find_if(lines, [](const std::string& line) { return line.size() >= kTellingBytes; });
  if (first == lines.end()) return;
  piece.text = *first;
  if (pieces_.size() == kPiecesMax) pieces_.pop_front();
  pieces_.push_back(std::move(piece));
}

// Of several pieces in a line, the longest is its message, and the others are a time or a level. Earlier pieces that no
// line has had went elsewhere.
Noted LogJoin::Join(Noted line) {
  const auto is_part = [&](const Noted& piece) { return line.text.contains(piece.text); };
  const auto searched = pieces_.begin() + static_cast<ptrdiff_t>(std::min(pieces_.size(), kSearched));
  const auto first = std::find_if(pieces_.begin(), searched, is_part);
  if (first == searched) {
    if (searched != pieces_.end()) pieces_.erase(pieces_.begin(), pieces_.begin() + kSearched / 2);
    if (line.at_ns == read_ns_) line.at_ns = written_ns_;
    return line;
  }
  auto end = first;
  for (size_t at = 0; end != pieces_.end() && (at = line.text.find(end->text, at)) != std::string::npos; ++end)
    at += end->text.size();
  const Noted& message = *std::ranges::max_element(first, end, {}, [](const Noted& one) { return one.text.size(); });
  read_ns_ = std::exchange(line.at_ns, written_ns_ = first->at_ns);
  line.stack = message.stack;
  line.process = message.process;
  pieces_.erase(pieces_.begin(), end);
  return line;
}

}  // namespace csnake::runner

#include "instrument/sites/written_text.h"

#include <algorithm>
#include <fstream>
#include <initializer_list>

namespace csnake::instrument {
namespace {

constexpr int kLines = 8;         // That a condition may go over.
constexpr size_t kLongest = 120;  // As TextOf().

bool IsLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_'; }

std::string Packed(std::string_view text) {
  std::string packed;
  for (const char c : text)
    if (c != ' ' && c != '\t') packed += c;
  return packed;
}

std::string_view FirstWord(std::string_view text) {
  return text.substr(0, static_cast<size_t>(std::ranges::find_if_not(text, IsLetter) - text.begin()));
}

// Where the string or character literal ends whose quote stands at `at`. A quote that is not closed on its line
// is a character like any other.
size_t EndOfLiteral(std::string_view text, size_t at) {
  const size_t open = text.find('(', at);
  if (text[at] == '"' && at > 0 && text[at - 1] == 'R' && open != std::string_view::npos) {
    const std::string close = ")" + std::string(text.substr(at + 1, open - at - 1)) + '"';
    if (const size_t end = text.find(close, open); end != std::string_view::npos) return end + close.size();
  }
  for (size_t i = at + 1; i < text.size() && text[i] != '\n'; i += text[i] == '\\' ? 2 : 1)
    if (text[i] == text[at]) return i + 1;
  return at + 1;
}

// Where the literal, word, number or single character ends that begins at `at`. What stands inside a literal is
// no comment, no keyword and no parenthesis.
size_t EndOfToken(std::string_view text, size_t at) {
  if (text[at] == '"' || text[at] == '\'') return EndOfLiteral(text, at);
  if (!IsLetter(text[at])) return at + 1;
  const bool number = text[at] >= '0' && text[at] <= '9';  // 1'000
  while (at < text.size() && (IsLetter(text[at]) || (number && text[at] == '\''))) ++at;
  return at;
}

std::string WithoutComments(std::string_view text) {
  std::string code;
  for (size_t at = 0; at < text.size();) {
    const std::string_view two = text.substr(at, 2);
    if (two == "//") {
      at = text.find('\n', at);
    } else if (two == "/*") {
      at = std::min(text.find("*/", at + 2), text.size()) + 2;
    } else {
      const size_t end = EndOfToken(text, at);
      code += text.substr(at, end - at);
      at = end;
    }
  }
  return code;
}

// Where the word stands by itself, or npos.
size_t FindWord(std::string_view text, std::string_view word) {
  if (word.empty()) return std::string_view::npos;
  for (size_t at = 0; at < text.size(); at = EndOfToken(text, at))
    if (FirstWord(text.substr(at)) == word) return at;
  return std::string_view::npos;
}

// Up to a character of `ends` outside of parentheses, or to the parenthesis that closes what is around.
std::string_view Piece(std::string_view text, std::string_view ends) {
  int depth = 0;
  for (size_t i = 0; i < text.size(); i = EndOfToken(text, i)) {
    if (depth == 0 && ends.find(text[i]) != std::string_view::npos) return text.substr(0, i);
    if (text[i] == '(') ++depth;
    if (text[i] == ')' && --depth < 0) return text.substr(0, i);
  }
  return text;
}

// The condition of the first `if` or `while`; nothing when `line`, where it begins, has none: a macro brought it along.
std::string_view Condition(std::string_view text, std::string_view line) {
  for (const std::string_view word : {"if", "while"}) {
    const size_t at = FindWord(text, word);
    const size_t open = at == std::string_view::npos ? at : text.find('(', at);
    if (open != std::string_view::npos && at < line.size()) return Piece(text.substr(open + 1), "");
  }
  return {};
}

// A call with its arguments.
std::string_view Call(std::string_view text) {
  const size_t open = text.find('(');
  if (open == std::string_view::npos) return {};
  const std::string_view arguments = Piece(text.substr(open + 1), "");
  return text.substr(0, std::min(text.size(), open + 1 + arguments.size() + 1));
}

std::string Trimmed(std::string_view text) {
  while (!text.empty() && text.front() == ' ') text.remove_prefix(1);
  text = text.substr(0, kLongest);
  while (!text.empty() && text.back() == ' ') text.remove_suffix(1);
  return std::string(text);
}

}  // namespace

std::string WrittenText::From(const std::string& file, int line, int lines) const {
  const auto [known, is_new] = files_.try_emplace(file);
  if (is_new) {
    std::ifstream in(file);
    for (std::string text; std::getline(in, text);) known->second.push_back(std::move(text));
  }
  std::string text;
  for (int i = line; i >= 1 && i < line + lines && static_cast<size_t>(i) <= known->second.size(); ++i)
    text += known->second[static_cast<size_t>(i - 1)] + '\n';
  std::string joined;
  for (const char c : WithoutComments(text)) {
    if (c != ' ' && c != '\t' && c != '\r' && c != '\n')
      joined += c;
    else if (!joined.empty() && joined.back() != ' ')
      joined += ' ';
  }
  return joined;
}

std::string WrittenText::Of(model::Kind kind, const std::string& file, int line, const std::string& text) const {
  const std::string written = From(file, line, kLines);
  if (kind == model::Kind::kBranch || written.empty() || Packed(written).find(Packed(text)) != std::string::npos)
    return text;
  std::string_view piece;
  const bool is_case = FirstWord(text) == "case";
  if (kind == model::Kind::kDetector && !is_case) {
    piece = Condition(written, From(file, line, 1));
  } else if (const size_t at = FindWord(written, FirstWord(text)); at < From(file, line, 1).size()) {
    const std::string_view rest = std::string_view(written).substr(at);
    const bool call = kind == model::Kind::kNegation || kind == model::Kind::kLibraryError;
    piece = call ? Call(rest) : Piece(rest, kind == model::Kind::kDelay ? "{" : is_case ? ":" : ";");
  }
  const std::string shown = Trimmed(piece);
  return shown.empty() ? Trimmed(From(file, line, 1)) : shown;
}

bool WrittenText::Has(const std::string& file, int line, std::string_view text) const {
  const std::string written = From(file, line, 1);
  return written.empty() || FirstWord(text).empty() || FindWord(written, FirstWord(text)) != std::string::npos;
}

}  // namespace csnake::instrument

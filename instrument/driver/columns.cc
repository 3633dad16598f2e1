#include "instrument/driver/columns.h"

#include <clang/Basic/LangOptions.h>
#include <clang/Lex/Lexer.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>

#include "instrument/driver/process.h"
#include "instrument/rewrite/line_repair.h"

namespace csnake::instrument {
namespace {

// Of one line's search, which nests once for each name. No line that people write comes near them.
constexpr size_t kTriesMax = 50'000;
constexpr size_t kDepthMax = 2'000;

struct Token {
  std::string_view text;
  int line = 0;
  int column = 0;
  bool is_name = false;

  int LastLine() const { return line + static_cast<int>(std::ranges::count(text, '\n')); }
  int Nesting() const {
    if (text == "(" || text == "[" || text == "{") return 1;
    return text == ")" || text == "]" || text == "}" ? -1 : 0;
  }
};

// `text` is followed by a zero byte, and begins with line `line`.
std::vector<Token> Lex(const std::string& text, int line) {
  clang::LangOptions language;
  language.CPlusPlus = language.CPlusPlus11 = language.CPlusPlus14 = language.CPlusPlus17 = language.CPlusPlus20 = 1;
  language.C23 = language.LineComment = language.Digraphs = language.DollarIdents = language.RawStringLiterals = 1;
  clang::Lexer lexer(clang::SourceLocation(), language, text.data(), text.data(), text.data() + text.size());
  std::vector<Token> tokens;
  const char* line_start = lexer.getBufferLocation();  // Behind a byte order mark.
  const char* counted = line_start;
  for (clang::Token token; lexer.LexFromRawLexer(token), token.isNot(clang::tok::eof);) {
    const char* const begin = lexer.getBufferLocation() - token.getLength();
    for (; counted < begin; ++counted)
      if (*counted == '\n') ++line, line_start = counted + 1;
    tokens.push_back({{begin, token.getLength()},
                      line,
                      static_cast<int>(begin - line_start) + 1,
                      token.is(clang::tok::raw_identifier)});
  }
  return tokens;
}

// Matches the tokens of one preprocessed line with those of the source. Any name there may be a macro, which stands
// for any tokens whose brackets are closed; a name is taken for itself, and an expansion for short, where that fits.
class Matcher {
 public:
  Matcher(std::span<const Token> source, std::span<const Token> made, int line, bool macros_at_end)
      : source_(source), made_(made), line_(line), macros_at_end_(macros_at_end), places_(made.size()) {}

  // Returns how many tokens of the source the line has used.
  std::optional<size_t> Run() { return Match(0, 0, 0) ? std::optional(used_) : std::nullopt; }
  // For each token of the line, the one of the source whose place it has.
  const std::vector<const Token*>& places() const { return places_; }

 private:
  bool Match(size_t from, size_t at, size_t depth) {
    for (; from < source_.size() && at < made_.size() && !source_[from].is_name; ++from, ++at) {
      if (source_[from].text != made_[at].text) return false;
      places_[at] = &source_[from];
    }
    used_ = from;
    if (at == made_.size() && (from == source_.size() || source_[from].line > line_)) return true;
    if (from == source_.size() || !source_[from].is_name || depth > kDepthMax || tried_.size() > kTriesMax ||
        !tried_.emplace(from, at).second)
      return false;
    if (at < made_.size() && source_[from].text == made_[at].text) {
      places_[at] = &source_[from];
      if (Match(from + 1, at + 1, depth + 1)) return true;
    }
    const size_t last = EndOfArguments(from);
    return Expand(from, last, at, depth) || (last != from && Expand(from, from, at, depth));
  }

  // The closing parenthesis behind the name; the name itself when it has no arguments.
  size_t EndOfArguments(size_t name) const {
    int open = 0;
    for (size_t i = name + 1; i < source_.size() && (open > 0 || source_[i].text == "("); ++i) {
      if (source_[i].text == "(") ++open;
      if (source_[i].text == ")" && --open == 0) return i;
    }
    return name;
  }

  bool Expand(size_t name, size_t last, size_t at, size_t depth) {
    int open = 0;
    for (size_t end = at; open >= 0; open += made_[end++].Nesting()) {
      if (open == 0 && Match(last + 1, end, depth + 1)) {
        std::ranges::fill(std::span(places_).subspan(at, end - at), &source_[macros_at_end_ ? last : name]);
        return true;
      }
      if (end == made_.size()) break;
    }
    return false;
  }

  std::span<const Token> source_;
  std::span<const Token> made_;
  int line_;
  bool macros_at_end_;
  std::vector<const Token*> places_;
  std::set<std::pair<size_t, size_t>> tried_;
  size_t used_ = 0;
};

struct SourceFile {
  std::string text;
  std::vector<Token> tokens;
  size_t used = 0;  // By the lines so far: the arguments of a macro may reach into the next one.
};

// `offset`: of the line `text` in the preprocessed text.
void PinLine(const std::string& text, size_t offset, const LineMarker& place, SourceFile& source, bool macros_at_end,
             std::vector<Columns::Pin>& pins) {
  const std::vector<Token> made = Lex(text, place.line);
  if (made.empty()) return;
  const auto first = std::ranges::lower_bound(source.tokens, place.line, {}, &Token::line);
  const size_t from = std::max(source.used, static_cast<size_t>(first - source.tokens.begin()));
  Matcher matcher(std::span(source.tokens).subspan(from), made, place.line, macros_at_end);
  const auto used = matcher.Run();
  if (!used) return;
  source.used = from + *used;
  int line = place.line;
  for (size_t i = 0; i < made.size(); ++i) {
    const Token& written = *matcher.places()[i];
    pins.push_back({offset + static_cast<size_t>(made[i].text.data() - text.data()), place.file, written.line,
                    written.column, written.line != line});
    line = written.line + made[i].LastLine() - made[i].line;
  }
  if (line != made.back().LastLine())
    pins.push_back({offset + text.size(), place.file, made.back().LastLine(), 0, true});
}

}  // namespace

bool AsksForColumns(std::string_view preprocessed) {
  return preprocessed.contains("__builtin_COLUMN") || preprocessed.contains("__builtin_source_location");
}

Columns::Columns(const std::string& preprocessed, bool macros_at_end) {
  std::map<std::string_view, SourceFile> sources;
  LineMarker place;
  SourceFile* source = nullptr;  // Null in system headers.
  for (size_t at = 0; at < preprocessed.size();) {
    const std::string_view line = std::string_view(preprocessed).substr(at, EndOfLine(preprocessed, at) - at);
    if (const auto marker = ReadMarker(line)) {
      place = *marker;
      source = place.system ? nullptr : &sources[place.file];
      if (source != nullptr && source->text.empty()) {
        source->text = ReadFile(place.Path());
        source->tokens = Lex(source->text, 1);
      }
      if (source != nullptr && place.enters) source->used = 0;
    } else {
      if (source != nullptr && !line.starts_with('#'))
        PinLine(std::string(line), at, place, *source, macros_at_end, pins_);
      place.line += 1 + static_cast<int>(std::ranges::count(line, '\n'));
    }
    at += line.size() + 1;
  }
}

void Columns::Follow(const Edits& edits) {
  if (pins_.empty()) return;
  const std::vector<Edits::Insertion> insertions = edits.Sorted();
  auto next = insertions.begin();
  size_t inserted = 0;
  for (Pin& pin : pins_) {
    for (; next != insertions.end() && next->offset <= pin.offset; ++next) inserted += next->text->size();
    pin.offset += inserted;
  }
}

std::string Columns::Restore(std::string_view rewritten) const {
  std::string out;
  size_t copied = 0;
  for (const Pin& pin : pins_) {
    out.append(rewritten, copied, pin.offset - copied);
    copied = pin.offset;
    const size_t wanted = static_cast<size_t>(std::max(pin.column, 1) - 1);
    size_t before = out.size() - (out.rfind('\n') + 1);
    if (pin.new_line || before > wanted) {
      out.append("\n# " + std::to_string(pin.line) + " ").append(pin.file) += '\n';
      before = 0;
    }
    out.append(wanted - before, ' ');
  }
  return out.append(rewritten, copied);
}

}  // namespace csnake::instrument

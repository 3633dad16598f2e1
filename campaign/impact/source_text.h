// campaign/impact/source_text.h — what a C or C++ source declares, and which words each declaration uses.
//
//   text => SourceText => functions, variables, types, macros => users.h, which follows them to fault points
//
// From the text alone, without a compiler. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace csnake::impact {

struct Declaration {
  enum class Kind {
    kFunction,  // With its body.
    kMacro,     // The same, written as a macro: TEST(Kv, Slow) { ... }
    kOther,
  };
  Kind kind = Kind::kOther;
  std::set<std::string> names =
      {};  // By which others can mention it: "Drain", without its scope; of an enum also its values. None: an operator.
  std::string owner = {};                // The class around it; may be empty.
  std::set<std::string> arguments = {};  // kMacro: the words between its parentheses; of a string there its words.
  int begin = 0, end = 0;                // Lines, from 1.
  bool cut_off = false;                  // The text ends before its semicolon: it is a piece for another file.
  std::set<std::string> words = {};      // All that it mentions; its own names only when they stand there once more.
};

struct Token {
  enum class Kind { kWord, kString, kMark };
  Kind kind = Kind::kMark;
  std::string_view text;
  int line = 0;

  bool Is(std::string_view mark) const { return kind != Kind::kString && text == mark; }
  bool IsWord() const { return kind == Kind::kWord; }
};

class SourceText {
 public:
  // `text` must stay where it is.
  explicit SourceText(std::string_view text);

  // In the order of the text, macros last. Of namespaces and classes the members, and of a class besides the lines
  // before its brace. Absent when the braces of the text do not match.
  std::optional<std::vector<Declaration>> Declarations() const;

  // The line of the brace that closes the first one from `line` on; `line` when there is none.
  int EndOfBody(int line) const;

  // Those of lines `begin` to `end`, without comments and strings; without the first of each of `names`, too.
  std::set<std::string> Words(int begin, int end, const std::set<std::string>& names) const;
  std::set<std::string> Words() const;
  // The variables and members that lines `begin` to `end` assign to without declaring them.
  std::set<std::string> Assigned(int begin, int end) const;
  // Those of its `#if` and `#elif` lines.
  const std::set<std::string>& conditions() const { return conditions_; }

 private:
  std::vector<Token> tokens_;
  std::vector<Declaration> macros_;
  std::set<std::string> conditions_;
};

}  // namespace csnake::impact

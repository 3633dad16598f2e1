#include "campaign/impact/source_text.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <iterator>
#include <span>

namespace csnake::impact {
namespace {

using Tokens = std::vector<Token>;

bool IsWordChar(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

// What a declaration of `names` mentions.
std::set<std::string> Mentioned(std::span<const Token> tokens, std::set<std::string> names) {
  std::set<std::string> words;
  for (const Token& token : tokens)
    if (token.IsWord() && names.erase(std::string(token.text)) == 0) words.emplace(token.text);
  return words;
}

// Splits a text into tokens. Of `#if` and its other branches each may open a brace that is closed once behind them:
// only those of the first branch count then.
class Tokenizer {
 public:
  explicit Tokenizer(std::string_view text) : text_(text) {}

  Tokens Run() {
    while (at_ < text_.size()) Next();
    return std::move(tokens_);
  }
  std::vector<Declaration> TakeMacros() { return std::move(macros_); }
  std::set<std::string> TakeConditions() { return std::move(conditions_); }

 private:
  struct Branches {
    size_t begin = 0;               // Of the branch that is read: its first token.
    int before = 0;                 // Depth of braces there,
    std::optional<int> first = {};  // and behind the first branch.
  };

  void Next() {
    const char c = text_[at_];
    const std::string_view rest = text_.substr(at_);
    if (c == '\n')
      ++line_, ++at_, fresh_ = true;
    else if (std::isspace(static_cast<unsigned char>(c)) != 0 || rest.starts_with("\\\n"))
      Skip(c == '\\' ? 2 : 1);
    else if (rest.starts_with("//"))
      Skip(std::min(rest.find('\n'), rest.size()));
    else if (rest.starts_with("/*"))
      Skip(End(rest.find("*/", 2), 2));
    else if (c == '#' && fresh_)
      Directive();
    else if (rest.starts_with("R\""))
      RawString(rest);
    else if (c == '"' || c == '\'')
      Quoted(c);
    else if (IsWordChar(c))
      Word();
    else
      Mark(rest.starts_with("::") || rest.starts_with("->") ? 2 : 1);
  }

  size_t End(size_t found, size_t length) const {
    return found == std::string_view::npos ? text_.size() - at_ : found + length;
  }
  void Skip(size_t length) {
    line_ += static_cast<int>(std::ranges::count(text_.substr(at_, length), '\n'));
    at_ += length;
  }
  void Add(Token::Kind kind, std::string_view text, size_t length) {
    fresh_ = false;
    tokens_.push_back({kind, text, line_});
    Skip(length);
  }

  void RawString(std::string_view rest) {
    const size_t open = std::min(rest.find('('), rest.size());
    const std::string close = ")" + std::string(rest.substr(2, open - std::min<size_t>(2, open))) + "\"";
    Add(Token::Kind::kString, "", End(rest.find(close, open), close.size()));
  }
  void Quoted(char quote) {
    size_t end = at_ + 1;
    while (end < text_.size() && text_[end] != quote && text_[end] != '\n') end += text_[end] == '\\' ? 2 : 1;
    end = std::min(end, text_.size());
    Add(Token::Kind::kString, text_.substr(at_ + 1, end - at_ - 1), std::min(end + 1, text_.size()) - at_);
  }
  void Word() {
    const bool number = std::isdigit(static_cast<unsigned char>(text_[at_])) != 0;
    size_t end = at_;
    while (end < text_.size() && (IsWordChar(text_[end]) || (number && (text_[end] == '\'' || text_[end] == '.'))))
      ++end;
    if (number)
      Skip(end - at_), fresh_ = false;
    else
      Add(Token::Kind::kWord, text_.substr(at_, end - at_), end - at_);
  }
  void Mark(size_t length) {
    const std::string_view mark = text_.substr(at_, length);
    depth_ += mark == "{" ? 1 : mark == "}" ? -1 : 0;
    Add(Token::Kind::kMark, mark, length);
  }

  void Directive() {
    size_t end = at_;
    while (end < text_.size() && text_[end] != '\n') end += text_[end] == '\\' ? 2 : 1;
    end = std::min(end, text_.size());
    const std::string_view line = text_.substr(at_ + 1, end - at_ - 1);
    const Tokens words = Tokenizer(line).Run();
    const std::string_view name = words.empty() ? "" : words.front().text;
    if (name.starts_with("if") || name.starts_with("elif")) conditions_.merge(Mentioned(words, {std::string(name)}));
    if (name == "define" && words.size() > 1) {
      Declaration& macro = macros_.emplace_back();
      macro.names = {std::string(words[1].text)};
      macro.begin = line_, macro.end = line_ + static_cast<int>(std::ranges::count(line, '\n'));
      macro.words = Mentioned(std::span(words).subspan(1), macro.names);
    } else if (name.starts_with("if")) {
      open_.push_back({.begin = tokens_.size(), .before = depth_});
    } else if (!open_.empty() && (name.starts_with("el") || name == "endif")) {
      EndBranch(name == "endif");
    }
    Skip(end - at_);
  }

  void EndBranch(bool last) {
    Branches& branches = open_.back();
    if (!branches.first) {
      branches.first = depth_;
    } else if (*branches.first != branches.before || depth_ != branches.before) {
      const auto is_brace = [](const Token& token) { return token.Is("{") || token.Is("}"); };
      tokens_.erase(std::remove_if(tokens_.begin() + static_cast<ptrdiff_t>(branches.begin), tokens_.end(), is_brace),
                    tokens_.end());
    }
    depth_ = last ? *branches.first : branches.before;
    branches.begin = tokens_.size();
    if (last) open_.pop_back();
  }

  std::string_view text_;
  size_t at_ = 0;
  int line_ = 1;
  bool fresh_ = true;  // Nothing but space since the line began.
  int depth_ = 0;
  Tokens tokens_;
  std::vector<Declaration> macros_;
  std::set<std::string> conditions_;
  std::vector<Branches> open_;
};

// Words before a parenthesis that name no function.
bool IsNoName(const Token& token) {
  static constexpr std::array<std::string_view, 24> kWords = {
      "alignas",  "asm",      "__asm__",  "__attribute__", "__attribute", "__declspec", "auto", "bool",
      "char",     "const",    "decltype", "double",        "explicit",    "float",      "int",  "long",
      "noexcept", "requires", "short",    "signed",        "throw",       "unsigned",   "void", "constexpr"};
  return !token.IsWord() || std::ranges::find(kWords, token.text) != kWords.end();
}

bool IsCapital(std::string_view word) {
  return word.size() > 1 &&
         std::ranges::none_of(word, [](char c) { return std::islower(static_cast<unsigned char>(c)) != 0; });
}

// The tokens of a declaration before its body or end.
class Head {
 public:
  void Add(const Token& token) {
    if (tokens_.empty()) begin_ = token.line;
    tokens_.push_back(token);
  }
  void Clear() { tokens_.clear(); }
  bool empty() const { return tokens_.empty(); }
  int begin() const { return begin_; }
  const Tokens& tokens() const { return tokens_; }
  bool Has(std::string_view word) const { return Find(word) < tokens_.size(); }

  bool IsScope() const {
    return Has("namespace") ||
           (tokens_.size() == 2 && tokens_[0].Is("extern") && tokens_[1].kind == Token::Kind::kString);
  }
  bool IsClass() const {
    return !Function() && !Has("enum") && !Has("=") && (Has("class") || Has("struct") || Has("union"));
  }
  // Whether a brace after these tokens belongs to what they initialise: `a_{1}` behind a constructor's colon.
  bool IsInitialiser() const {
    const auto function = Function();
    if (!function || Find("=") < *function) return true;
    const bool colon = std::any_of(tokens_.begin() + static_cast<ptrdiff_t>(*function), tokens_.end(),
                                   [](const Token& token) { return token.Is(":"); });
    return colon && (tokens_.back().IsWord() || tokens_.back().Is(">"));
  }

  // Place of the function's name, which may be `operator`.
  std::optional<size_t> Function() const {
    std::optional<size_t> found;
    size_t end = Find("=");
    ForEachOutside([&](size_t i) {
      if (found && tokens_[i].Is(":")) end = std::min(end, i);  // A constructor's.
      if (i >= end) return;
      if (tokens_[i].Is("operator")) found = i;
      if (i == 0 || !tokens_[i].Is("(") || IsNoName(tokens_[i - 1])) return;
      if (!found || (IsCapital(tokens_[*found].text) && !IsCapital(tokens_[i - 1].text)))
        found = i - 1;  // Macros stand around the name.
    });
    return found;
  }

  std::set<std::string> Names() const {
    if (const auto function = Function())
      return tokens_[*function].Is("operator") ? std::set<std::string>()
                                               : std::set{std::string(tokens_[*function].text)};
    std::set<std::string> names = Has("enum") ? Values() : std::set<std::string>();
    const bool type = Has("enum") || IsClass();
    bool behind = false;  // A name: its value, a width, the bases of a class.
    ForEachOutside([&](size_t i) {
      static constexpr std::array<std::string_view, 6> kEnds = {"=", ",", "[", "{", ":", "final"};
      if (tokens_[i].Is("=") || tokens_[i].Is(":")) behind = true;
      if (tokens_[i].Is(",") && !type) behind = false;
      if (behind || !tokens_[i].IsWord() || tokens_[i].Is("final")) return;
      const auto ends = [&](std::string_view mark) { return tokens_[i + 1].Is(mark); };
      if (i + 1 == tokens_.size() || std::ranges::any_of(kEnds, ends)) names.emplace(tokens_[i].text);
    });
    for (size_t i = 2; i + 1 < tokens_.size(); ++i)  // int (*name)(int)
      if (tokens_[i - 2].Is("(") && tokens_[i - 1].Is("*") && tokens_[i].IsWord() && tokens_[i + 1].Is(")"))
        names.emplace(tokens_[i].text);
    return names;
  }

 private:
  // Of an enum.
  std::set<std::string> Values() const {
    std::set<std::string> names;
    const auto open = std::ranges::find_if(tokens_, [](const Token& token) { return token.Is("{"); });
    for (auto token = open; token != tokens_.end(); ++token)
      if (token->IsWord() && ((token - 1)->Is("{") || (token - 1)->Is(","))) names.emplace(token->text);
    return names;
  }
  size_t Find(std::string_view word) const {
    size_t found = tokens_.size();
    ForEachOutside([&](size_t i) {
      if (found == tokens_.size() && tokens_[i].Is(word) && !(i > 0 && tokens_[i - 1].Is("operator"))) found = i;
    });
    return found;
  }
  // Calls `visit` with the place of each token that is in no parentheses, brackets, braces and template arguments.
  void ForEachOutside(const auto& visit) const {
    int depth = 0, angles = 0;
    for (size_t i = 0; i < tokens_.size(); ++i) {
      const Token& token = tokens_[i];
      const bool closes = token.Is(")") || token.Is("]") || token.Is("}");
      depth -= closes ? 1 : 0;
      if (depth == 0 && angles > 0 && token.Is(">"))
        --angles;
      else if (depth == 0 && angles == 0 && !closes)
        visit(i);
      if (token.Is("(") || token.Is("[") || token.Is("{")) ++depth;
      if (depth == 0 && token.Is("<") && i > 0 && tokens_[i - 1].IsWord() && !tokens_[i - 1].Is("operator")) ++angles;
    }
  }

  Tokens tokens_;
  int begin_ = 0;
};

class Parser {
 public:
  explicit Parser(const Tokens& tokens) : tokens_(tokens) {}

  std::optional<std::vector<Declaration>> Run() {
    Members("");
    if (at_ < tokens_.size() || broken_) return std::nullopt;
    return std::move(found_);
  }

 private:
  // Up to the brace that closes them.
  void Members(const std::string& owner) {
    Head head;
    for (; at_ < tokens_.size() && !tokens_[at_].Is("}"); ++at_) {
      const Token& token = tokens_[at_];
      if (token.Is(";")) {
        Emit(Declaration::Kind::kOther, head, owner);
      } else if (token.Is("{")) {
        Brace(head, owner);
      } else if (token.Is(":") && head.tokens().size() == 1 &&
                 (head.Has("public") || head.Has("protected") || head.Has("private"))) {
        head.Clear();
      } else if (token.Is("(") || token.Is("[")) {
        Copy(head);
      } else {
        head.Add(token);
      }
    }
    if (!head.empty()) Emit(Declaration::Kind::kOther, head, owner);
  }

  void Brace(Head& head, const std::string& owner) {
    const bool type = head.IsClass();
    if (!head.IsScope() && !type) {
      const bool body = !head.IsInitialiser();
      Copy(head);
      if (body) Emit(IsMacro(head) ? Declaration::Kind::kMacro : Declaration::Kind::kFunction, head, owner);
      return;
    }
    const std::set<std::string> names = head.Names();
    if (type) Emit(Declaration::Kind::kOther, head, owner);
    head.Clear();
    ++at_;
    Members(type && !names.empty() ? *names.begin() : owner);
    broken_ |= at_ >= tokens_.size();
  }

  // Up to the mark that closes the one at `at_`, which is the last token then.
  void Copy(Head& head) {
    int depth = 0;
    for (; at_ < tokens_.size(); ++at_) {
      const Token& token = tokens_[at_];
      head.Add(token);
      depth += token.Is("(") || token.Is("[") || token.Is("{")   ? 1
               : token.Is(")") || token.Is("]") || token.Is("}") ? -1
                                                                 : 0;
      if (depth == 0) return;
    }
    broken_ = true;
  }

  // Nothing stands before its name.
  static bool IsMacro(const Head& head) { return head.Function() == 0U && IsCapital(head.tokens().front().text); }

  void Emit(Declaration::Kind kind, Head& head, const std::string& owner) {
    if (head.empty()) return;
    Declaration& one = found_.emplace_back();
    one.kind = kind;
    one.names = head.Names();
    one.owner = owner;
    if (const size_t name = head.Function().value_or(0); name > 1 && head.tokens()[name - 1].Is("::"))
      one.owner = head.tokens()[name - 2].text;
    one.cut_off = at_ >= tokens_.size();
    one.begin = head.begin();
    one.end = tokens_[std::min(at_, tokens_.size() - 1)].line;
    one.words = Mentioned(head.tokens(), one.names);
    if (kind == Declaration::Kind::kMacro) one.arguments = ArgumentsOf(head.tokens());
    head.Clear();
  }

  // Of `TEST_CASE("a slow disk", "[disk]")` the words of the first string.
  static std::set<std::string> ArgumentsOf(const Tokens& tokens) {
    std::set<std::string> words;
    for (size_t i = 2; i < tokens.size() && !tokens[i].Is(")"); ++i) {
      if (tokens[i].IsWord()) words.emplace(tokens[i].text);
      if (tokens[i].kind == Token::Kind::kString) return SourceText(tokens[i].text).Words();
    }
    return words;
  }

  const Tokens& tokens_;
  size_t at_ = 0;
  bool broken_ = false;
  std::vector<Declaration> found_;
};

}  // namespace

SourceText::SourceText(std::string_view text) {
  Tokenizer tokenizer(text);
  tokens_ = tokenizer.Run();
  macros_ = tokenizer.TakeMacros();
  conditions_ = tokenizer.TakeConditions();
}

std::optional<std::vector<Declaration>> SourceText::Declarations() const {
  auto found = Parser(tokens_).Run();
  if (found) found->insert(found->end(), macros_.begin(), macros_.end());
  return found;
}

int SourceText::EndOfBody(int line) const {
  int depth = 0;
  for (auto token = std::ranges::lower_bound(tokens_, line, {}, &Token::line); token != tokens_.end(); ++token) {
    if (token->Is("{"))
      ++depth;
    else if (token->Is("}") && --depth <= 0)
      return depth == 0 ? token->line : line;
  }
  return line;
}

std::set<std::string> SourceText::Words(int begin, int end, const std::set<std::string>& names) const {
  const auto first = std::ranges::lower_bound(tokens_, begin, {}, &Token::line),
             last = std::ranges::upper_bound(tokens_, end, {}, &Token::line);
  return Mentioned({first, last}, names);
}

std::set<std::string> SourceText::Assigned(int begin, int end) const {
  const auto is = [&](size_t i, std::string_view marks) {
    return i < tokens_.size() && tokens_[i].kind == Token::Kind::kMark && marks.contains(tokens_[i].text);
  };
  std::set<std::string> names;
  for (auto token = std::ranges::lower_bound(tokens_, begin, {}, &Token::line);
       token != tokens_.end() && token->line <= end; ++token) {
    const auto i = static_cast<size_t>(token - tokens_.begin());
    const bool declared = i > 0 && tokens_[i - 1].IsWord() && !tokens_[i - 1].Is("else");
    size_t next = i + 1;  // Behind an index.
    if (is(next, "["))
      while (next < tokens_.size() && tokens_[next].line == token->line && !is(next++, "]")) {
      }
    const auto steps = [&](size_t at) { return (is(at, "+") && is(at + 1, "+")) || (is(at, "-") && is(at + 1, "-")); };
    const bool assigned = (is(next, "=") && !is(next + 1, "=")) || (is(next, "+*/%|&^-") && is(next + 1, "=")) ||
                          steps(next) || (i > 1 && steps(i - 2));
    if (token->IsWord() && assigned && !declared) names.emplace(token->text);
  }
  return names;
}

std::set<std::string> SourceText::Words() const { return Mentioned(tokens_, {}); }

}  // namespace csnake::impact

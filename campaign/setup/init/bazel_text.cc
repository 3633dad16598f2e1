#include "campaign/setup/init/bazel_text.h"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <span>

namespace csnake::setup {
namespace {

struct Token {
  enum class Kind : uint8_t { kWord, kString, kSign } kind;
  std::string text;

  bool Is(std::string_view sign) const { return kind == Kind::kSign && text == sign; }
};

bool IsNameCharacter(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }
bool IsSpace(char c) { return std::isspace(static_cast<unsigned char>(c)) != 0; }

// A stray quote spoils no more than its line.
std::string TakeString(std::string_view& text) {
  const char quote = text.front();
  std::string value;
  size_t i = 1;
  for (; i < text.size() && text[i] != quote && text[i] != '\n'; ++i) {
    const bool escaped = text[i] == '\\' && i + 1 < text.size();
    const char c = escaped ? text[++i] : text[i];
    value += escaped && std::string_view("nrt").contains(c) ? '\n' : c;
  }
  text.remove_prefix(std::min(i + 1, text.size()));
  return value;
}

std::vector<Token> TokensOf(std::string_view text) {
  std::vector<Token> tokens;
  while (!text.empty()) {
    const auto word = static_cast<size_t>(std::ranges::find_if_not(text, IsNameCharacter) - text.begin());
    if (text.front() == '#') {
      text.remove_prefix(std::min(text.find('\n'), text.size()));
    } else if (word > 0) {
      tokens.push_back({Token::Kind::kWord, std::string(text.substr(0, word))});
      text.remove_prefix(word);
    } else if (text.front() == '"' || text.front() == '\'') {
      tokens.push_back({Token::Kind::kString, TakeString(text)});
    } else {
      if (!IsSpace(text.front())) tokens.push_back({Token::Kind::kSign, std::string(1, text.front())});
      text.remove_prefix(1);
    }
  }
  return tokens;
}

// The tokens between the bracket at `open` and its partner.
std::span<const Token> Inside(std::span<const Token> tokens, size_t open) {
  int depth = 0;
  size_t end = open;
  for (; end < tokens.size(); ++end) {
    if (tokens[end].Is("(") || tokens[end].Is("[")) ++depth;
    if ((tokens[end].Is(")") || tokens[end].Is("]")) && --depth == 0) break;
  }
  return tokens.subspan(open + 1, end - open - 1);
}

bool IsCall(std::span<const Token> tokens, size_t at) {
  return at + 1 < tokens.size() && tokens[at].kind == Token::Kind::kWord && tokens[at + 1].Is("(");
}

// The tokens of `name = ...` among the arguments of a call.
std::span<const Token> Argument(std::span<const Token> arguments, std::string_view name) {
  size_t begin = 0;
  for (size_t i = 0; i <= arguments.size(); ++i) {
    if (i < arguments.size() && (arguments[i].Is("(") || arguments[i].Is("[")))
      i = std::min(i + Inside(arguments, i).size() + 1, arguments.size() - 1);
    if (i < arguments.size() && !arguments[i].Is(",")) continue;
    const auto one = arguments.subspan(begin, i - begin);
    if (one.size() > 2 && one[0].text == name && one[1].Is("=")) return one.subspan(2);
    begin = i + 1;
  }
  return {};
}

std::vector<std::string> StringsOf(std::span<const Token> tokens) {
  std::vector<std::string> strings;
  for (const Token& token : tokens)
    if (token.kind == Token::Kind::kString) strings.push_back(token.text);
  return strings;
}

// Empty when it is computed.
std::string NameIn(std::span<const Token> arguments) {
  const auto name = Argument(arguments, "name");
  return name.size() == 1 && name[0].kind == Token::Kind::kString ? name[0].text : "";
}

}  // namespace

std::vector<BazelTest> BazelTests(std::string_view text) {
  const std::vector<Token> tokens = TokensOf(text);
  std::vector<BazelTest> tests;
  for (size_t i = 0; i < tokens.size(); ++i) {
    if (!IsCall(tokens, i) || !tokens[i].text.ends_with("cc_test")) continue;
    const auto arguments = Inside(tokens, i + 1);
    i += arguments.size() + 1;
    // `bazel build //...` leaves out what is manual.
    if (NameIn(arguments).empty() || std::ranges::contains(StringsOf(Argument(arguments, "tags")), "manual")) continue;
    tests.push_back({.name = NameIn(arguments),
                     .sources = StringsOf(Argument(arguments, "srcs")),
                     .deps = StringsOf(Argument(arguments, "deps")),
                     .args = StringsOf(Argument(arguments, "args"))});
    for (std::string& source : tests.back().sources)
      if (source.starts_with(':')) source.erase(0, 1);
  }
  return tests;
}

std::string BazelWorkspace(std::string_view text) {
  const std::vector<Token> tokens = TokensOf(text);
  for (size_t i = 0; i < tokens.size(); ++i)
    if (IsCall(tokens, i) && tokens[i].text == "workspace") return NameIn(Inside(tokens, i + 1));
  return "";
}

}  // namespace csnake::setup

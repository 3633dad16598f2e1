#include "cli/project_text.h"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <sstream>
#include <utility>

namespace csnake::cli {
namespace {

using Variables = std::map<std::string, std::string, std::less<>>;
constexpr size_t kNone = std::string_view::npos;
constexpr size_t kExpandedMax = 256 << 10;  // Variables that refer to each other can grow exponentially.
constexpr int kNestingMax = 8;

// --- CMake, Meson and C: words, strings and calls ---

enum class Language : uint8_t { kCmake, kMeson, kC };

struct Token {
  enum class Kind : uint8_t { kWord, kString, kSign } kind;
  std::string text;

  bool Is(std::string_view sign) const { return kind == Kind::kSign && text == sign; }
};

bool IsNameCharacter(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }
bool IsSpace(char c) { return std::isspace(static_cast<unsigned char>(c)) != 0; }

void SkipPast(std::string_view& text, std::string_view end) {
  const size_t at = text.find(end);
  text.remove_prefix(at == kNone ? text.size() : at + end.size());
}

// Only CMake has strings of several lines. Elsewhere a stray quote spoils no more than its line.
std::string TakeString(std::string_view& text, Language language) {
  const char quote = text.front();
  std::string value;
  size_t i = 1;
  for (; i < text.size() && text[i] != quote && (text[i] != '\n' || language == Language::kCmake); ++i) {
    const bool escaped = text[i] == '\\' && i + 1 < text.size();
    const char c = escaped ? text[++i] : text[i];
    value += escaped && std::string_view("nrt").contains(c) ? '\n' : c;
  }
  text.remove_prefix(std::min(i + 1, text.size()));
  return value;
}

std::vector<Token> TokensOf(std::string_view text, Language language) {
  const auto in_word = [&](char c) {
    return language == Language::kCmake ? !IsSpace(c) && !std::string_view("()\"#").contains(c) : IsNameCharacter(c);
  };
  std::vector<Token> tokens;
  while (!text.empty()) {
    auto word = static_cast<size_t>(std::ranges::find_if_not(text, in_word) - text.begin());
    if (text.starts_with(language == Language::kC ? "//" : "#")) {
      SkipPast(text, "\n");
    } else if (language == Language::kC && text.starts_with("/*")) {
      SkipPast(text, "*/");
    } else if (word > 0) {
      if (text[word - 1] == '\\' && word < text.size()) ++word;  // An escaped quote begins no string.
      tokens.push_back({Token::Kind::kWord, std::string(text.substr(0, word))});
      text.remove_prefix(word);
    } else if (text.front() == '"' || text.front() == '\'') {
      tokens.push_back({Token::Kind::kString, TakeString(text, language)});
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

std::vector<std::string> WordsOf(const std::string& text) {
  std::istringstream in(text);
  return {std::istream_iterator<std::string>(in), {}};
}

void Append(std::string& to, std::string_view more) {
  if (to.size() + more.size() < kExpandedMax) to.append(" ").append(more);
}

// --- Variables, as CMake and make spell them ---

// The length of "$(...)" or "${...}" at the beginning of `text`.
size_t ReferenceLength(std::string_view text) {
  int depth = 0;
  for (size_t i = 1; i < text.size(); ++i) {
    if (text[i] == '(' || text[i] == '{') ++depth;
    if ((text[i] == ')' || text[i] == '}') && --depth == 0) return i + 1;
  }
  return text.size();
}

// A function of make gives its last argument, and "$(A:.c=.o)" gives A: both keep the stems of the files.
void Expand(std::string_view text, const Variables& variables, int nesting, size_t& steps, std::string& out) {
  while (!text.empty() && ++steps < kExpandedMax) {
    const size_t length = text.starts_with("$(") || text.starts_with("${") ? ReferenceLength(text) : 1;
    const std::string_view inside = length > 3 && nesting < kNestingMax ? text.substr(2, length - 3) : "";
    if (length == 1) {
      out += text.front();
    } else if (const size_t space = inside.find(' '); space != kNone) {
      const size_t comma = inside.rfind(',');
      Expand(inside.substr((comma == kNone ? space : comma) + 1), variables, nesting + 1, steps, out);
    } else if (const auto found = variables.find(inside.substr(0, inside.find(':'))); found != variables.end()) {
      const std::string_view value = found->second;
      Expand(value.substr(std::min(value.find_first_not_of(" \t"), value.size())), variables, nesting + 1, steps, out);
    }
    text.remove_prefix(length);
  }
}

std::vector<std::string> Expanded(std::string_view text, const Variables& variables) {
  std::string out;
  size_t steps = 0;
  Expand(text, variables, 0, steps, out);
  return WordsOf(out);
}

// --- CMake ---

struct CmakeCall {
  std::string name;  // In lower case.
  std::vector<std::string> arguments;
};

std::vector<CmakeCall> CmakeCalls(std::string_view text) {
  const std::vector<Token> tokens = TokensOf(text, Language::kCmake);
  std::vector<CmakeCall> calls;
  for (size_t i = 0; i < tokens.size(); ++i) {
    if (!IsCall(tokens, i)) continue;
    CmakeCall call{tokens[i].text, {}};
    for (char& c : call.name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    for (const Token& token : Inside(tokens, i + 1)) call.arguments.push_back(token.text);
    i += call.arguments.size() + 1;
    if (!call.arguments.empty()) calls.push_back(std::move(call));
  }
  return calls;
}

std::vector<std::string> Expanded(std::span<const std::string> arguments, const Variables& variables) {
  std::string text;
  for (const std::string& argument : arguments) Append(text, argument);
  return Expanded(text, variables);
}

// The functions and macros that add a program.
std::set<std::string> WrappersIn(const std::vector<CmakeCall>& calls) {
  std::set<std::string> wrappers;
  const CmakeCall* definition = nullptr;
  for (const CmakeCall& call : calls) {
    if (call.name == "function" || call.name == "macro") definition = &call;
    if (call.name == "add_executable" && definition != nullptr && definition->arguments.size() > 1 &&
        call.arguments[0] == "${" + definition->arguments[1] + "}")
      wrappers.insert(definition->arguments[0]);
  }
  return wrappers;
}

// --- Bazel, whose words and strings are those of Meson ---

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

// --- make ---

struct Makefile {
  Variables variables;
  std::vector<std::pair<std::string, std::string>> rules;  // Targets and their prerequisites.
};

void AddLine(std::string line, Makefile& makefile) {
  line.resize(std::min(line.find('#'), line.size()));
  const size_t sign = line.find_first_of(":=");
  if (sign == kNone) return;
  const size_t after = line.find_first_not_of(':', sign);
  if (after == kNone) return;
  if (line[after] != '=') {
    makefile.rules.emplace_back(line.substr(0, sign), line.substr(after));
    return;
  }
  const bool adds = sign > 0 && line[sign - 1] == '+';
  const auto names = WordsOf(line.substr(0, adds || (sign > 0 && line[sign - 1] == '?') ? sign - 1 : sign));
  if (names.empty()) return;
  if (adds || !makefile.variables.contains(names.back()))
    Append(makefile.variables[names.back()], line.substr(after + 1));
}

Makefile ReadMakefile(std::string_view text) {
  Makefile makefile;
  std::string whole;
  std::istringstream in{std::string(text)};
  for (std::string line; std::getline(in, line);) {
    whole += line;
    if (whole.ends_with('\\')) {
      whole.back() = ' ';
      continue;
    }
    if (!whole.starts_with('\t')) AddLine(whole, makefile);
    whole.clear();
  }
  return makefile;
}

}  // namespace

std::vector<BuildTarget> CmakeTargets(std::string_view text, const std::string& project) {
  Variables variables = {{"PROJECT_NAME", project}, {"CMAKE_PROJECT_NAME", project}};
  const std::vector<CmakeCall> calls = CmakeCalls(text);
  const std::set<std::string> wrappers = WrappersIn(calls);
  std::vector<BuildTarget> targets;
  for (const auto& [name, arguments] : calls) {
    const std::vector<std::string> words = Expanded(arguments, variables);
    const size_t first = name == "list" || name == "file" ? 1 : 0;  // list(APPEND name ...), file(GLOB name ...)
    if (words.size() <= first || Expanded(arguments[0], variables).empty()) continue;
    const auto rest = std::span(words).subspan(first + 1);
    if (name == "set" || first == 1) {
      if (name == "set") variables.erase(words[0]);
      for (const std::string& word : rest) Append(variables[words[first]], word);
    } else if (name.ends_with("_executable") || name.ends_with("_binary") || wrappers.contains(name)) {
      targets.push_back({words[0], {rest.begin(), rest.end()}});
      if (name != "add_executable") targets.back().sources.push_back(words[0] + ".o");
    } else if (const auto target = std::ranges::find(targets, words[0], &BuildTarget::path); target != targets.end()) {
      if (name == "target_sources") target->sources.insert(target->sources.end(), rest.begin(), rest.end());
      const auto renamed = std::ranges::find(rest, "OUTPUT_NAME");
      if (rest.end() - renamed > 1) target->path = renamed[1];
    }
  }
  return targets;
}

std::string CmakeProject(std::string_view text) {
  for (const auto& [name, arguments] : CmakeCalls(text))
    if (name == "project") return arguments[0];
  return "";
}

std::string CmakeProgramFolder(std::string_view text) {
  constexpr std::string_view kBuildFolder = "_BINARY_DIR}";
  for (const auto& [name, arguments] : CmakeCalls(text)) {
    if (name != "set" || arguments.size() < 2) continue;
    if (arguments[0] != "CMAKE_RUNTIME_OUTPUT_DIRECTORY" && arguments[0] != "EXECUTABLE_OUTPUT_PATH") continue;
    if (const size_t at = arguments[1].find(kBuildFolder); at != kNone)
      return "." + arguments[1].substr(at + kBuildFolder.size());
  }
  return "";
}

std::vector<BuildTarget> MesonTargets(std::string_view text) {
  const std::vector<Token> tokens = TokensOf(text, Language::kMeson);
  Variables variables;
  const auto strings = [&](std::span<const Token> some) {
    std::string all;
    for (const Token& token : some) {
      if (token.kind == Token::Kind::kString) Append(all, token.text);
      if (token.kind == Token::Kind::kWord && variables.contains(token.text)) Append(all, variables[token.text]);
    }
    return all;
  };
  std::vector<BuildTarget> targets;
  for (size_t i = 0; i + 3 < tokens.size(); ++i) {
    if (IsCall(tokens, i) && tokens[i].text == "executable" && tokens[i + 2].kind == Token::Kind::kString)
      targets.push_back({tokens[i + 2].text, WordsOf(strings(Inside(tokens, i + 1).subspan(1)))});
    const size_t equals = tokens[i + 1].Is("+") ? i + 2 : i + 1;
    if (tokens[i].kind != Token::Kind::kWord || !tokens[equals].Is("=")) continue;
    const size_t open = IsCall(tokens, equals + 1) && tokens[equals + 1].text == "files" ? equals + 2 : equals + 1;
    if (tokens[open].Is("[") || tokens[open].Is("(")) {
      const std::string more = strings(Inside(tokens, open));
      Append(variables[tokens[i].text], more);
    }
  }
  return targets;
}

std::vector<BazelTarget> BazelTargets(std::string_view text) {
  const std::vector<Token> tokens = TokensOf(text, Language::kMeson);
  std::vector<BazelTarget> targets;
  for (size_t i = 0; i < tokens.size(); ++i) {
    const bool test = tokens[i].text.ends_with("cc_test");
    if (!IsCall(tokens, i) || (!test && !tokens[i].text.ends_with("cc_binary"))) continue;
    const auto arguments = Inside(tokens, i + 1);
    i += arguments.size() + 1;
    // `bazel build //...` leaves out what is manual.
    if (NameIn(arguments).empty() || !Argument(arguments, "linkshared").empty() ||
        std::ranges::count(StringsOf(Argument(arguments, "tags")), "manual") > 0)
      continue;
    targets.push_back({.program = {NameIn(arguments), StringsOf(Argument(arguments, "srcs"))},
                       .test = test,
                       .deps = StringsOf(Argument(arguments, "deps")),
                       .args = StringsOf(Argument(arguments, "args"))});
    for (std::string& source : targets.back().program.sources)
      if (source.starts_with(':')) source.erase(0, 1);
  }
  return targets;
}

std::string BazelWorkspace(std::string_view text) {
  const std::vector<Token> tokens = TokensOf(text, Language::kMeson);
  for (size_t i = 0; i < tokens.size(); ++i)
    if (IsCall(tokens, i) && tokens[i].text == "workspace") return NameIn(Inside(tokens, i + 1));
  return "";
}

std::vector<BuildTarget> AutomakeTargets(std::string_view text) {
  const Variables variables = ReadMakefile(text).variables;
  std::vector<BuildTarget> targets;
  for (const auto& [name, value] : variables) {
    if (!name.ends_with("_PROGRAMS") || name.starts_with("check_") || name.starts_with("EXTRA_")) continue;
    for (const std::string& path : Expanded(value, variables)) {
      std::string canonical = path;
      std::ranges::replace_if(canonical, [](char c) { return !IsNameCharacter(c); }, '_');
      const auto sources = variables.find(canonical + "_SOURCES");
      targets.push_back({path, Expanded(sources == variables.end() ? path + ".c" : sources->second, variables)});
    }
  }
  return targets;
}

std::vector<BuildTarget> MakefileTargets(std::string_view text) {
  const Makefile makefile = ReadMakefile(text);
  std::vector<BuildTarget> targets;
  for (const auto& [names, prerequisites] : makefile.rules)
    for (const std::string& path : Expanded(names, makefile.variables))
      if (!path.substr(path.rfind('/') + 1).contains('.') && !path.contains('%'))
        targets.push_back({path, Expanded(prerequisites, makefile.variables)});
  return targets;
}

bool SetsVariable(std::string_view makefile, const std::string& name) {
  const Variables variables = ReadMakefile(makefile).variables;
  const auto found = variables.find(name);
  return found != variables.end() && !WordsOf(found->second).empty();
}

void AddSource(std::string_view text, store::Outline& outline) {
  const std::vector<Token> tokens = TokensOf(text, Language::kC);
  for (size_t i = 0; i < tokens.size(); ++i) {
    if (tokens[i].kind == Token::Kind::kString) outline.texts.insert(tokens[i].text);
    if (!IsCall(tokens, i)) continue;
    outline.calls.insert(tokens[i].text);
    // gflags makes the name of an option from a macro's argument.
    if (tokens[i].text.starts_with("DEFINE_") && i + 2 < tokens.size()) outline.texts.insert(tokens[i + 2].text);
  }
}

}  // namespace csnake::cli

#include "campaign/impact/changes.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "campaign/impact/line_diff.h"

namespace csnake::impact {
namespace {

// Each changed declaration is followed through all sources, and so many would concern most of them anyway.
constexpr size_t kFollowedLinesMax = 20'000;

// The name of the preprocessor's directive in a line of code; empty for another line.
std::string_view DirectiveOf(std::string_view code) {
  if (!code.starts_with('#')) return "";
  code.remove_prefix(std::min(code.find_first_not_of("# \t"), code.size()));
  return code.substr(0, code.find_first_not_of("abcdefghijklmnopqrstuvwxyz"));
}

// What stands between declarations and changes none of them, provided that the code compiles. The build record tells
// whether an `#include` brought other files.
bool IsFrame(std::string_view code) {
  return code.find_first_not_of("{}; \t") == std::string_view::npos || code == "public:" || code == "protected:" ||
         code == "private:" || DirectiveOf(code) == "include";
}

// These may change what any line of the file means.
bool ConcernsAll(std::string_view code) {
  const std::string_view directive = DirectiveOf(code);
  return (code.starts_with('#') && directive != "include" && directive != "define") ||
         (code.starts_with("namespace") && !code.contains(';')) || code.starts_with("using namespace") ||
         code == "extern \"C\" {";
}

// Adds the functions with fault points that hold one of `numbers`, and returns the other lines that need following.
// Every run and trial enters main, and what it does there may decide all that follows, so main concerns everything.
std::set<int> AddHooked(const std::string& file, const std::string& text, std::set<int> numbers,
                        const Hooked& functions, Changes& changes) {
  const std::vector<std::string> code = CodeLines(text);
  const auto code_of = [&](int line) { return std::string_view(code.at(static_cast<size_t>(line - 1))); };
  const std::vector<Extent> hooked = functions.In(file, SourceText(text));
  const auto is_hooked = [&](int line) {
    return std::ranges::any_of(hooked, [&](const Extent& extent) { return extent.Holds(line); });
  };
  const auto wide =
      std::ranges::find_if(numbers, [&](int line) { return ConcernsAll(code_of(line)) && !is_hooked(line); });
  const int cause_of_all = wide == numbers.end() ? 0 : *wide;
  if (cause_of_all != 0)
    for (int line = 1; line <= std::ssize(code); ++line) numbers.insert(line);
  std::set<int> others;
  for (const int line : numbers) {
    for (const Extent& extent : hooked)
      if (extent.Holds(line) && changes.functions.insert(extent.function).second && extent.function == "main")
        changes.Merge({.everything = file + ":" + std::to_string(cause_of_all != 0 ? cause_of_all : line) +
                                     " changed, and main depends on it"});
    // A macro outlives the function in which it is defined.
    const bool inside = is_hooked(line) && DirectiveOf(code_of(line)) != "define";
    if (!inside && !ConcernsAll(code_of(line))) others.insert(line);
  }
  return others;
}

// Leaves out what is only frame. Within a declaration a brace or an `#include` is code like any other.
void DropFrame(const std::string& text, std::set<int>& numbers) {
  const std::vector<std::string> code = CodeLines(text);
  const std::vector<Declaration> declarations = SourceText(text).Declarations().value_or(std::vector<Declaration>());
  std::erase_if(numbers, [&](int line) {
    const std::string& one = code.at(static_cast<size_t>(line - 1));
    return one.empty() || (IsFrame(one) && std::ranges::none_of(declarations, [&](const Declaration& declaration) {
                             return declaration.begin <= line && line <= declaration.end;
                           }));
  });
}

// The words of the changed lines.
struct Written {
  std::set<std::string> assigned, mentioned;

  void Add(const std::string& text, const std::set<int>& numbers) {
    const SourceText tokens(text);
    for (const int line : numbers) {
      assigned.merge(tokens.Assigned(line, line));
      mentioned.merge(tokens.Words(line, line, {}));
    }
  }
};

void AddUsers(const Users& users, const ChangedLines& lines, const Written& written, Changes& changes) {
  const Used used = users.Of(lines);
  changes.Merge({.functions = used.functions,
                 .readers = users.ReadersOf(written.assigned, written.mentioned),
                 .tests = used.tests,
                 .everything = used.unknown});
  if (!used.to_main.empty()) changes.Merge({.everything = used.to_main + " changed, and main depends on it"});
  for (const std::string& function : changes.functions) changes.callers[function] = users.CallersOf(function);
  if (!changes.tests.empty()) changes.all_tests = users.Tests();
}

}  // namespace

void Changes::Merge(const Changes& other) {
  functions.insert(other.functions.begin(), other.functions.end());
  readers.insert(other.readers.begin(), other.readers.end());
  for (const auto& [function, names] : other.callers) callers[function].insert(names.begin(), names.end());
  tests.insert(other.tests.begin(), other.tests.end());
  all_tests.insert(other.all_tests.begin(), other.all_tests.end());
  if (everything.empty()) everything = other.everything;
}

Changes ChangesIn(const ChangedLines& lines, const model::Catalogue& catalogue, const Sources& sources) {
  Changes changes;
  ChangedLines others;
  const Hooked hooked(catalogue);
  Written written;
  size_t followed = 0;
  for (const auto& [file, numbers] : lines) {
    if (numbers.empty()) continue;
    const std::optional<std::string> text = sources.text_of(file);
    if (!text) return {.everything = "the text of " + file + " that was compiled is not to be had"};
    std::set<int> rest = AddHooked(file, *text, numbers, hooked, changes);
    written.Add(*text, numbers);
    followed += rest.size();
    if (followed > kFollowedLinesMax) return {.everything = "the change is too large to follow, at " + file};
    DropFrame(*text, rest);
    if (!rest.empty()) others[file] = std::move(rest);
  }
  if (!others.empty() || !changes.functions.empty()) AddUsers(Users(sources, hooked), others, written, changes);
  return changes;
}

}  // namespace csnake::impact

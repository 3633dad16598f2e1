// Edits of the triage file. They change single lines of its text, so that comments and layout stay.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "config/input/limits.h"
#include "config/input/text.h"
#include "store/committed/internal/triage_file.h"
#include "store/committed/triage.h"

namespace csnake::store {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr size_t kNone = std::string_view::npos;
constexpr std::string_view kHeading =
    "# Decisions about findings: `csnake triage` adds, changes and removes them, one a line. Your comments stay.\n";

// A decision stands on one line, in UTF-8.
Decision AsWritten(Decision decision) {
  for (std::string* text : {&decision.reason, &decision.owner}) {
    *text = input::AsUtf8(*text);
    std::ranges::replace_if(*text, [](unsigned char c) { return c < ' '; }, ' ');
  }
  return decision;
}

std::string Quoted(const std::string& text) {
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') quoted += '\\';
    quoted += c;
  }
  return quoted + "\"";
}

std::string ToText(const Decision& decision) {
  std::string text = "{id: " + decision.id + ", state: " + std::string(ToName(decision.state)) +
                     ", reason: " + Quoted(decision.reason);
  if (!decision.owner.empty()) text += ", owner: " + Quoted(decision.owner);
  if (!decision.expires.empty()) text += ", expires: " + decision.expires;
  return text + "}";
}

// The offset behind the brace that closes the one at `begin`; kNone when they do not both stand in this line.
size_t EndOfBraces(std::string_view line, size_t begin) {
  if (begin >= line.size() || line[begin] != '{') return kNone;
  char quote = 0, before = ' ';  // A quote opens a text only where a value may begin: not in "it's".
  for (size_t i = begin; i < line.size(); ++i) {
    if ((quote == '"' && line[i] == '\\') || (quote == '\'' && line.substr(i, 2) == "''"))
      ++i;
    else if (quote != 0)
      quote = line[i] == quote ? char{0} : quote;
    else if ((line[i] == '"' || line[i] == '\'') && (before == ':' || before == ',' || before == '{'))
      quote = line[i];
    else if (line[i] == '}')
      return i + 1;
    if (line[i] != ' ' && line[i] != '\t') before = line[i];
  }
  return kNone;
}

char FirstOf(std::string_view line) { return line[std::min(line.find_first_not_of(" \t"), line.size() - 1)]; }
bool IsEmptyOrComment(std::string_view line) { return FirstOf(line) == '\n' || FirstOf(line) == '#'; }

// The lines of a file, each with its "\n". An edit adds text to a line or empties it, so line numbers stay valid.
class Editor {
 public:
  Editor(std::string_view text, const TriageFile& file, const std::string& name) : file_(file), name_(name) {
    for (size_t begin = 0; begin < text.size();) {
      const size_t end = std::min(text.find('\n', begin), text.size());
      lines_.push_back(std::string(text.substr(begin, end - begin)) + "\n");
      begin = end + 1;
    }
    above_.resize(lines_.size() + 1);
  }

  // Replaces the entry at `index`, or removes it when there is no `decision`.
  Result<void> Change(size_t index, const std::optional<Decision>& decision) {
    if (auto good = CheckDashes(); !good) return good;
    const input::Position at = file_.list.Items()[index].Mark();
    const size_t line = at.line - 1, begin = at.column - 1, end = EndOfBraces(lines_[line], begin);
    if (end == kNone || lines_[line].find_first_not_of(" \t-") != begin)
      return input::At(name_, at,
                       "write the decision about " + file_.decisions[index].id +
                           " in braces on one line, then csnake can change it without touching your comments: - " +
                           ToText(AsWritten(file_.decisions[index])));
    if (decision) lines_[line].replace(begin, end - begin, ToText(*decision));
    if (!decision) removed_.insert({DashOf(index), line});
    return {};
  }

  // Each goes before the first entry with a larger id and the comments above that, or else after the last entry.
  Result<void> Add(const std::map<std::string, Decision>& added) {
    if (added.empty()) return {};
    if (auto good = CheckDashes(); !good) return good;
    const size_t count = file_.decisions.size(), end = count == 0 ? OpenList() : EndOfList();
    const std::string indent = count == 0 ? "  " : lines_[DashOf(0)].substr(0, lines_[DashOf(0)].find('-'));
    size_t next = 0, line = count == 0 ? end : TopOf(0);
    for (const auto& [id, decision] : added) {
      while (next < count && file_.decisions[next].id < id) line = ++next == count ? end : TopOf(next);
      above_[line] += indent + "- " + ToText(decision) + "\n";
    }
    return {};
  }

  std::string Text() const {
    std::string text;
    for (size_t i = 0; i < lines_.size(); ++i) text += above_[i] + (removed_.contains(i) ? "" : lines_[i]);
    return text + above_.back();
  }

 private:
  Result<void> CheckDashes() const {
    const input::Position root = file_.root.Mark(), list = file_.list.Mark();
    const bool in_braces = file_.root.IsMap() && lines_[root.line - 1][root.column - 1] == '{';
    if (!in_braces && (file_.decisions.empty() || lines_[list.line - 1][list.column - 1] == '-')) return {};
    return input::At(name_, in_braces ? root : list,
                     "csnake changes this file line by line, so write `version: 1` and `findings:` on lines of their "
                     "own, and below them each decision on one line: - {id: ..., state: ..., reason: ...}");
  }

  size_t DashOf(size_t index) const {
    size_t line = file_.list.Items()[index].Mark().line - 1;
    while (line > 0 && FirstOf(lines_[line]) != '-') --line;
    return line;
  }

  size_t TopOf(size_t index) const {
    size_t line = DashOf(index);
    while (line > 0 && FirstOf(lines_[line - 1]) == '#') --line;
    return line;
  }

  // The line behind the content that begins in `first`. It ends before the next key or the end of the document.
  size_t EndOfContent(size_t first) const {
    size_t end = first + 1;
    while (end < lines_.size() && !lines_[end].starts_with("---") && !lines_[end].starts_with("...")) ++end;
    for (const input::Member& member : file_.root.Members())
      if (const size_t key = member.key.Mark().line - 1; key > first) end = std::min(end, key);
    while (end > first + 1 && IsEmptyOrComment(lines_[end - 1])) --end;
    return end;
  }

  size_t EndOfList() const { return EndOfContent(DashOf(file_.decisions.size() - 1)); }

  // Makes room for a first entry, and returns its line.
  size_t OpenList() {
    if (!file_.root.IsMap()) {
      const bool blank = std::ranges::all_of(lines_, [](const std::string& line) { return FirstOf(line) == '\n'; });
      above_.back() = std::string(blank ? kHeading : "") + "version: 1\nfindings:\n";
      return lines_.size();
    }
    if (!file_.list) {
      const size_t end = EndOfContent(file_.root.Mark().line - 1);
      above_[end] = "findings:\n";
      return end;
    }
    const input::Position at = file_.list.Mark();
    std::string& line = lines_[at.line - 1];
    for (const std::string_view nothing : {"[]", "[ ]", "null", "~"})
      if (line.compare(std::min<size_t>(at.column - 1, line.size()), nothing.size(), nothing) == 0) {
        const size_t begin = line.substr(0, at.column - 1).find_last_not_of(' ') + 1;
        line.erase(begin, at.column - 1 + nothing.size() - begin);
        break;
      }
    return at.line;
  }

  const TriageFile& file_;
  const std::string& name_;
  std::vector<std::string> lines_;
  std::vector<std::string> above_;  // New lines before each line, and at the end.
  std::set<size_t> removed_;
};

// What a file shall hold after some edits.
struct Plan {
  std::map<size_t, std::optional<Decision>> changed = {};  // By the index of the entry; absent: it is removed.
  std::map<std::string, Decision> added = {};
};

std::map<std::string, size_t> IndexOf(const TriageFile& file) {
  std::map<std::string, size_t> index;
  for (size_t i = 0; i < file.decisions.size(); ++i) index.emplace(file.decisions[i].id, i);
  return index;
}

bool Holds(std::vector<Decision> read, const TriageFile& before, const Plan& plan) {
  std::vector<Decision> wanted;
  for (size_t i = 0; i < before.decisions.size(); ++i) {
    const auto change = plan.changed.find(i);
    const std::optional<Decision> one = change == plan.changed.end() ? before.decisions[i] : change->second;
    if (one) wanted.push_back(*one);
  }
  for (const auto& [id, decision] : plan.added) wanted.push_back(decision);
  std::ranges::sort(read, {}, &Decision::id);
  std::ranges::sort(wanted, {}, &Decision::id);
  return read == wanted;
}

// YAML has more layouts than the editor knows, so its result counts only when it reads as it should.
Result<std::string> Apply(std::string_view bytes, const TriageFile& file, const Plan& plan, const std::string& name) {
  if (plan.changed.empty() && plan.added.empty()) return std::string(bytes);
  const auto before = input::Decode(bytes, name, input::kYamlBytesMax);
  if (!before) return std::unexpected(before.error());
  Editor editor(before->text, file, name);
  for (const auto& [index, decision] : plan.changed)
    if (auto good = editor.Change(index, decision); !good) return std::unexpected(good.error());
  if (auto good = editor.Add(plan.added); !good) return std::unexpected(good.error());
  auto after = input::Encode({editor.Text(), before->encoding});
  const auto read = DecisionsFromText(after, name);
  if (read && Holds(*read, file, plan)) return after;
  return Fail(Code::kInvalidArgument,
              name + " is left as it is, because it would not read as intended after this change" +
                  (read ? "" : " (" + read.error().message + ")") + "; make the change in an editor");
}

}  // namespace

Result<std::string> ChangeDecisions(std::string_view text, std::span<const Change> changes, const std::string& name) {
  const auto file = ReadTriageFile(text, name);
  if (!file) return std::unexpected(file.error());
  const auto index = IndexOf(*file);
  Plan plan;
  for (const auto& [id, decision] : changes) {
    if (const std::string wrong = decision ? Complaint(*decision) : ""; !wrong.empty())
      return Fail(Code::kInvalidArgument, "a decision " + wrong);
    if (const auto known = index.find(id); known != index.end())
      plan.changed[known->second] = decision.transform(AsWritten);
    else if (decision)
      plan.added[id] = AsWritten(*decision);
    else if (plan.added.erase(id) == 0)
      return Fail(Code::kNotFound, std::string(name).append(" has no decision about ").append(id));
  }
  return Apply(text, *file, plan, name);
}

Result<std::string> SetDecision(std::string_view text, const Decision& decision, const std::string& name) {
  return ChangeDecisions(text, std::vector<Change>{{decision.id, decision}}, name);
}

Result<std::string> RemoveDecision(std::string_view text, std::string_view id, const std::string& name) {
  return ChangeDecisions(text, std::vector<Change>{{std::string(id), std::nullopt}}, name);
}

Result<std::string> RenameDecisions(std::string_view text, std::span<const std::pair<std::string, std::string>> ids,
                                    const std::string& name) {
  const auto file = ReadTriageFile(text, name);
  if (!file) return std::unexpected(file.error());
  auto index = IndexOf(*file);
  Plan plan;
  for (const auto& [before, after] : ids) {
    const auto known = index.find(before);
    if (known == index.end() || !index.emplace(after, known->second).second) continue;
    Decision decision = AsWritten(file->decisions[known->second]);
    decision.id = after;
    plan.changed[known->second] = std::move(decision);
    index.erase(known);
  }
  return Apply(text, *file, plan, name);
}

}  // namespace csnake::store

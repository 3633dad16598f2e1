#include "report/score/truth.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <string_view>

#include "config/input/fields.h"
#include "config/input/limits.h"
#include "config/input/read.h"
#include "config/input/text.h"

namespace csnake::score {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;

using Tags = std::map<std::string, std::set<Place>>;

// Whether a statement may go on in the line after this one.
bool GoesOn(std::string line) {
  line.resize(std::min(line.find("//"), line.size()));
  const size_t begin = line.find_first_not_of(" \t"), end = line.find_last_not_of(" \t\r");
  if (begin == std::string::npos || line[begin] == '#') return false;
  for (const std::string_view word :
       {"if ", "if(", "for ", "for(", "while ", "while(", "else", "do", "case ", "default"})
    if (std::string_view(line).substr(begin).starts_with(word) && line[end] == ')') return false;
  return std::string_view(";{}:").find(line[end]) == std::string_view::npos;
}

void ReadTags(const fs::path& file, const std::string& relative, Tags& tags) {
  static constexpr std::string_view kMark = "[truth: ";
  std::ifstream in(file);
  std::string line;
  int first = 1;  // Of the statement: the compiler places it there, a formatter the comment at its end.
  for (int number = 1; std::getline(in, line); ++number) {
    for (size_t at = line.find(kMark); at != std::string::npos; at = line.find(kMark, at + 1)) {
      const size_t begin = at + kMark.size();
      const size_t end = line.find(']', begin);
      if (end == std::string::npos) continue;
      for (int place = first; place <= number; ++place) tags[line.substr(begin, end - begin)].insert({relative, place});
    }
    if (!GoesOn(line)) first = number + 1;
  }
}

Tags FindTags(const std::string& root) {
  Tags tags;
  const fs::path top = fs::exists(fs::path(root) / "src") ? fs::path(root) / "src" : fs::path(root);
  std::error_code ignored;
  for (const auto& entry :
       fs::recursive_directory_iterator(top, fs::directory_options::skip_permission_denied, ignored)) {
    static const std::set<std::string> kSources = {".h", ".hh", ".hpp", ".c", ".cc", ".cpp", ".cxx"};
    if (entry.is_regular_file() && kSources.contains(entry.path().extension().string()))
      ReadTags(entry.path(), entry.path().lexically_relative(root).string(), tags);
  }
  return tags;
}

std::set<Place> ReadPlaces(input::Fields& fields, const char* key, const Tags& tags) {
  std::set<Place> places;
  for (const std::string& tag : fields.Texts(key)) {
    if (const auto found = tags.find(tag); found != tags.end())
      places.insert(found->second.begin(), found->second.end());
    else
      fields.Complain("no source line carries `// [truth: " + tag + "]`");
  }
  return places;
}

Result<Hop> ReadHop(const input::Node& node, const Tags& tags, const std::string& file) {
  input::Fields fields(file, node, {"kind", "at", "work", "limits", "function"});
  const auto kind = model::KindFromName(fields.Text("kind"));
  if (!kind) fields.Complain("unknown kind `" + fields.Text("kind") + "`");
  Hop hop{.kind = kind.value_or(model::Kind::kDelay),
          .places = ReadPlaces(fields, "at", tags),
          .label = fields.Text("kind"),
          .limits = ReadPlaces(fields, "limits", tags),
          .work = ReadPlaces(fields, "work", tags)};
  for (const std::string& tag : fields.Texts("at")) hop.label += " " + tag;
  if (hop.places.empty()) fields.Complain("a hop needs `at: [NAME]`");
  if (!hop.work.empty() && hop.kind != model::Kind::kDelay) fields.Complain("only a hop of kind `delay` has `work`");
  return fields.End(std::move(hop));
}

Result<Entry> ReadEntry(const input::Node& node, Role role, const Tags& tags, const std::string& file) {
  input::Fields fields(file, node, {"id", "story", "hops", "tests", "needs", "reason", "limited"});
  fields.Require({"id"});
  Entry entry{fields.Word("id"), role, fields.Flag("limited"), {}};
  for (const input::Node& hop : fields.List("hops")) entry.hops.push_back(fields.Take(ReadHop(hop, tags, file)));
  return fields.End(std::move(entry));
}

}  // namespace

Result<std::vector<Entry>> ReadTruth(const std::string& file, const std::string& root) {
  const auto text = input::ReadFile(file, input::kYamlBytesMax);
  if (!text) return Fail(text.error().code, text.error().message + "; name the target's truth.yml with --truth");
  const auto truth = input::ReadYaml(*text, file);
  if (!truth) return std::unexpected(truth.error());
  const Tags tags = FindTags(root);
  input::Fields fields(file, *truth, {"version", "system", "cycles", "unplanted", "decoys"});
  std::vector<Entry> entries;
  for (const auto& [role, key] :
       {std::pair(Role::kPlanted, "cycles"), {Role::kUnplanted, "unplanted"}, {Role::kDecoy, "decoys"}})
    for (const input::Node& node : fields.List(key)) entries.push_back(fields.Take(ReadEntry(node, role, tags, file)));
  return fields.End(std::move(entries));
}

}  // namespace csnake::score

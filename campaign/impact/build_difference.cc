#include "campaign/impact/build_difference.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "campaign/impact/line_diff.h"

namespace csnake::impact {
namespace {

using model::BuildRecord;
using Names = std::set<std::string>;

// The first key that only one of the maps has, or with another value.
std::optional<std::string> FirstDifference(const std::map<std::string, uint64_t>& a,
                                           const std::map<std::string, uint64_t>& b) {
  const auto [in_a, in_b] = std::ranges::mismatch(a, b);
  if (in_a == a.end() && in_b == b.end()) return std::nullopt;
  return in_b == b.end() || (in_a != a.end() && in_a->first < in_b->first) ? in_a->first : in_b->first;
}

// What differs beside the sources of the project; empty: nothing.
std::string Unexplained(const BuildRecord& before, const BuildRecord& now) {
  for (const auto& [name, unit] : now.units)
    if (before.units.contains(name) && before.units.at(name).options != unit.options)
      return name + " is compiled with other options";
  if (before.link_options != now.link_options) return "it is linked with other options";
  if (const auto name = FirstDifference(before.foreign, now.foreign))
    return *name + " differs, and the wrappers did not record its sources";
  for (const auto& [name, file] : now.files)
    if (name.starts_with('/') && before.files.contains(name) && before.files.at(name).content != file.content)
      return name + " changed, which lies outside of the project";
  return "";
}

struct Difference {
  Names edited;  // In both builds of a program.
  Names added, removed;
  Names reading_others;  // Units whose `#include` lines bring other files of the project now.

  size_t size() const { return edited.size() + added.size() + removed.size() + reading_others.size(); }
};

Difference Between(const BuildRecord& before, const BuildRecord& now) {
  Difference difference;
  for (const auto& [name, file] : now.files) {
    const auto old = before.files.find(name);
    if (name.starts_with('/') || (old != before.files.end() && old->second.content == file.content)) continue;
    (old == before.files.end() ? difference.added : difference.edited).insert(name);
  }
  for (const auto& [name, file] : before.files)
    if (!name.starts_with('/') && !now.files.contains(name)) difference.removed.insert(name);
  for (const auto& [name, unit] : now.units)
    if (before.units.contains(name) && before.units.at(name).headers != unit.headers)
      difference.reading_others.insert(name);
  return difference;
}

// The lines of the old and of the new sources that differ.
class Lines {
 public:
  Lines(const Sources& before, const Sources& now) : before_(before), now_(now) {}

  // Returns a file whose text is not to be had; empty: all were compared.
  std::string Add(const Difference& difference) {
    for (const Names* names : {&difference.edited, &difference.added, &difference.removed, &difference.reading_others})
      for (const std::string& name : *names) {
        const bool anew = names == &difference.added || names == &difference.reading_others;
        const auto old_text = anew ? std::optional<std::string>("") : before_.text_of(name);
        const auto text = names == &difference.removed ? std::optional<std::string>("") : now_.text_of(name);
        if (!old_text || !text) return name;
        LineDiff diff = CompareCode(*old_text, *text);
        removed[name].merge(diff.removed);
        added[name].merge(diff.added);
      }
    return "";
  }

  ChangedLines removed, added;

 private:
  const Sources& before_;
  const Sources& now_;
};

}  // namespace

Changes Explain(const Names& programs, const Names& in_soaks, const Build& before, const Build& now) {
  const Sources old_sources = before.snapshot.AsSources(), sources = now.snapshot.AsSources();
  Lines lines(old_sources, sources);
  for (const std::string& program : programs) {
    const auto unexplained = [&](const std::string& why) {
      return Changes{.everything = fmt::format("{} changed: {}", program, why)};
    };
    const auto old_build = before.snapshot.builds.find(program), build = now.snapshot.builds.find(program);
    if (build == now.snapshot.builds.end())
      return unexplained("it has no record of its sources, as it was stripped or not linked by this csnake-c++");
    if (old_build == before.snapshot.builds.end()) return unexplained("the campaign has no record of its old sources");
    if (const std::string why = Unexplained(old_build->second, build->second); !why.empty()) return unexplained(why);
    const Difference difference = Between(old_build->second, build->second);
    if (difference.size() == 0 && old_build->second.place == build->second.place)
      return unexplained("none of its sources did, so the build is not reproducible");
    if (const std::string file = lines.Add(difference); !file.empty())
      return unexplained("the text of " + file + " that was compiled is not to be had; was it edited after the build?");
    for (const std::string& file : difference.edited)
      if (in_soaks.contains(program) && sources.of_tests.contains(file) &&
          !(lines.added[file].empty() && lines.removed[file].empty()))
        return unexplained("a soak runs it, and " + file + " is no part of project.include");
  }
  Changes changes = ChangesIn(lines.added, now.catalogue, sources);
  if (changes.everything.empty()) changes.Merge(ChangesIn(lines.removed, before.catalogue, old_sources));
  return changes;
}

}  // namespace csnake::impact

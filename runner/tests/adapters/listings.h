// runner/tests/adapters/listings.h — what test programs say of their tests, read. Pure.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "runner/tests/test_rules.h"

namespace csnake::runner {

// "Suite.Case" of every enabled test in the output of --gtest_list_tests.
std::vector<std::string> ParseGtestList(std::string_view output);
// The same of the file that --gtest_output=json writes with it. Nothing when it is no such file.
std::optional<std::vector<std::string>> ParseGtestJson(std::string_view text);
// The value of --gtest_filter that means the test of this name, and none of the others in `all`.
std::string GtestFilter(const std::string& name, std::span<const std::string> all = {});

// Names of the test cases in a listing of Catch2 that has one a line.
std::vector<std::string> ParseCatch2List(std::string_view output);
// Those of `names` that `described`, the output of --list-tests, has too. The others are lines of the program's own.
std::vector<std::string> WithoutCatch2Noise(std::vector<std::string> names, std::string_view described);
// 2 or 3, as --libidentify tells it; 0 when it does not.
int ParseCatch2Version(std::string_view output);
// The test specification that means the case of this name, and none of the others in `all`. Catch2 takes no notice of
// case and of blanks around a name, and a `*` at an end of one stands for anything.
std::string Catch2Filter(const std::string& name, std::span<const std::string> all = {});

// Names of the test cases in the output of doctest's --list-test-cases.
std::vector<std::string> ParseDoctestList(std::string_view output);
// The value of --test-case that means this name. `*` and `?` in it stand for other characters too: DoctestOthers() has
// the value of --test-case-exclude that keeps those of `all` out which it would mean besides; empty: there are none.
std::string DoctestFilter(const std::string& name);
std::string DoctestOthers(const std::string& name, std::span<const std::string> all);

// Whether `pattern` means `text`: `*` stands for any text, `?` for any character.
bool WildcardMeans(std::string_view pattern, std::string_view text);

// Those of `all` that are run as well when a program is asked for `name`, and that can be left out without leaving out
// `name` itself. `means(pattern, text)`: whether the program takes the one for the other.
template <typename Means>
std::vector<std::string> AlsoMeant(const std::string& name, std::span<const std::string> all, Means means) {
  std::vector<std::string> others;
  for (const std::string& other : all)
    if (other != name && means(name, other) && !means(other, name)) others.push_back(other);
  return others;
}

// "suite/case" of every enabled case in the output of Boost.Test's --list_content.
std::vector<std::string> ParseBoostList(std::string_view output);

// The name in each line that has one: what `match` finds, or its first group; without `match` the
// line without the blanks around.
std::vector<std::string> ParseNames(std::string_view output, const std::string& match);

inline constexpr int kAlone = 1024;  // More than jobs ever are: nothing runs beside it.

struct CtestEntry {
  std::string name;
  std::vector<std::string> command;
  std::string directory = "";
  std::vector<std::string> environment = {};  // What it changes: "NAME=value"; "NAME" alone: not there.
  int cpus = 1;
  TestRules rules = {};
  std::vector<std::string> required_files = {};  // But for an entry whose earlier steps may make them.
  // What runs with it: ctest_wrap.cc.
  std::vector<std::string> needs = {};      // Fixtures,
  std::vector<std::string> sets_up = {};    // of which it makes
  std::vector<std::string> cleans_up = {};  // and removes these.
  std::vector<std::string> after = {};      // Names of entries that run before it, whatever their results.
};
// The enabled and built entries of `ctest --show-only=json-v1`; `base` is the environment that they change.
// Nothing when it is no such listing.
std::optional<std::vector<CtestEntry>> ParseCtestList(std::string_view output, const std::vector<std::string>& base);
// Makes each entry one command that does what CTest would do for it alone: set its fixtures up, run it, clean
// up. What only serves others is no entry any more. `ours`: variables that win over those of entries.
std::vector<CtestEntry> WrapCtestEntries(const std::vector<CtestEntry>& entries, const std::vector<std::string>& ours);

}  // namespace csnake::runner

// GoogleTest: --gtest_list_tests, --gtest_filter.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "runner/tests/adapters/adapter.h"
#include "runner/tests/adapters/listings.h"

namespace csnake::runner {
namespace {

constexpr size_t kFileMax = size_t{256} << 20;

// In a filter `:` parts patterns, and `-` begins those that are left out. Nothing quotes them.
std::string PatternOf(std::string name) {
  std::ranges::replace_if(name, [](char c) { return c == ':' || c == '-' || c == '*'; }, '?');
  return name;
}

bool IsDisabled(std::string_view name) {
  return name.starts_with("DISABLED_") || name.find("/DISABLED_") != std::string_view::npos;
}

model::Result<void> List(const Entry& entry, std::vector<Target>& targets) {
  const std::string program = ProgramOf(entry);
  const auto directory = entry.directories.Add();
  if (!directory) return std::unexpected(directory.error());
  // The file has nothing of what the program prints by itself. GoogleTest before 1.8.1 writes none.
  const std::string file = *directory + "/tests.json";
  const auto listing =
      RunGoodListing(entry, {program, "--gtest_list_tests", "--gtest_color=no", "--gtest_output=json:" + file});
  const auto exact = ParseGtestJson(TailOf(file, kFileMax));
  RunDirectories::Remove(*directory);
  if (!listing) return std::unexpected(listing.error());
  const std::vector<std::string> names = exact ? *exact : ParseGtestList(listing->output);
  const auto arguments = [&](const std::string& name) {
    return std::vector{program, "--gtest_filter=" + GtestFilter(name, names), std::string("--gtest_color=no")};
  };
  AddTargets(entry, names, arguments, targets);
  return {};
}

}  // namespace

std::vector<std::string> ParseGtestList(std::string_view output) {
  std::vector<std::string> tests;
  std::string suite;
  while (!output.empty()) {
    std::string_view line = TakeLine(output);
    const bool indented = line.starts_with("  ");
    if (indented) line.remove_prefix(2);
    // Only the comment tells a name with blanks from a sentence of the program's own.
    const size_t comment = line.find("  # ");
    const std::string_view name =
                               line.substr(0, comment != std::string_view::npos ? comment : line.find_first_of(" \t")),
                           rest = line.substr(name.size());
    if (name.empty() || name.starts_with('#')) continue;
    const bool listed =
        rest.empty() || rest.starts_with("  # ");  // "  # GetParam() = 3" and "  # TypeParam = int" follow.
    if (!indented)
      suite = listed && name.ends_with('.') ? std::string(name) : "";
    else if (listed && !suite.empty() && !IsDisabled(suite) && !IsDisabled(name))
      tests.push_back(suite + std::string(name));
  }
  return tests;
}

std::optional<std::vector<std::string>> ParseGtestJson(std::string_view text) {
  using nlohmann::json;
  const auto has = [](const json& object, const char* name, json::value_t type) {
    return object.is_object() && object.contains(name) && object[name].type() == type;
  };
  const json listing = json::parse(text, nullptr, false);
  if (!has(listing, "testsuites", json::value_t::array)) return std::nullopt;
  std::vector<std::string> tests;
  for (const json& suite : listing["testsuites"]) {
    if (!has(suite, "name", json::value_t::string) || !has(suite, "testsuite", json::value_t::array))
      return std::nullopt;
    const auto& suite_name = suite["name"].get_ref<const std::string&>();
    for (const json& test : suite["testsuite"]) {
      if (!has(test, "name", json::value_t::string)) return std::nullopt;
      const auto& name = test["name"].get_ref<const std::string&>();
      if (!IsDisabled(suite_name) && !IsDisabled(name))
        tests.push_back(std::string(suite_name).append(".").append(name));
    }
  }
  return tests;
}

std::string GtestFilter(const std::string& name, std::span<const std::string> all) {
  std::string filter = PatternOf(name);
  if (!filter.contains('?')) return filter;
  const auto means = [](const std::string& one, const std::string& text) {
    return WildcardMeans(PatternOf(one), text);
  };
  char before = '-';
  for (const std::string& other : AlsoMeant(name, all, means)) filter += std::exchange(before, ':') + PatternOf(other);
  return filter;
}

constexpr Adapter kGtest{.name = "gtest", .has_bodies = true, .any_program = false, .list = List};

}  // namespace csnake::runner

// Catch2, versions 2 and 3: --list-test-names-only or --list-tests, then a test specification.
#include <algorithm>
#include <cctype>

#include "runner/tests/adapters/adapter.h"
#include "runner/tests/adapters/listings.h"

namespace csnake::runner {
namespace {

using model::Result;

// Version 2 ends with the number of tests.
Result<Listing> ListOfVersion2(const Entry& entry, const std::vector<std::string>& arguments) {
  auto listing = RunListing(entry, arguments);
  if (!listing) return std::unexpected(listing.error());
  const bool ended = listing->exit.ending == model::Ending::kPassed || listing->exit.ending == model::Ending::kFailed;
  if (!ended || (listing->output + listing->errors).contains("Errors occurred during startup!"))
    return CannotList(entry, arguments, *listing);
  return listing;
}

Result<std::vector<std::string>> Names(const Entry& entry, const std::string& program) {
  const auto identity = RunGoodListing(entry, {program, "--libidentify"});
  if (!identity) return std::unexpected(identity.error());
  const bool old = ParseCatch2Version(identity->output) == 2;
  const auto list = [&](const std::vector<std::string>& arguments) {
    return old ? ListOfVersion2(entry, arguments) : RunGoodListing(entry, arguments);
  };
  const auto names =
      old ? list({program, "--list-test-names-only"}) : list({program, "--list-tests", "--verbosity", "quiet"});
  if (!names) return std::unexpected(names.error());
  const auto described = list({program, "--list-tests"});
  if (!described) return std::unexpected(described.error());
  return WithoutCatch2Noise(ParseCatch2List(names->output), described->output);
}

Result<void> List(const Entry& entry, std::vector<Target>& targets) {
  const std::string program = ProgramOf(entry);
  const auto names = Names(entry, program);
  if (!names) return std::unexpected(names.error());
  AddTargets(
      entry, *names, [&](const std::string& name) { return std::vector{program, Catch2Filter(name, *names)}; },
      targets);
  return {};
}

std::string Normal(std::string_view text) {
  const size_t begin = text.find_first_not_of(" \t"), end = text.find_last_not_of(" \t");
  std::string normal(begin == std::string_view::npos ? "" : text.substr(begin, end - begin + 1));
  std::ranges::transform(normal, normal.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return normal;
}

// As its WildcardPattern does.
bool Means(std::string_view name, std::string_view other) {
  const std::string pattern = Normal(name), text = Normal(other);
  std::string_view rest = pattern;
  const bool any_before = rest.starts_with('*');
  if (any_before) rest.remove_prefix(1);
  const bool any_after = rest.ends_with('*');
  if (any_after) rest.remove_suffix(1);
  if (any_before && any_after) return text.find(rest) != std::string::npos;
  return any_before ? text.ends_with(rest) : any_after ? text.starts_with(rest) : text == rest;
}

std::string Quoted(const std::string& name) {
  std::string quoted = name.starts_with("exclude:") ? "\"*" : "\"";  // To Catch2: all but.
  for (const char c : name) {
    if (c == '\\' || c == ',' || c == '"') quoted += '\\';
    quoted += c;
  }
  return quoted + '"';
}

}  // namespace

std::vector<std::string> ParseCatch2List(std::string_view output) {
  std::vector<std::string> names;
  while (!output.empty()) {
    std::string_view line = TakeLine(output);
    // Else a comment in a file of names.
    if (line.starts_with("\"#") && line.ends_with('"')) line = line.substr(1, line.size() - 2);
    if (line.find_first_not_of(" \t") != std::string_view::npos) names.emplace_back(line);
  }
  return names;
}

std::vector<std::string> WithoutCatch2Noise(std::vector<std::string> names, std::string_view described) {
  // A long name is broken into lines, at blanks or with hyphens.
  const auto unbroken = [](std::string_view text) {
    std::string letters(text);
    std::erase_if(letters, [](char c) { return c == ' ' || c == '\t' || c == '-'; });
    return letters;
  };
  const size_t heading =
      std::min(described.find("All available test cases:\n"), described.find("Matching test cases:\n"));
  if (heading == std::string_view::npos) return names;
  described.remove_prefix(heading);
  TakeLine(described);
  std::string all;
  while (!described.empty())
    if (const std::string_view line = TakeLine(described); line.starts_with("  ")) all += unbroken(line);
  size_t at = 0;  // Both listings have one order, unless the program shuffles.
  std::erase_if(names, [&](const std::string& name) {
    const std::string letters = unbroken(name);
    const size_t found = all.find(letters, at);
    if (found != std::string::npos) at = found;
    return found == std::string::npos && !all.contains(letters);
  });
  return names;
}

int ParseCatch2Version(std::string_view output) {
  bool catch2 = false;
  while (!output.empty()) {
    const std::string_view line = TakeLine(output);
    catch2 |= line.starts_with("framework:") && line.find("Catch") != std::string_view::npos;
    const size_t digit = line.find_first_of("0123456789");
    if (catch2 && line.starts_with("version:") && digit != std::string_view::npos) return line[digit] - '0';
  }
  return 0;
}

std::string Catch2Filter(const std::string& name, std::span<const std::string> all) {
  const auto letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'); };
  const auto plain = [&](char c) {
    return letter(c) || std::string_view(" _-./:()<>").find(c) != std::string_view::npos;
  };
  const std::string pattern = name.starts_with("exclude:") ? "*" + name : name;
  if (!name.empty() && letter(name.front()) && std::ranges::all_of(pattern, plain)) return name;
  std::string filter = Quoted(name);
  const std::string normal = Normal(pattern);
  if (!normal.starts_with('*') && !normal.ends_with('*')) return filter;
  for (const std::string& other : AlsoMeant(pattern, all, Means))
    if (other != name) filter += '~' + Quoted(other);
  return filter;
}

constexpr Adapter kCatch2{.name = "catch2", .has_bodies = true, .any_program = false, .list = List};

}  // namespace csnake::runner

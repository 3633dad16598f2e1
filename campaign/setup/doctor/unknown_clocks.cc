#include "campaign/setup/doctor/unknown_clocks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <span>
#include <string_view>
#include <tuple>
#include <vector>

#include "model/code/open_sites.h"

namespace csnake::doctor {
namespace {

using Names = std::set<std::string>;
using Words = std::vector<std::string>;

constexpr auto kClockWords = std::to_array<std::string_view>(
    {"now",     "clock",  "tick",   "ticks",   "jiffies",      "tsc",          "rdtsc",
     "elapsed", "millis", "micros", "nanos",   "msec",         "msecs",        "usec",
     "usecs",   "nsec",   "nsecs",  "seconds", "milliseconds", "microseconds", "nanoseconds"});
// Also as the end of a word, because C runs words together: mstime, gethrtime, getmonotonic.
constexpr auto kClockEndings = std::to_array<std::string_view>({"time", "timestamp", "timeofday", "monotonic"});
// With one of these, the function returns a setting or a property of a clock: max_idle_time, clock_rate.
constexpr auto kSettingWords = std::to_array<std::string_view>(
    {"timeout", "out", "interval", "period", "delay", "limit", "max", "min", "default", "config", "option", "parse",
     "zone", "rate", "frequency", "resolution", "per", "lifetime", "runtime"});
constexpr auto kComparingWords =
    std::to_array<std::string_view>({"exceeds", "exceeded", "expired", "passed", "reached", "due", "overdue", "before",
                                     "after", "earlier", "later", "older", "newer", "compare", "cmp"});

constexpr const char* kIndent = "\n       ";

// "os::GetTickCount64" => get, tick, count. A namespace or a class says little about one of its functions.
Words WordsOf(std::string_view name) {
  if (const size_t colon = name.rfind(':'); colon != std::string_view::npos) name.remove_prefix(colon + 1);
  Words words(1);
  bool was_lower = false;
  for (const char c : name) {
    const auto letter = static_cast<unsigned char>(c);
    if (std::isalpha(letter) == 0 || (was_lower && std::isupper(letter) != 0)) words.emplace_back();
    if (std::isalpha(letter) != 0) words.back() += static_cast<char>(std::tolower(letter));
    was_lower = std::islower(letter) != 0;
  }
  return words;
}

bool HasAny(const Words& words, std::span<const std::string_view> known) {
  return std::ranges::find_first_of(words, known) != words.end();
}

bool IsNamedLikeClock(const std::string& function) {
  const Words words = WordsOf(function);
  const auto ends_with = [](const std::string& word, std::string_view ending) { return word.ends_with(ending); };
  const bool has_ending = std::ranges::find_first_of(words, kClockEndings, ends_with) != words.end();
  return (has_ending || HasAny(words, kClockWords)) && !HasAny(words, kSettingWords) && !HasAny(words, kComparingWords);
}

// Whether a hooked unit has the body of a function. Each of these tables lacks some functions.
class Bodies {
 public:
  explicit Bodies(const HookedCode& code) : across_(code.across) {
    for (const auto& [id, function] : code.catalogue.functions) names_.insert(function.name);
    for (const auto& [title, look] : across_.looks) names_.insert(title.substr(0, title.find('@')));
  }
  bool Has(const std::string& function) const {
    return names_.contains(function) || across_.flows.contains(function + "()");
  }

 private:
  const model::Across& across_;
  Names names_;
};

// The functions without a body whose result the hooked code uses, and that are named like a clock.
Names Candidates(const model::Across& across, const Bodies& bodies) {
  Names functions;
  const auto add = [&](const Names& values) {
    // "AddTimer(1)()" is the result of a callback that a parameter holds.
    for (const std::string& value : values)
      if (value.ends_with("()") && !value.ends_with(")()")) functions.insert(value.substr(0, value.size() - 2));
  };
  for (const auto& [value, sources] : across.flows) add(sources);
  for (const auto& [id, site] : across.open) add(site.asks);
  std::erase_if(functions, [&](const std::string& function) {
    return across.clocks.contains(function) || bodies.Has(function) || !IsNamedLikeClock(function);
  });
  return functions;
}

// The functions without a body that are given a time, and that are named like a comparison.
Names HelpersOf(const model::Across& across, const Bodies& bodies) {
  Names helpers;
  for (const std::string& value : model::ValuesOfClocks(across)) {
    const size_t open = value.rfind('(');
    const bool is_parameter = value.ends_with(')') && !value.ends_with("()") && open != std::string::npos && open > 0;
    if (!is_parameter) continue;
    const std::string function = value.substr(0, open);
    if (!bodies.Has(function) && HasAny(WordsOf(function), kComparingWords)) helpers.insert(function);
  }
  return helpers;
}

// The sites that would check a time with `assumed`, and do not today. Sites come first.
std::vector<model::Site> NewlyTimed(const model::Catalogue& today, const model::Across& assumed) {
  model::Catalogue then = today;
  model::Decide(assumed, then);
  std::vector<model::Site> sites;
  for (const auto& [id, site] : then.sites)
    if (site.role.checks == model::Checks::kTime && today.sites.at(id).role.checks != model::Checks::kTime)
      sites.push_back(site);
  std::ranges::sort(sites, {}, [](const model::Site& site) {
    return std::tuple(!site.excluded.empty(), site.file, site.line, site.column);
  });
  return sites;
}

// What `clock` reaches, as a line of the text; empty when naming it would change nothing.
std::string LineOfClock(const HookedCode& code, const Bodies& bodies, const std::string& clock) {
  model::Across assumed = code.across;
  assumed.clocks.insert(clock);
  const std::vector<model::Site> sites = NewlyTimed(code.catalogue, assumed);
  if (!sites.empty())
    return fmt::format("{}`{}` reaches {} {}:{}  `{}`", kIndent, clock,
                       sites.size() == 1 ? "the check at" : fmt::format("{} checks, such as", sites.size()),
                       sites[0].file, sites[0].line, sites[0].text);
  const Names known = HelpersOf(code.across, bodies);
  for (const std::string& helper : HelpersOf(assumed, bodies))
    if (!known.contains(helper)) return fmt::format("{}`{}` reaches `{}`", kIndent, clock, helper);
  return "";
}

// The line replaces the user's own, so it has the clocks that csnake.yml names already.
std::string LineToAdd(std::vector<std::string> clocks, const Names& more) {
  clocks.insert(clocks.end(), more.begin(), more.end());
  for (std::string& clock : clocks)
    if (clock.find_first_of(":,") != std::string::npos) clock = fmt::format("\"{}\"", clock);
  return fmt::format("faults: {{clocks: [{}]}}", fmt::join(clocks, ", "));
}

bool HasChecksButNoneOfTime(const model::Catalogue& catalogue) {
  bool detectors = false;
  for (const auto& [id, site] : catalogue.sites) {
    if (site.role.checks == model::Checks::kTime) return false;
    detectors |= site.kind == model::Kind::kDetector && site.excluded.empty();
  }
  return detectors;
}

}  // namespace

std::optional<UnknownClocks> FindUnknownClocks(const config::Config& config, const HookedCode& code) {
  const Bodies bodies(code);
  Names clocks;
  std::string lines;
  for (const std::string& candidate : Candidates(code.across, bodies)) {
    const std::string line = LineOfClock(code, bodies, candidate);
    if (!line.empty()) clocks.insert(candidate);
    lines += line;
  }
  model::Across assumed = code.across;
  assumed.clocks.insert(clocks.begin(), clocks.end());
  const Names helpers = HelpersOf(assumed, bodies);

  if (!clocks.empty())
    lines += fmt::format("{}Name those that return a time in csnake.yml, which needs no rebuild: {}", kIndent,
                         LineToAdd(config.clocks, clocks));
  for (const std::string& helper : helpers)
    lines += fmt::format(
        "{}`{}` seems to compare times. Add the files that declare and define it to `project.include`, and rebuild",
        kIndent, helper);
  if (lines.empty() && !HasChecksButNoneOfTime(code.catalogue)) return std::nullopt;
  return UnknownClocks{
      .text = lines.empty()
                  ? "no comparison with a clock was found. If the programs have timeouts, name the function that "
                    "returns the time in `faults.clocks`, or add its file to `project.include` and rebuild"
                  : "timeouts may be missing, because functions outside the hooked code seem to read or compare times" +
                        lines,
      .fields = {{"clocks", clocks}, {"helpers", helpers}}};
}

}  // namespace csnake::doctor

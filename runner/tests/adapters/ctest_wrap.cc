// An entry of CTest is more than its command: it may need fixtures, and follow other entries.
//
//   entries => WrapCtestEntries() => each one that is a test, as one command
//
// Fixtures are set up and cleaned up around each run: a fault may spoil what is shared. So such a test runs alone.
// The script judges what sets up, because that decides what runs next. test_rules.h judges the test itself.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "runner/tests/adapters/listings.h"
#include "runner/tests/repro.h"

namespace csnake::runner {
namespace {

bool Share(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  return std::ranges::find_first_of(a, b) != a.end();
}

bool Follows(const CtestEntry& entry, const CtestEntry& other) {
  return std::ranges::find(entry.after, other.name) != entry.after.end();
}

std::string NameIn(const std::string& variable) { return variable.substr(0, variable.find('=')); }

// The format of printf for a mark of test_rules.h.
std::string Print(std::string_view mark) { return fmt::format("printf '\\n{}\\n'", mark.substr(1, mark.size() - 2)); }

// The condition that the step which has just ended reached its TIMEOUT; 124 is how timeout(1) says so.
std::string TimedOut(const CtestEntry& entry) {
  if (entry.rules.timeout_ns == 0) return "false";
  return fmt::format("[ \"$status${{{}:+!}}\" = '124!' ]", kBoundedVariable);
}

// `said EXPRESSION`: whether CMake finds it in the file $out.
constexpr std::string_view kSaid = R"sh(out=$(mktemp)
printf '%s\n' 'file(READ "$ENV{OUT}" text)' 'if(NOT text MATCHES "$ENV{WANTED}")' 'message(FATAL_ERROR)' 'endif()' >"$out.cmake"
said() { OUT=$out WANTED=$1 cmake -P "$out.cmake" 2>/dev/null; }
)sh";

bool ReadsOutput(const CtestEntry& entry) {
  return !entry.rules.pass.empty() || !entry.rules.fail.empty() || !entry.rules.skip.empty();
}

std::string SaidAny(const std::vector<std::string>& expressions) {
  std::string condition = "{ false";
  for (const std::string& expression : expressions) condition += " || said " + ShellWord(expression);
  return condition + "; }";
}

// The condition that the step which has just ended passed or was skipped.
std::string Passed(const CtestEntry& entry) {
  const TestRules& rules = entry.rules;
  if (!rules.refusal.empty()) return "false";
  std::string good = rules.pass.empty() ? "[ \"$status\" = 0 ]" : SaidAny(rules.pass);
  if (!rules.fail.empty()) good = fmt::format("{{ {} && ! {}; }}", good, SaidAny(rules.fail));
  if (rules.will_fail) good = "! " + good;
  if (rules.skip_code) good += fmt::format(" || [ \"$status\" = {} ]", *rules.skip_code);
  if (!rules.skip.empty()) good += " || " + SaidAny(rules.skip);
  if (rules == TestRules{.timeout_ns = rules.timeout_ns}) return good;
  return fmt::format("! kill -l \"$((status > 128 ? status - 128 : 999))\" >/dev/null 2>&1 && ! {} && {{ {}; }}",
                     TimedOut(entry), good);
}

class Wrapper {
 public:
  using Steps = std::vector<const CtestEntry*>;

  Wrapper(const std::vector<CtestEntry>& entries, const std::vector<std::string>& ours) : entries_(entries) {
    for (const std::string& variable : ours) kept_.insert(NameIn(variable));
  }

  bool ServesOthers(const CtestEntry& entry) const {
    if (entry.sets_up.empty() && entry.cleans_up.empty()) return false;
    return std::ranges::any_of(entries_, [&](const CtestEntry& other) {
      return Share(other.needs, entry.sets_up) || Share(other.needs, entry.cleans_up);
    });
  }

  CtestEntry Wrap(const CtestEntry& entry) const {
    if (entry.needs.empty() && entry.after.empty()) return entry;  // The searches read all entries.
    Steps steps;
    std::set<std::string> seen;
    Collect(entry, steps, seen);
    const Steps clean_up = CleanUp(steps);
    steps.pop_back();  // Itself.
    if (steps.empty() && clean_up.empty()) return entry;
    CtestEntry wrapped{.name = entry.name,
                       .command = {"/bin/sh", "-c", Script(steps, entry, clean_up)},
                       .directory = entry.directory,
                       .cpus = kAlone,
                       .rules = entry.rules};
    wrapped.rules.has_steps = true;
    for (const std::string& variable : entry.environment)  // They tell where the run's own folder is to lie.
      if (kept_.contains(NameIn(variable))) wrapped.environment.push_back(variable);
    return wrapped;
  }

 private:
  // What must have run before, in its order, and then the entry itself.
  void Collect(const CtestEntry& entry, Steps& order, std::set<std::string>& seen) const {
    if (!seen.insert(entry.name).second) return;
    for (const CtestEntry& other : entries_)
      if (Share(entry.needs, other.sets_up) || Follows(entry, other)) Collect(other, order, seen);
    order.push_back(&entry);
  }

  // What cleans up after the steps, each after those of them that it follows.
  Steps CleanUp(const Steps& steps) const {
    Steps open;
    for (const CtestEntry& other : entries_)
      if (std::ranges::any_of(steps, [&](const CtestEntry* step) { return Share(step->needs, other.cleans_up); }))
        open.push_back(&other);
    Steps order;
    while (!open.empty()) {
      auto next = std::ranges::find_if(open, [&](const CtestEntry* one) {
        return std::ranges::none_of(open, [&](const CtestEntry* other) { return Follows(*one, *other); });
      });
      if (next == open.end()) next = open.begin();  // A circle, which CTest refuses.
      order.push_back(*next);
      open.erase(next);
    }
    return order;
  }

  // The condition that the fixtures of `entry` are set up. The result of an entry that it only follows does not count.
  static std::string Ready(const CtestEntry& entry, const Steps& steps) {
    std::string condition;
    for (size_t i = 0; i < steps.size(); ++i)
      if (Share(entry.needs, steps[i]->sets_up))
        condition += fmt::format("{}[ \"${{ready{}-}}\" = 1 ]", condition.empty() ? "" : " && ", i);
    return condition.empty() ? "true" : condition;
  }

  std::string Step(size_t index, const Steps& steps) const {
    const CtestEntry& step = *steps[index];
    std::string text = Part(step);
    if (!step.sets_up.empty())
      text += fmt::format("{}\nif {}; then ready{}=1; else echo {} >&2; fi",
                          ReadsOutput(step) ? " >\"$out\" 2>&1; status=$?; cat \"$out\"" : "; status=$?", Passed(step),
                          index, ShellWord("csnake: " + step.name + ", which sets up a fixture, failed"));
    return fmt::format("if {}; then\n{}\nfi\n", Ready(step, steps), text);
  }

  std::string Script(const Steps& steps, const CtestEntry& entry, const Steps& clean_up) const {
    const bool reads =
        std::ranges::any_of(steps, [](const CtestEntry* step) { return !step->sets_up.empty() && ReadsOutput(*step); });
    std::string script(reads ? kSaid : "");
    for (size_t i = 0; i < steps.size(); ++i) script += Step(i, steps);
    script +=
        fmt::format("status=1\nif {}; then\n{}\n{}; status=$?\nif {}; then {}; else {}; fi\nfi\n", Ready(entry, steps),
                    Print(kTestBegins), Part(entry), TimedOut(entry), Print(kTestTimedOut), Print(kTestHasEnded));
    for (const CtestEntry* step : clean_up) script += Part(*step) + "\n";
    if (reads) script += "rm -f \"$out\" \"$out.cmake\"\n";
    // What ended with a signal ends with it for whoever looks from outside, too.
    return script + "[ \"$status\" -le 128 ] || kill -\"$((status - 128))\" \"$$\" 2>/dev/null\nexit \"$status\"\n";
  }

  // One entry's command, in its folder and with its variables.
  std::string Part(const CtestEntry& entry) const {
    constexpr double kNsPerSecond = 1e9;
    std::string removed;  // env takes options only before assignments.
    std::string set;
    for (const std::string& variable : entry.environment) {
      if (kept_.contains(NameIn(variable))) continue;
      variable.contains('=') ? set += " " + ShellWord(variable) : removed += " -u " + ShellWord(variable);
    }
    std::string text = "(" + (entry.directory.empty() ? "" : "cd " + ShellWord(entry.directory) + " && ") + "exec";
    if (entry.rules.timeout_ns > 0)
      text += fmt::format(" ${{{}:+timeout --foreground -k 5 {}}}", kBoundedVariable,
                          static_cast<double>(entry.rules.timeout_ns) / kNsPerSecond);
    if (!removed.empty() || !set.empty()) {
      text += " env" + removed + set;
      if (entry.command[0].contains('=')) text += " nice -n 0";  // Else env takes the program for a variable.
    }
    return text + " " + ShellWords(entry.command) + ")";
  }

  const std::vector<CtestEntry>& entries_;
  std::set<std::string> kept_ = {"TMPDIR", "TEST_TMPDIR"};  // Variables that entries do not change.
};

}  // namespace

std::vector<CtestEntry> WrapCtestEntries(const std::vector<CtestEntry>& entries, const std::vector<std::string>& ours) {
  const Wrapper wrapper(entries, ours);
  std::vector<CtestEntry> tests;
  for (const CtestEntry& entry : entries)
    if (!wrapper.ServesOthers(entry)) tests.push_back(wrapper.Wrap(entry));
  return tests;
}

}  // namespace csnake::runner

// An entry of CTest is more than its command: it may need fixtures, follow other entries, and pass when it fails.
//
//   entries => WrapCtestEntries() => each one that is a test, as one command
//
// Fixtures are set up and cleaned up around each run: a fault may spoil what is shared. So such a test runs alone.
#include <algorithm>
#include <array>
#include <set>

#include "runner/adapters/listings.h"
#include "runner/repro.h"

namespace csnake::runner {
namespace {

bool Share(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  return std::ranges::find_first_of(a, b) != a.end();
}

class Wrapper {
 public:
  Wrapper(const std::vector<CtestEntry>& entries, const std::vector<std::string>& ours) : entries_(entries) {
    for (const std::string& variable : ours) kept_.insert(variable.substr(0, variable.find('=')));
  }

  bool ServesOthers(const CtestEntry& entry) const {
    if (entry.sets_up.empty() && entry.cleans_up.empty()) return false;
    return std::ranges::any_of(entries_, [&](const CtestEntry& other) {
      return Share(other.needs, entry.sets_up) || Share(other.needs, entry.cleans_up);
    });
  }

  CtestEntry Wrap(const CtestEntry& entry) const {
    std::vector<const CtestEntry*> before;
    std::set<std::string> seen;
    std::string clean_up;
    if (!entry.needs.empty() || !entry.after.empty()) {  // Both searches read all entries, and few entries need them.
      Collect(entry, before, seen);
      before.pop_back();  // Itself.
      clean_up = CleanUp(entry, before);
    }
    if (before.empty() && clean_up.empty() && !entry.will_fail && entry.skip_code == 0) return entry;
    std::string script = "status=1\n";
    for (const CtestEntry* one : before)
      script += "{ " + Part(*one) + " || { echo " +
                ShellWord("csnake: " + one->name + ", which " + entry.name + " needs, failed") +
                " >&2; false; }; } &&\n";
    script += "{ " + Part(entry) + "; status=$?; }\n" + Judge(entry) + clean_up;
    // What ended with a signal ends with it for whoever looks from outside, too.
    script += "[ \"$status\" -le 128 ] || kill -\"$((status - 128))\" \"$$\" 2>/dev/null\nexit \"$status\"\n";
    const bool shares = !before.empty() || !clean_up.empty();
    return {.name = entry.name,
            .command = {"/bin/sh", "-c", script},
            .directory = entry.directory,
            .cpus = shares ? kAlone : entry.cpus};
  }

 private:
  // What must have run before, in its order, and then the entry itself.
  void Collect(const CtestEntry& entry, std::vector<const CtestEntry*>& order, std::set<std::string>& seen) const {
    if (!seen.insert(entry.name).second) return;
    for (const CtestEntry& other : entries_)
      if (Share(entry.needs, other.sets_up) || std::ranges::find(entry.after, other.name) != entry.after.end())
        Collect(other, order, seen);
    order.push_back(&entry);
  }

  std::string CleanUp(const CtestEntry& entry, const std::vector<const CtestEntry*>& before) const {
    std::string script;
    for (const CtestEntry& other : entries_)
      if (Share(entry.needs, other.cleans_up) ||
          std::ranges::any_of(before, [&](const CtestEntry* one) { return Share(one->needs, other.cleans_up); }))
        script += Part(other) + "\n";
    return script;
  }

  static std::string Judge(const CtestEntry& entry) {
    const std::string skipped =
        entry.skip_code == 0 ? "" : "if [ \"$status\" = " + std::to_string(entry.skip_code) + " ]; then status=0; fi\n";
    if (!entry.will_fail) return skipped;
    return "if [ \"$status\" = 0 ]; then status=1; else status=0; fi\n";
  }

  // One entry's command, in its folder and with its variables.
  std::string Part(const CtestEntry& entry) const {
    std::string variables;
    for (const std::string& variable : entry.environment) {
      if (kept_.contains(variable.substr(0, variable.find('=')))) continue;
      variables += (variable.find('=') == std::string::npos ? " -u " : " ") + ShellWord(variable);
    }
    std::string text = "(" + (entry.directory.empty() ? "" : "cd " + ShellWord(entry.directory) + " && ") + "exec" +
                       (variables.empty() ? "" : " env" + variables);
    for (const std::string& word : entry.command) text += " " + ShellWord(word);
    return text + ")";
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

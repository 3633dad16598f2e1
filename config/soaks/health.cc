// The key `health` of a soak.
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "config/entry.h"
#include "config/nearest.h"
#include "config/soaks/load_tools.h"

namespace csnake::config {
namespace {

constexpr std::array<std::string_view, 8> kKeys = {"run",    "tool",    "counter", "prometheus",
                                                   "metric", "combine", "type",    "absent"};

void ReadTool(Entry& health, Soak& soak) {
  std::string name;
  health.Text("tool", name);
  if (!health.End()) return;
  const LoadTool* tool = FindLoadTool(name);
  if (tool == nullptr) {
    std::vector<std::string_view> known;
    for (const LoadTool& other : LoadTools()) known.push_back(other.name);
    return health.Complain("tool", "there is no preset for \"" + name + "\"" + Suggestion(name, known));
  }
  soak.health_tool = tool->name;
  std::vector<std::string> command = soak.run;
  for (const auto& [setting, values] : soak.vary)  // A flag may be a value of a setting.
    if (!tool->needs.empty()) command.insert(command.end(), values.begin(), values.end());
  if (RunsSilently(*tool, command))
    health.Complain("tool",
                    soak.health_tool + " prints no progress with the flags in run; " + std::string(tool->advice));
}

void ReadSource(Entry& health, Soak& soak) {
  if (health.Has("tool") && (health.Has("run") || health.Has("counter")))
    health.Complain("tool", "stands alone, without run or counter: the preset says how the output is read");
  if (health.Has("tool")) return ReadTool(health, soak);
  health.Texts("run", soak.health_run);
  health.Text("counter", soak.health_counter);
  if (health.Has("counter") && !HasOneNumber(soak.health_counter))
    health.Complain("counter",
                    "expected a line with {number} once, where the running total stands, such as \"done: {number}\"; "
                    "not \"" +
                        soak.health_counter + "\"");
  if (!soak.ReportsHealth())
    health.Complain(
        "needs tool: the name of a load tool, counter: a line with a running total, prometheus: a URL, or run: a "
        "command that prints a "
        "number");
}

}  // namespace

bool HasOneNumber(std::string_view pattern) {
  constexpr std::string_view kNumber = "{number}";
  return pattern.contains(kNumber) && pattern.find(kNumber) == pattern.rfind(kNumber);
}

void ReadHealth(const Config& config, Entry& entry, Soak& soak) {
  if (!entry.Has("health")) return;
  if (entry.At("health").IsMap()) {
    Entry health(config, entry.At("health"), "health", kKeys);
    soak.health_scrape = ReadScrape(config, health, true);
    ReadSource(health, soak);
    return entry.Take(health);
  }
  entry.Text("health", soak.health);
  if (FindLoadTool(soak.health) != nullptr)
    entry.Complain("health", "a load tool is named so: {tool: " + soak.health + "}");
  else if (!HasOneNumber(soak.health))
    entry.Complain("health",
                   "expected a line of the output with {number} once, where its number stands, such as \"ops/s: "
                   "{number}\", or {run: [COMMAND]}, {tool: NAME} or {counter: LINE}; not \"" +
                       soak.health + "\"");
}

}  // namespace csnake::config

// One entry of `soaks`.
#include <algorithm>
#include <array>

#include "config/entry.h"
#include "config/nearest.h"
#include "config/placeholders.h"
#include "input/limits.h"

namespace csnake::config {
namespace {

constexpr std::array<std::string_view, 9> kKeys = {"name",   "run",    "dir",    "env", "vary",
                                                   "warmup", "health", "events", "cpus"};
constexpr std::array<std::string_view, 6> kEventKeys = {"name", "run", "pause", "kill", "restart", "match"};

model::Result<SoakEvent> ReadEvent(const Config& config, const input::Node& node) {
  Entry entry(config, node, "events", kEventKeys);
  SoakEvent event;
  entry.Text("name", event.name);
  entry.Texts("run", event.run);
  entry.Text("pause", event.pause);
  entry.Text("kill", event.kill);
  entry.Text("restart", event.restart);
  entry.Pattern("match", event.match);
  std::string given;
  int count = 0;
  for (const char* key : {"run", "pause", "kill", "restart"}) {
    if (!entry.Has(key)) continue;
    given += (count++ == 0 ? "" : " and ") + std::string(key);
  }
  const std::string one = "one of run, pause, kill and restart";
  if (event.name.empty()) entry.Complain("needs a name, such as name: restart");
  if (count == 0) entry.Complain("\"" + event.name + "\" needs " + one + ", such as restart: build/server");
  if (count > 1) entry.Complain("\"" + event.name + "\" takes " + one + ", not " + given);
  if (!event.match.empty() && !event.run.empty())
    entry.Complain("match", "chooses among the processes of pause, kill or restart; run has none");
  if (!entry.End()) return std::unexpected(entry.End().error());
  return event;
}

// Settings that commands use must be defined, and the other way round.
void CheckSettings(Entry& entry, const Soak& soak) {
  std::vector<std::string_view> known;
  for (const auto& [name, values] : soak.vary) known.push_back(name);
  std::set<std::string> used;
  const auto use = [&](const char* key, const std::string& text) {
    for (const std::string& name : PlaceholdersIn(text)) {
      used.insert(name);
      if (!entry.End() || std::ranges::find(known, name) != known.end()) continue;
      const std::string missing = "{" + name + "} is no setting of vary";
      entry.Complain(
          key, missing + (known.empty() ? "; define it: vary: {" + name + ": [VALUE, ...]}" : Suggestion(name, known)));
    }
  };
  for (const std::string& argument : soak.run) use("run", argument);
  for (const auto& [name, value] : soak.env) use("env", value);
  for (const std::string& argument : soak.health_run) use("health", argument);
  for (const SoakEvent& event : soak.events)
    for (const std::string& argument : event.run) use("events", argument);
  for (const auto& [name, values] : soak.vary)
    if (!used.contains(name))
      entry.Complain("vary",
                     "nothing uses \"" + name + "\"; write {" + name + "} where it belongs in a command or in env");
}

void ReadVary(Entry& entry, Soak& soak) {
  for (const auto& [name, node] : entry.Members("vary", "{replicas: [\"1\", \"3\"]}")) {
    if (soak.vary.size() == input::kVaryNamesMax)
      return entry.Complain("vary", "too many names; the limit is " + std::to_string(input::kVaryNamesMax));
    std::vector<std::string> values;
    entry.Texts("vary: " + name, node, values);
    if (PlaceholdersIn("{" + name + "}").empty())
      entry.Complain(node, "vary: \"" + name + "\" is no name: a letter, then letters, digits, _ and -");
    std::set<std::string> different(values.begin(), values.end());
    if (different.size() < values.size()) entry.Complain(node, "vary: " + name + ": a value is given twice");
    soak.vary.emplace_back(name, std::move(values));
  }
}

void ReadWarmup(Entry& entry, Soak& soak) {
  std::string text;
  entry.Text("warmup", text);
  if (text.empty()) return;
  const auto time = ParseDuration(text);
  if (!time)
    return entry.Complain("warmup", "expected a duration with a unit, such as 500ms, 3s or 2m, not \"" + text + "\"");
  soak.warmup_ns = *time;
}

}  // namespace

model::Result<Soak> ReadSoak(const Config& config, const input::Node& node) {
  Entry entry(config, node, "soaks", kKeys);
  Soak soak;
  entry.Text("name", soak.name);
  entry.Texts("run", soak.run);
  entry.Text("dir", soak.dir);
  entry.Variables("env", soak.env);
  entry.Cpus(soak.cpus);
  if (soak.name.empty()) entry.Complain("needs a name, such as name: writers");
  if (soak.run.empty())
    entry.Complain("\"" + soak.name +
                   "\" needs run: the command that keeps the system under load, such as [\"build/stress\"]");
  ReadVary(entry, soak);
  ReadWarmup(entry, soak);
  ReadHealth(config, entry, soak);
  if (entry.Has("events"))
    if (auto good = ReadEntries(config, entry.At("events"), "events", ReadEvent, soak.events); !good)
      return std::unexpected(good.error());
  CheckSettings(entry, soak);
  if (!entry.End()) return std::unexpected(entry.End().error());
  return soak;
}

}  // namespace csnake::config

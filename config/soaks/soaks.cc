// One entry of `soaks`.
#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "config/entry.h"
#include "config/input/limits.h"
#include "config/nearest.h"
#include "config/placeholders.h"
#include "config/soaks/builds.h"
#include "config/soaks/recovery.h"
#include "config/soaks/servers.h"
#include "config/soaks/soak_texts.h"
#include "model/disturb/stress.h"

namespace csnake::config {
namespace {

constexpr auto kKeys = std::to_array<std::string_view>(
    {"name",     "run",   "dir",    "env",         "vary",       "warmup",   "health",  "events",          "cpus",
     "servers",  "setup", "rate",   "auto_events", "conditions", "timeouts", "signals", "longest_timeout", "dir_limit",
     "recovery", "roles", "verify", "scales",      "horizon",    "builds",   "limits"});

void ReadRate(Entry& entry, Soak& soak) {
  constexpr double kRateMax = 1e12;
  std::string text;
  entry.Text("rate", text);
  if (text.empty()) return;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), soak.rate);
  if (error != std::errc() || end != text.data() + text.size() || !(soak.rate > 0 && soak.rate <= kRateMax))
    entry.Complain("rate", "expected a number above 0, such as 1000, not \"" + input::Excerpt(text) + "\"");
  if (std::ranges::any_of(soak.vary, [](const auto& setting) { return setting.first == "rate"; }))
    entry.Complain("rate", "{rate} is a setting of vary already; keep one of the two");
}

// Settings that commands use must be defined, and the other way round.
void CheckSettings(Entry& entry, const Soak& soak) {
  std::vector<std::string_view> known;
  for (const auto& [name, values] : soak.vary) known.push_back(name);
  for (const auto& [name, today] : soak.scales) known.push_back(name);
  std::set<std::string> used;
  const auto use = [&](const char* key, const std::string& text) {
    for (const std::string& name : PlaceholdersIn(text)) {
      used.insert(name);
      if (!entry.End() || std::ranges::find(known, name) != known.end()) continue;
      if (name == "dir" || (name == "rate" && soak.rate > 0)) continue;
      if (name == "rate") return entry.Complain(key, "{rate} needs the number at which it begins, such as rate: 1000");
      if (name == "build" && known.empty())
        return entry.Complain(key, "{build} needs its values, such as builds: {current: build, previous: /opt/1.4}");
      if (name == "port" && std::string_view(key) == "servers")
        return entry.Complain(key,
                              "{port} needs a server with `count`; elsewhere give the port a name, as in {port:db}");
      const std::string missing = "{" + name + "} is no setting of vary";
      entry.Complain(
          key, missing + (known.empty() ? "; define it: vary: {" + name + ": [VALUE, ...]}" : Suggestion(name, known)) +
                   " (for the program's own braces, write {literal:" + name + "})");
    }
  };
  for (const SoakText& one : TextsOf(soak)) use(one.key, *one.text);
  if (soak.rate > 0 && !used.contains("rate"))
    entry.Complain("rate", "nothing uses it; write {rate} where the load takes its rate");
  for (const std::string_view one : known)
    if (const std::string name(one); !used.contains(name))
      entry.Complain(soak.scales.contains(name) ? "scales" : "vary",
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

// 0: the file does not say.
int64_t ReadLength(Entry& entry, const char* key) {
  constexpr int64_t kHourNs = 3'600'000'000'000;
  if (!entry.Has(key)) return 0;
  std::string text;
  entry.Text(key, text);
  const int64_t length_ns = ParseDuration(text).value_or(0);
  if (length_ns <= 0 || length_ns > kHourNs)
    entry.Complain(key, "expected a duration above 0 and up to 1h, such as 30s or 2m, not \"" + text + "\"");
  return length_ns;
}

void ReadWindow(Entry& entry, Soak& soak) {
  soak.longest_timeout_ns = ReadLength(entry, "longest_timeout");
  soak.horizon_ns = ReadLength(entry, "horizon");
  if (entry.End() && soak.horizon_ns > 0 && soak.horizon_ns < soak.longest_timeout_ns)
    entry.Complain("horizon", "it is shorter than longest_timeout, so no timeout could fire within it");
}

void ReadDirLimit(Entry& entry, Soak& soak) {
  if (!entry.Has("dir_limit")) return;
  std::string text;
  entry.Text("dir_limit", text);
  soak.dir_limit_bytes = ParseSize(text).value_or(0);
  if (entry.End() && soak.dir_limit_bytes <= 0)
    entry.Complain("dir_limit", "expected a size above 0, such as 500MB or 8GiB, not \"" + input::Excerpt(text) + "\"");
}

void ReadConditions(Entry& entry, Soak& soak) {
  if (!entry.Has("servers") && !entry.Has("conditions")) return;
  for (std::string& name : disturb::ConditionsBeyondCost()) soak.conditions.push_back(std::move(name));
  soak.names_conditions = entry.Has("conditions");
  if (!soak.names_conditions) return;
  std::vector<std::string> known = std::exchange(soak.conditions, {});
  known.emplace_back("scales");
  std::string list;
  for (const std::string& name : known) list += (list.empty() ? "" : ", ") + name;
  if (const input::Node node = entry.At("conditions"); node.IsSequence() && node.Items().empty()) return;
  entry.Texts("conditions", soak.conditions);
  for (const std::string& name : soak.conditions)
    if (std::ranges::count(known, name) == 0)
      entry.Complain("conditions",
                     "expected some of [" + list + "], or [] for none, not \"" + input::Excerpt(name) + "\"");
}

}  // namespace

model::Result<Soak> ReadSoak(const Config& config, const input::Node& node) {
  Members members(config, node);
  Entry entry(config, members.soak(), "soaks", kKeys);
  entry.Take(members.good());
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
  ReadWindow(entry, soak);
  ReadTimeouts(config, entry, soak);
  ReadRate(entry, soak);
  ReadConditions(entry, soak);
  ReadDirLimit(entry, soak);
  ReadScales(entry, soak);
  entry.Commands("setup", soak.setup);
  entry.Texts("verify", soak.verify);
  const AutomaticKinds automatic = ReadServers(config, entry, members, soak);
  ReadHealth(config, entry, soak);
  ReadSignals(config, entry, soak);
  ReadRoles(entry, soak);
  ReadEvents(config, entry, soak);
  ReadBuilds(config, entry, soak);
  CheckNeeds(entry, soak);
  if (entry.End()) CheckNamedKinds(entry, automatic, soak);
  if (entry.End()) AddAutomaticEvents(automatic, soak);
  ReadLimits(entry, automatic, soak);
  if (entry.End()) AddDoubleEvents(soak);
  soak.recovery = ReadRecovery(config, entry);
  CheckRecovery(entry, soak);
  CheckSettings(entry, soak);
  CheckPortsAndFolders(entry, soak);
  if (!entry.End()) return std::unexpected(entry.End().error());
  return soak;
}

}  // namespace csnake::config

#include "config/config.h"

#include <unistd.h>

#include <algorithm>

#include "config/schema.h"
#include "config/settings.h"
#include "config/soaks/soak_texts.h"
#include "model/ids.h"

namespace csnake::config {
namespace {

std::string Join(const std::vector<std::string>& list) {
  std::string text;
  for (const std::string& item : list) text += (text.empty() ? "" : ", ") + item;
  return "[" + text + "]";
}

std::string Print(const Profile& profile) {
  return (profile.budget ? " " + FormatBudget(*profile.budget) : "") +
         (profile.changed_since.empty() ? "" : " since " + profile.changed_since);
}

// " {A=1, B=2}", or nothing.
std::string Join(const std::map<std::string, std::string>& variables) {
  std::string text;
  for (const auto& [name, value] : variables) text += (text.empty() ? "" : ", ") + name + "=" + value;
  return text.empty() ? "" : " {" + text + "}";
}

std::string Print(const Test& test) {
  std::string text = test.adapter;
  for (const std::string* part : {&test.name, &test.binary, &test.dir})
    if (!part->empty()) text += " " + *part;
  if (!test.list.empty()) text += " " + Join(test.list);
  if (!test.run.empty()) text += " " + Join(test.run);
  text += Join(test.env);
  if (!test.match.empty()) text += " match=" + test.match;
  if (!test.private_paths.empty()) text += " private=" + Join(test.private_paths);
  if (!test.work.empty()) text += " work=" + Join(test.work);
  return test.cpus == 1 ? text : text + " cpus=" + std::to_string(test.cpus);
}

std::string Print(const Soak& soak) {
  std::string text = soak.name + " " + Join(soak.run) + Join(soak.env);
  for (const auto& [name, values] : soak.vary) text += " " + name + "=" + Join(values);
  if (soak.rate > 0) text += " rate=" + FormatRate(soak.rate);
  for (const auto& [name, today] : soak.scales) text += " " + name + "=" + std::to_string(today);
  for (const Server& server : soak.servers)
    text += " server " + server.name + " " + Join(server.run) + Join(server.env);
  for (const auto& command : soak.setup) text += " setup " + Join(command);
  std::vector<std::string> events;
  for (const SoakEvent& event : soak.events) events.push_back(event.name);
  if (!soak.servers.empty()) text += " events " + Join(events);
  return text;
}

std::vector<Effective> Lists(const Config& config) {
  std::vector<Effective> all;
  const auto add = [&](const char* key, std::string value) {
    const auto origin = config.origins.find(key);
    all.push_back({key, std::move(value), origin == config.origins.end() ? Origin::kDefault : origin->second});
  };
  add("project.include", Join(config.include));
  add("project.exclude", Join(config.exclude));
  std::vector<std::string> tests;
  for (const Test& test : config.tests) tests.push_back(Print(test));
  add("tests", Join(tests));
  add("programs", Join(config.programs));
  std::vector<std::string> soaks;
  for (const Soak& soak : config.soaks) soaks.push_back(Print(soak));
  add("soaks", Join(soaks));
  add("faults.error_types", Join(config.error_types));
  add("faults.clocks", Join(config.clocks));
  std::vector<std::string> exclusions;
  for (const Exclusion& e : config.exclusions) exclusions.push_back(e.function + (e.file.empty() ? "" : "@" + e.file));
  add("faults.exclude", Join(exclusions));
  std::vector<std::string> library;
  for (const LibraryCall& call : config.library) library.insert(library.end(), call.calls.begin(), call.calls.end());
  add("faults.library", Join(library));
  add("gate.fail_on", Join(config.gate.fail_on));
  std::vector<std::string> profiles;
  for (const auto& [name, profile] : config.profiles) profiles.push_back(name + ":" + Print(profile));
  add("profiles", Join(profiles));
  return all;
}

}  // namespace

std::string_view ToName(Origin origin) {
  switch (origin) {
    case Origin::kDefault:
      return "default";
    case Origin::kFile:
      return "file";
    case Origin::kEnvironment:
      return "environment";
    case Origin::kFlag:
      return "flag";
  }
  return "unknown";
}

std::map<std::string, std::string> CurrentEnvironment() {
  std::map<std::string, std::string> variables;
  for (char** at = environ; at != nullptr && *at != nullptr; ++at) {
    const std::string_view entry = *at;
    const size_t equals = entry.find('=');
    if (entry.starts_with("CSNAKE_") && equals != std::string_view::npos)
      variables.emplace(entry.substr(0, equals), entry.substr(equals + 1));
  }
  return variables;
}

std::vector<Effective> Explain(const Config& config) {
  std::vector<Effective> all;
  for (const Setting& setting : Settings()) {
    const auto origin = config.origins.find(setting.key);
    all.push_back({std::string(setting.key), setting.print(config),
                   origin == config.origins.end() ? Origin::kDefault : origin->second,
                   std::string(setting.environment)});
  }
  for (Effective& list : Lists(config)) all.push_back(std::move(list));
  const auto meanings = Meanings();
  const auto place = [&](const Effective& one) {
    return std::ranges::find(meanings, one.key, &std::pair<std::string, std::string>::first);
  };
  std::ranges::stable_sort(all, {}, place);
  for (Effective& one : all)
    if (const auto meaning = place(one); meaning != meanings.end()) one.meaning = meaning->second;
  return all;
}

uint64_t HashOf(const Config& config) {
  uint64_t hash = model::kHashSeed;
  for (const Setting& setting : Settings())
    if (setting.affects_runs) hash = model::Hash(setting.print(config), model::Hash(setting.key, hash));
  for (const Test& test : config.tests) hash = model::Hash(Print(test), hash);
  return hash;
}

}  // namespace csnake::config

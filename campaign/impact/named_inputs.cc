#include "campaign/impact/named_inputs.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include "config/paths.h"
#include "config/placeholders.h"
#include "config/soaks/soak_texts.h"
#include "config/soaks/timeouts.h"
#include "config/soaks/victims.h"
#include "runner/programs.h"
#include "runner/tests/revision.h"
#include "store/programs/loader_search.h"

namespace csnake::impact {
namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;
using Environment = std::map<std::string, std::string>;

uint64_t HashOf(const Words& words, uint64_t hash) {
  for (const std::string& word : words) hash = model::Hash(word + '\0', hash);
  return model::HashMix(hash, words.size());
}

uint64_t HashOf(const Environment& environment, uint64_t hash) {
  for (const auto& [name, value] : environment) hash = HashOf(Words{name, value}, hash);
  return hash;
}

uint64_t HashOf(const std::vector<config::Test>& tests) {
  uint64_t sum = 1;  // The order of the entries does not matter.
  for (const config::Test& test : tests) {
    uint64_t hash = HashOf(Words{test.adapter, test.name, test.binary, test.dir, test.match}, model::kHashSeed);
    if (!test.private_paths.empty()) hash = HashOf(test.private_paths, hash);
    if (!test.work.empty()) hash = HashOf(test.work, hash);
    sum += HashOf(test.env, HashOf(test.list, HashOf(test.run, hash)));
  }
  return sum;
}

uint64_t HashOf(const config::Server& server, uint64_t hash) {
  hash = HashOf(server.ready.run, HashOf(Words{server.name, server.ready.port, server.ready.log}, hash));
  for (const Words& command : server.setup) hash = HashOf(command, hash);
  if (!server.user.empty()) hash = HashOf(Words{"user", server.user}, hash);
  if (server.stop_signal != 0) hash = model::Hash("stop " + std::to_string(server.stop_signal), hash);
  if (server.restarts) hash = model::Hash("restart", hash);
  for (const Words& command : server.replace) hash = HashOf(command, model::Hash("replace", hash));
  for (const Words& command : server.setup_once) hash = HashOf(command, model::Hash("once", hash));
  hash = HashOf(server.files, hash);
  return HashOf(server.env, HashOf(server.after, HashOf(server.run, hash)));
}

// Four kinds with one victim have places of their own in the hashes of stored campaigns.
uint64_t HashOf(const std::vector<config::SoakEvent>& events, uint64_t hash) {
  const auto of = [](const config::SoakEvent& event, const char* kind) {
    return event.kind == kind && event.victims.size() == 1 && event.length_ns == 0 ? event.victims[0] : "";
  };
  for (const config::SoakEvent& event : events) {
    const Words words{event.name, of(event, "pause"), of(event, "kill"), of(event, "restart"), event.match};
    hash = HashOf(event.faults, HashOf(event.run, HashOf(words, hash)));
    if (event.cost_ns > 0) hash = HashOf(Words{event.stress, std::to_string(event.cost_ns)}, hash);
    if (event.jump_ns != 0) hash = HashOf(Words{"by", std::to_string(event.jump_ns)}, hash);
    if (event.every_ns > 0) hash = HashOf(Words{std::to_string(event.repeat), std::to_string(event.every_ns)}, hash);
    if (event.begin_ns > 0 || event.strikes_recovery)
      hash = HashOf(Words{std::to_string(event.begin_ns), event.strikes_recovery ? "recovering" : "during"}, hash);
    if (event.kind == "run" || !(words[1] + words[2] + words[3] + of(event, "join")).empty()) continue;
    hash = HashOf(Words{event.kind, std::to_string(event.level), std::to_string(event.length_ns)}, hash);
    hash = HashOf(event.to, HashOf(event.victims, hash));
  }
  for (const config::SoakEvent& event : events)
    if (!of(event, "join").empty()) hash = HashOf(Words{event.name, of(event, "join")}, hash);
  return hash;
}

uint64_t HashOf(const config::Scrape& scrape, uint64_t hash) {
  const Words how{scrape.selector, scrape.type, scrape.sums ? "sum" : "worst", scrape.may_be_absent ? "zero" : "error"};
  return scrape.urls.empty() ? hash : HashOf(how, HashOf(scrape.urls, hash));
}

// Stored campaigns hold this value, so a key that a soak does not use must leave it as it is. `longest_timeout` and
// `recovery` say which trials are needed and what they may show, so the trials outlast a change of them.
uint64_t HashOf(const config::Soak& soak) {
  uint64_t hash = HashOf(Words{soak.dir, soak.health, std::to_string(soak.warmup_ns)}, model::kHashSeed);
  hash = HashOf(soak.env, HashOf(soak.health_run, HashOf(soak.run, hash)));
  // The hashes of stored campaigns lack the crashes, partitions and rare faults that a soak gets by default.
  std::vector<config::SoakEvent> events = soak.events;
  std::erase_if(events, [](const config::SoakEvent& event) {
    return event.by_default && (event.kind == "crash" || event.kind == "isolate" || config::KindOf(event).is_rare);
  });
  hash = HashOf(events, hash);
  for (const auto& [role, command] : soak.roles) hash = HashOf(command, HashOf(Words{"role", role}, hash));
  if (!soak.verify.empty()) hash = HashOf(soak.verify, model::Hash("verify", hash));
  for (const config::Server& server : soak.servers) hash = HashOf(server, hash);
  for (const config::Server& server : soak.other_build) hash = HashOf(server, model::Hash("previous", hash));
  for (const Words& command : soak.setup) hash = HashOf(command, model::Hash("setup", hash));
  if (!soak.health_tool.empty() || !soak.health_counter.empty())
    hash = HashOf(Words{soak.health_tool, soak.health_counter}, hash);
  for (const config::TimeoutKey& key : config::TimeoutKeys())
    if (soak.timeouts.*key.limit != config::Timeouts().*key.limit)
      hash = HashOf(Words{key.name, std::to_string(soak.timeouts.*key.limit)}, hash);
  for (const config::Signal& signal : soak.signals)
    hash = HashOf(signal.run, HashOf(Words{signal.name, signal.line, config::FormatRate(signal.at_least.value_or(-1)),
                                           config::FormatRate(signal.at_most.value_or(-1))},
                                     hash));
  for (const config::Signal& signal : soak.signals)  // Above, -1 also stands for no bound.
    if (signal.at_least == -1 || signal.at_most == -1)
      hash = HashOf(Words{signal.name, signal.at_least ? "at_least" : "", signal.at_most ? "at_most" : ""}, hash);
  hash = HashOf(soak.health_scrape, hash);
  for (const config::Signal& signal : soak.signals) hash = HashOf(signal.scrape, hash);
  if (soak.rate > 0) hash = HashOf(Words{"rate", config::FormatRate(soak.rate)}, hash);
  if (soak.horizon_ns > 0) hash = HashOf(Words{"horizon", std::to_string(soak.horizon_ns)}, hash);
  for (const auto& [name, today] : soak.scales) hash = HashOf(Words{"scale", name, std::to_string(today)}, hash);
  return hash;
}

uint64_t HashOfFaults(const config::Config& config) {
  uint64_t hash =
      HashOf(config.clocks, model::HashMix(model::kHashSeed, static_cast<uint64_t>(config.delay_max_total_ns)));
  for (const config::Exclusion& exclusion : config.exclusions)
    hash = HashOf(Words{exclusion.function, exclusion.file}, hash);
  return hash;
}

// A program that an entry starts.
struct Started {
  std::string word, folder;
  Environment environment;
  store::Input users;
};

std::vector<Started> StartedBy(const config::Config& config) {
  std::vector<Started> all;
  all.reserve(config.programs.size() + config.tests.size() + config.soaks.size());
  for (const std::string& program : config.programs)
    all.push_back({runner::AbsolutePath(config, program), config.root, {}, {.tests = true, .soaks = true}});
  for (const config::Test& test : config.tests) {
    const auto add = [&](const std::string& word) {
      all.push_back({word, runner::AbsolutePath(config, test.dir), test.env, {.tests = true}});
    };
    if (!test.binary.empty()) add(runner::AbsolutePath(config, test.binary));
    if (!test.run.empty() && !test.run.front().contains("{test}")) add(test.run.front());
  }
  for (const config::Soak& soak : config.soaks)
    for (const config::SoakCommand& command : config::CommandsOf(soak))
      for (const std::string& word : runner::FirstWordsOf(soak, *command.words))
        if (!word.contains('{'))
          all.push_back({word,
                         runner::AbsolutePath(config, soak.dir),
                         runner::VariablesOf(soak, command.server),
                         {.soaks = true}});
  return all;
}

}  // namespace

std::string NameOf(const config::Config& config, const std::string& path) {
  return config::PathBelow(config.root, path).value_or(path);
}

std::string TextOf(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  return std::move(text).str();
}

std::string ScriptOf(const std::string& path) {
  constexpr uintmax_t kScriptMax = 256U << 10;
  std::error_code ignored;
  const std::string text =
      fs::is_regular_file(path, ignored) && fs::file_size(path, ignored) <= kScriptMax ? TextOf(path) : "";
  return text.contains('\0') ? "" : text;
}

std::optional<std::string> DigestOf(const std::string& path) {
  std::error_code ignored;
  const Words tracked = fs::is_directory(path, ignored) ? runner::TrackedFiles(path).value_or(Words()) : Words();
  if (tracked.empty()) return store::DigestOf(path);
  std::set<std::string> names;
  for (const std::string& file : tracked) names.insert(file.substr(0, file.find('/')));
  return "folder-" + model::ToHex(HashOf(Words(names.begin(), names.end()), model::kHashSeed));
}

void AddInput(const config::Config& config, const std::string& path, const store::Input& users, store::Inputs& inputs) {
  // A program that the loader refuses cannot run, so no result depends on its libraries.
  Words paths = store::LoadedLibraries(path).value_or(Words());
  paths.push_back(path);
  for (const std::string& one : paths) {
    const std::string name = NameOf(config, one);
    if (!inputs.files.contains(name)) {
      const std::optional<std::string> digest = DigestOf(one);
      if (!digest) continue;
      inputs.files[name].digest = *digest;
    }
    inputs.files[name].tests |= users.tests;
    inputs.files[name].soaks |= users.soaks;
  }
}

store::Inputs NamedInputs(const config::Config& config) {
  store::Inputs inputs{.tests = HashOf(config.tests),
                       .faults = HashOfFaults(config),
                       .time_limits = model::Hash(fmt::format("{} {} {}", config.timeout_factor, config.timeout_min_ns,
                                                              config.timeout_max_ns))};
  for (const config::Soak& soak : config.soaks) inputs.soaks[soak.name] = HashOf(soak);
  std::map<std::string, store::Input> programs;  // Thousands of entries may start one program.
  for (const Started& started : StartedBy(config))
    if (const auto path = runner::FindProgram(started.word, started.folder, started.environment)) {
      programs[*path].tests |= started.users.tests;
      programs[*path].soaks |= started.users.soaks;
    }
  for (const auto& [path, users] : programs) AddInput(config, path, users, inputs);
  return inputs;
}

std::set<std::string> MissingPrograms(const config::Config& config) {
  std::set<std::string> missing;
  for (const Started& started : StartedBy(config)) {
    const fs::path path = (fs::path(started.folder) / started.word).lexically_normal();
    if (std::error_code ignored; started.word.contains('/') && !fs::exists(path, ignored))
      missing.insert(NameOf(config, path.string()));
  }
  return missing;
}

Words WordsOf(const config::Test& test) {
  Words words = test.run;
  for (const auto& [name, value] : test.env) words.push_back(value);
  return words;
}

Words WordsOf(const config::Soak& soak) {
  Words words;
  for (const config::SoakText& one : config::TextsOf(soak)) words.push_back(*one.text);
  const Words plain = words;
  for (const auto& [name, values] : soak.vary)
    for (const std::string& word : plain)
      if (word.contains("{" + name + "}"))
        for (const std::string& value : values) words.push_back(config::Fill(word, {{name, value}}));
  return words;
}

std::set<std::string> FilesNamedIn(std::string_view text, std::span<const std::string> folders) {
  constexpr std::string_view kBetween = " \t\r\n\"'`=:;,&|<>()[]{}$";
  std::set<std::string_view> words = {text.substr(0, text.find('\n'))};  // A path may have blanks in it.
  for (size_t at = 0; at < text.size();) {
    const size_t end = std::min(text.find_first_of(kBetween, at), text.size());
    words.insert(text.substr(at, end - at));
    // Of "$here/../lib.sh" the rest is a path from the script's folder.
    if (const size_t up = text.substr(at, end - at).find("/../"); up != std::string_view::npos)
      words.insert(text.substr(at + up + 1, end - at - up - 1));
    at = end + 1;
  }
  std::set<std::string> files;
  for (const std::string_view word : words) {
    if (word.empty() || word.contains('\0')) continue;
    for (const std::string& folder : folders) {
      const fs::path path = (fs::path(folder) / word).lexically_normal();
      if (std::error_code ignored; fs::is_regular_file(path, ignored)) files.insert(path.string());
    }
    // Scripts that serve CSnake mention its name, and an upgrade must not discard the stored runs.
    if (word.contains('/') || word == "csnake") continue;
    if (const auto program = runner::FindProgram(std::string(word), "")) files.insert(*program);
  }
  return files;
}

}  // namespace csnake::impact

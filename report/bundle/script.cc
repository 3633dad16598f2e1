#include "report/bundle/script.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include "config/placeholders.h"
#include "config/soaks/find_event.h"
#include "config/soaks/schedule.h"
#include "config/soaks/soak_texts.h"
#include "config/soaks/victims.h"
#include "runner/programs.h"
#include "runner/shell.h"

namespace csnake::report {
namespace {

using config::Server;
using runner::ShellWord;
using Words = std::vector<std::string>;

constexpr char kMark = '\0';  // It stands around what the shell expands, and no command or file name can hold it.
constexpr int64_t kSteadySeconds = 10;

// What is done to each victim `$v` when an event begins, and when it ends.
struct Steps {
  std::string_view begin, end;
};

const std::map<std::string_view, Steps>& StepsByKind() {
  static const std::map<std::string_view, Steps> kSteps = {
      {"pause", {R"(pause "$v")", R"(resume "$v")"}},
      {"restart", {R"(end TERM "$v" "$stop_s")", R"(start "$v")"}},
      {"stop", {R"(end TERM "$v" "$stop_s")", R"(start "$v")"}},
      {"join", {R"(end TERM "$v" "$stop_s")", R"(prepare "$v" replace; start "$v")"}},
      {"crash", {R"(end KILL "$v" 0)", R"(start "$v")"}},
      {"kill", {R"(end KILL "$v" 0)", ":"}},
      {"spike", {R"(CSNAKE_LOAD_COPY=$v background "copy $v" again load >/dev/null)", R"(end TERM "copy $v" 0)"}}};
  return kSteps;
}

int64_t Seconds(int64_t ns) { return (ns + 999'999'999) / 1'000'000'000; }
std::string Sleep(int64_t ns) { return fmt::format("sleep {}", static_cast<double>(ns) / 1e9); }
std::string Expanded(const std::string& text) { return kMark + text + kMark; }
std::string FolderOf(const Server* server) {
  return Expanded("$work") + (server ? "/servers/" + server->name : "/load");
}

class Writer {
 public:
  Writer(const config::Soak& soak, const model::Trial& trial)
      : soak_(soak), trial_(trial), values_(trial.setup.settings) {
    const model::Condition& condition = trial.setup.condition;
    values_.emplace("rate", config::FormatRate(condition.rate > 0 ? static_cast<double>(condition.rate) : soak.rate));
    for (const auto* scales : {&condition.scales, &soak.scales})
      for (const auto& [name, value] : *scales) values_.emplace(name, std::to_string(value));
    for (int offset = 0; const std::string& name : config::PortNamesOf(soak))
      values_["port:" + name] = Expanded(fmt::format("$((PORT + {}))", offset++));
    for (const Server& server : soak.servers) values_["dir:" + server.name] = FolderOf(&server);
  }

  std::string Text(const std::string& warning) const {
    std::string text = fmt::format("{}\nready_s={} stop_s={}\n", ScriptPrelude(), Seconds(soak_.timeouts.ready_ns),
                                   Seconds(soak_.timeouts.stop_ns));
    for (const Server& server : soak_.servers) text += Functions(server);
    text += fmt::format("\nload() {{ {}; }}\n\ntrigger() {{\n{}}}\n\n", Command(soak_.run), Trigger());
    if (!warning.empty()) text += "say " + ShellWord(warning) + "\n";
    if (!soak_.dir.empty()) text += fmt::format("mkdir -p {0} && cd {0} || exit 2\n", ShellWord(soak_.dir));
    if (!soak_.verify.empty()) text += "export CSNAKE_WRITES=$work/load/.journal\n";
    text += Starts();
    for (const Words& words : soak_.setup) text += Command(words) + " || fail 'the setup failed'\n";
    text += "say 'the load begins'\nbackground 'the load' again load\n";
    if (!soak_.health_run.empty()) text += Asked("health", Command(soak_.health_run));
    text += Scraped("health", soak_.health_scrape);
    for (const config::Signal& signal : soak_.signals)
      text += signal.run.empty() ? Scraped(signal.name, signal.scrape) : Asked(signal.name, Command(signal.run));
    text += fmt::format(
        "sleep {}\nif [[ $# == 0 ]]; then say {}; note_trigger; trigger; say 'the trigger is over'; fi\nsleep "
        "\"${{WATCH:-{}}}\"\n",
        Seconds(soak_.warmup_ns) + kSteadySeconds, ShellWord("the trigger begins: " + trial_.trigger.event),
        Seconds(trial_.watched_ns));
    if (soak_.verify.empty()) return text;
    return text + "if " + Command(soak_.verify) + "; then say 'verify passes'; else say 'verify fails'; fi\n";
  }

 private:
  std::string Word(const std::string& text, const Server* server) const {
    auto values = values_;
    values.emplace("dir", FolderOf(server));
    std::string own = text;
    std::erase(own, kMark);
    const std::string filled = config::Fill(own, values);
    std::string word;
    for (bool expands = false; const auto range : filled | std::views::split(kMark)) {
      const std::string part(range.begin(), range.end());
      if (!part.empty()) word += expands ? '"' + part + '"' : ShellWord(part);
      expands = !expands;
    }
    return word.empty() ? "''" : word;
  }

  std::string Command(const Words& words, const Server* server = nullptr) const {
    std::string text = server && !server->user.empty() ? "as_user " + ShellWord(server->user) + " env" : "env";
    for (const auto& [name, value] : runner::VariablesOf(soak_, server))
      text += " " + ShellWord(name + "=") + Word(value, server);
    for (const std::string& word : words) text += " " + Word(word, server);
    return text;
  }

  static std::string Asked(const std::string& label, const std::string& command) {
    return fmt::format("background {} again labelled {} {}\n", ShellWord("ask " + label), ShellWord(label), command);
  }

  std::string Scraped(const std::string& label, const config::Scrape& scrape) const {
    std::string command = "metric " + ShellWord(scrape.metric.name);
    for (const std::string& url : scrape.urls) {
      const bool has_path = url.find('/', url.find("//") + 2) != std::string::npos;
      command += " " + Word(has_path ? url : url + "/metrics", nullptr);
    }
    return scrape.urls.empty() ? "" : Asked(label, command);
  }

  std::string Preparation(const Server& server, std::initializer_list<const std::vector<Words>*> steps) const {
    const std::string owner = server.name + " " + Word(server.user, nullptr);
    std::string text = "  empty_folder " + owner + " &&\n";
    for (const auto* commands : steps)
      for (const Words& words : *commands) text += "  " + Command(words, &server) + " &&\n";
    for (const auto& [path, content] : server.files)
      text += fmt::format("  write_file {} {} {} &&\n", Word("{dir}/" + path, &server),
                          std::ranges::count(server.executable, path) > 0 ? "700" : "600", Word(content, &server));
    return text + "  give_folder " + owner + "\n";
  }

  std::string Readiness(const Server& server) const {
    const config::Ready& ready = server.ready;
    if (!ready.run.empty()) return Command(ready.run, &server);
    if (!ready.log.empty()) return "has_logged " + server.name + " " + Word(ready.log, &server);
    if (ready.port.empty()) return "true";
    return "listens " + Word(config::PortNumber(ready.port) != 0 ? ready.port : "{port:" + ready.port + "}", &server);
  }

  std::string Functions(const Server& server) const {
    return fmt::format(
        "\nprepare_{0}() {{\n{1}}}\nreplace_{0}() {{\n{2}}}\nrun_{0}() {{ {3}{4}; }}\nready_{0}() {{ {5}; }}\n",
        server.name, Preparation(server, {&server.setup_once, &server.setup}),
        server.replace.empty() ? "  prepare_" + server.name + "\n" : Preparation(server, {&server.replace}),
        server.restarts ? "again " : "", Command(server.run, &server), Readiness(server));
  }

  // Servers that do not wait for each other start together, because they may need each other to get ready.
  std::string Starts() const {
    std::string text;
    std::set<std::string> ready;
    for (size_t round = 0; round < soak_.servers.size(); ++round) {
      Words together;
      for (const Server& server : soak_.servers)
        if (!ready.contains(server.name) &&
            std::ranges::all_of(server.after, [&](const auto& name) { return ready.contains(name); }))
          together.push_back(server.name);
      for (const std::string& name : together) text += fmt::format("prepare {0}; start {0}\n", name);
      for (const std::string& name : together) text += fmt::format("await {} \"$ready_s\"\n", name);
      ready.insert(together.begin(), together.end());
    }
    return text;
  }

  // A role is asked anew, because another node may hold it this time.
  std::string Victims(const config::SoakEvent& event) const {
    if (event.level > 0) return fmt::format("$(seq {})", event.level - 1);
    if (config::RolesIn(soak_, event).empty())
      return ShellWord(fmt::to_string(fmt::join(config::NodesOf(soak_, event.victims), " ")));
    return "$(holders " + Command(soak_.roles.at(event.victims.front())) + ")";
  }

  std::string Round(const config::SoakEvent& event) const {
    std::string text;
    for (int64_t at_ns = 0; const config::Step& step : config::StepsOf(event)) {
      const config::SoakEvent& fault = config::FaultsOf(event)[step.fault];
      if (step.at_ns > at_ns) text += "  " + Sleep(step.at_ns - std::exchange(at_ns, step.at_ns)) + "\n";
      if (!fault.run.empty()) {
        // The command runs beside a fault that overlaps it.
        const auto later = config::FaultsOf(event).subspan(step.fault + 1);
        const bool overlaps = !later.empty() && !later.front().strikes_recovery;
        if (step.begins) text += "  " + Command(fault.run) + (overlaps ? " &\n" : " || fail 'the event failed'\n");
        continue;
      }
      const Steps& steps = StepsByKind().at(fault.kind);
      if (step.begins) text += fmt::format("  victims{}={} || exit\n", step.fault, Victims(fault));
      text += fmt::format("  for v in $victims{}; do {}; done\n", step.fault, step.begins ? steps.begin : steps.end);
    }
    return text;
  }

  std::string Trigger() const {
    config::SoakEvent event = *config::FindEvent(soak_, trial_.trigger.event);
    event.length_ns = trial_.trigger.length_ns;
    if (event.repeat > 1)
      return fmt::format(
          "  for round in $(seq {0}); do\n  ((round == {0})) || {1} &\n  timer=$!\n{2}  wait $timer\n  done\n",
          event.repeat, Sleep(event.every_ns), Round(event));
    std::string text;
    for (const config::SoakEvent& turn : config::TurnsOf(soak_, event)) {
      if (!text.empty() && config::Restarts(event))
        text += "  for v in $victims0; do await \"$v\" \"$ready_s\"; done\n";
      text += Round(turn);
    }
    return text;
  }

  const config::Soak& soak_;
  const model::Trial& trial_;
  std::map<std::string, std::string> values_;
};

}  // namespace

std::string WhyNoScript(const config::Soak& soak, const model::Trigger& trigger) {
  if (trigger.fault) return "its trigger is a fault inside the code, which needs CSnake's hooks";
  const config::SoakEvent* event = config::FindEvent(soak, trigger.event);
  if (event == nullptr) return "csnake.yml no longer has its event";
  for (const config::SoakEvent& fault : config::FaultsOf(*event)) {
    if (!fault.victims.empty() && !fault.of_server)
      return "its event strikes the processes of a program, which needs CSnake";
    if (fault.victims.size() > 1 && !config::RolesIn(soak, fault).empty())
      return "its event chooses among a role and other victims, which needs CSnake";
    if (fault.run.empty() && !StepsByKind().contains(fault.kind))
      return "an event of the kind `" + fault.kind + "` needs CSnake between a server and its links or disk";
  }
  return "";
}

std::string ScriptOf(const config::Soak& soak, const model::Trial& trial, const std::string& warning) {
  return Writer(soak, trial).Text(warning);
}

}  // namespace csnake::report

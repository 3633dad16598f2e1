#include "cli/soak_draft.h"

#include <algorithm>
#include <array>
#include <functional>
#include <initializer_list>
#include <optional>
#include <regex>
#include <set>
#include <sstream>
#include <string_view>
#include <utility>

#include "cli/program_scan.h"
#include "runner/programs.h"

namespace csnake::cli {
namespace {

using Names = std::set<std::string>;
using Programs = std::vector<const ProjectProgram*>;

constexpr size_t kServersMax = 4;
constexpr size_t kFormatMax = 300;  // std::regex needs stack for each character.
constexpr std::string_view kExampleHealth = "ops/s: {number}";

// A load tool whose output CSnake knows. PORT stands for the server's port.
struct Tool {
  std::string_view preset;
  std::string_view sign;  // A text of the protocol, which its servers hold. Empty: the tool needs no server.
  std::string_view run;
  std::string_view setup;
  std::string_view check;
};

constexpr std::string_view kNoRate =
    "This tool waits for each answer, which hides tipping points; a fixed rate is better.";
constexpr std::string_view kRate = "Set the rate to about half of what the server can do.";
constexpr std::string_view kAccount =
    "Add the user and the database, and set the rate to half of what the server can do.";
constexpr std::array<Tool, 6> kTools = {{
    {"memtier", "+PONG", "memtier_benchmark --server 127.0.0.1 --port PORT --test-time 86400 --rate-limiting 10", "",
     kRate},
    {"redis-benchmark", "+PONG", "redis-benchmark -h 127.0.0.1 -p PORT -t set -r 100000 -n 2000000000", "", kNoRate},
    {"memtier", "NOT_STORED",
     "memtier_benchmark --server 127.0.0.1 --port PORT --protocol memcache_text --test-time 86400 --rate-limiting 10",
     "", kRate},
    {"pgbench", "standard_conforming_strings", "pgbench -h 127.0.0.1 -p PORT -c 16 -R 200 -P 1 -T 86400",
     "pgbench -h 127.0.0.1 -p PORT -i", kAccount},
    {"sysbench", "mysql_native_password",
     "sysbench oltp_read_write --mysql-host=127.0.0.1 --mysql-port=PORT --threads=16 --rate=200 --report-interval=1 "
     "--time=0 run",
     "sysbench oltp_read_write --mysql-host=127.0.0.1 --mysql-port=PORT prepare", kAccount},
    {"db_bench", "", "db_bench --benchmarks=overwrite --duration=86400 --stats_interval_seconds=1", "", kNoRate},
}};

bool HasPart(const std::string& name, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(PartsOf(name),
                             [&](const std::string& part) { return std::ranges::count(words, part) > 0; });
}

bool HasAny(const Names& calls, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(calls, [&](const std::string& call) { return HasPart(call, words); });
}

// Libraries wrap listen() under names such as uv_listen and ListenOnLoopback. Datagrams need no listen().
bool Listens(const Names& calls) {
  return (calls.contains("bind") && calls.contains("recvfrom")) ||
         std::ranges::any_of(calls, [](const std::string& call) {
           return HasPart(call, {"listen", "listening", "evconnlistener"}) || call == "accept" || call == "accept4" ||
                  call == "async_accept" ||
                  (HasPart(call, {"bind"}) && HasPart(call, {"socket", "datagram", "udp", "port", "zmq"}));
         });
}

bool Connects(const ProjectProgram& program) {
  return HasAny(program.imports ? *program.imports : program.whole.calls, {"connect", "sendto"});
}

bool IsUtility(const std::string& name) { return HasPart(name, {"cli", "tool", "admin"}) || name.ends_with("ctl"); }

// A library that servers and clients share makes all of them import listen(), so their own sources and names count more.
int ServerScore(const ProjectProgram& program, const std::string& project) {
  const std::string& name = program.name;
  if (IsLoadName(name) || IsUtility(name) || HasPart(name, {"client"})) return 0;
  if (program.imports && !Listens(*program.imports)) return 0;
  const bool named = std::ranges::any_of(PartsOf(name), [](const std::string& part) {
    return part.ends_with("server") || part.ends_with("node") || part == "daemon" || part == "broker" ||
           part == "proxy";
  });
  const bool eponymous = name == project || name == project + "d";
  const int score = (Listens(program.own.calls) ? 2 : 0) + (named ? 3 : 0) + (program.imports ? 1 : 0);
  if (HasPart(program.path, {"test", "tests", "example", "examples"})) return std::min(score, 2);
  return score > 0 && eponymous ? score + 3 : score;
}

// "ops/s: %d" and "%.1f requests/s" give a pattern for `health`, and so do their forms for streams and {fmt}.
std::string HealthIn(const Names& texts) {
  static const std::string kUnit = R"(((?:[A-Za-z]+/s(?:ec|econd)?|[qtr]ps|[QTR]PS|[a-z]+ per second))\b)";
  static const std::regex kBefore("\\b" + kUnit + R"(( ?[:=] *)(?:%|\{|$))");
  static const std::regex kAfter(R"((?:%[-0-9.']*[lz]*[dufg]|\{[^}]*\}|^) +)" + kUnit);
  for (const bool before : {true, false}) {
    for (const std::string& text : texts) {
      std::smatch found;
      if (text.size() > kFormatMax || !std::regex_search(text, found, before ? kBefore : kAfter)) continue;
      if (found.str(1).contains("err") || found.str(1).contains("fail")) continue;
      return before ? found.str(1) + found.str(2) + "{number}" : "{number} " + found.str(1);
    }
  }
  return "";
}

int LoadScore(const ProjectProgram& program) {
  const bool reports = !HealthIn(program.whole.texts).empty();
  const bool client = Connects(program) && !Listens(program.own.calls);
  if (!IsLoadName(program.name)) return client && reports && !IsUtility(program.name) ? 2 : 0;
  return 2 + (reports ? 1 : 0) + (client ? 2 : 0);
}

// Those with a score, the best first.
Programs Ranked(const std::vector<ProjectProgram>& programs, const std::function<int(const ProjectProgram&)>& score) {
  std::vector<std::pair<int, const ProjectProgram*>> scored;
  for (const ProjectProgram& program : programs)
    if (const int points = score(program); points > 0) scored.emplace_back(-points, &program);
  std::ranges::sort(scored);
  Programs ranked;
  for (const auto& [points, program] : scored) ranked.push_back(program);
  return ranked;
}

// The first of these long options that the program's texts hold: as an argument, in a table or in its usage.
std::string OptionOf(const ProjectProgram& program, std::initializer_list<std::string> names) {
  for (const std::string& name : names) {
    const std::string option = "--" + name;
    const auto names_it = [&](const std::string& text) {
      return text == name || text.ends_with(option) || text.contains(option + " ") || text.contains(option + "=") ||
             text == name + ",p" || text == "p," + name;
    };
    if (std::ranges::any_of(program.whole.texts, names_it)) return option;
  }
  return "";
}

std::string PortOption(const ProjectProgram& program) {
  const std::string option = OptionOf(program, {"port", "listen-port", "listen_port"});
  const auto explains = [](const std::string& text) { return text.contains("-p ") && HasPart(text, {"port"}); };
  return option.empty() && std::ranges::any_of(program.whole.texts, explains) ? "-p" : option;
}

// Without a slash the program would be looked up on the PATH.
std::string CommandOf(const ProjectProgram& program) {
  return program.path.contains('/') ? program.path : "./" + program.path;
}

SoakDraft::Server DraftServer(const ProjectProgram& program) {
  std::string name;
  for (const std::string& part : PartsOf(program.name)) name += (name.empty() ? "" : "-") + part;
  if (name.empty()) name = "server";
  const std::string port = PortOption(program), dir = OptionOf(program, {"dir", "data-dir", "data_dir", "datadir"});
  SoakDraft::Server server{name, {CommandOf(program), port.empty() ? "--port" : port, "{port:" + name + "}"}};
  server.checks.push_back(port.empty() ? "No option for its port was found. Replace --port with what it takes."
                                       : "The options are guessed from the texts in the program.");
  if (dir.empty())
    server.checks.emplace_back("If it writes files, pass it \"{dir}\", an empty folder of its own.");
  else
    server.run.insert(server.run.end(), {dir, "{dir}"});
  server.checks.emplace_back("It must stay in the foreground, and should listen on 127.0.0.1 alone.");
  return server;
}

std::vector<std::string> Words(std::string_view command, const std::string& port) {
  std::vector<std::string> words;
  std::istringstream in{std::string(command)};
  for (std::string word; in >> word;)
    words.push_back(word.ends_with("PORT") ? word.substr(0, word.size() - 4) + port : word);
  return words;
}

std::string NameOf(const Tool& tool) { return std::string(tool.run.substr(0, tool.run.find(' '))); }

SoakDraft::Load DraftTool(const Tool& tool, const std::string& command, const std::string& port) {
  SoakDraft::Load load{.run = Words(tool.run, port),
                       .setup = Words(tool.setup, port),
                       .tool = std::string(tool.preset),
                       .checks = {std::string(tool.check)}};
  load.run[0] = command;
  if (!load.setup.empty()) load.setup[0] = command;
  return load;
}

// `port`: empty where the soak has no server. Returns whether the load takes that port and reports its health.
bool DraftOwnLoad(const ProjectProgram& program, const std::string& port, SoakDraft::Load& load) {
  const auto* const tool = std::ranges::find(kTools, program.name, NameOf);
  if (tool != kTools.end() && tool->sign.empty() == port.empty()) {
    load = DraftTool(*tool, CommandOf(program), port);
    return !port.empty() && tool->setup.empty();
  }
  const std::string option = PortOption(program), health = HealthIn(program.whole.texts);
  load = {.run = {CommandOf(program)}, .health = health.empty() ? std::string(kExampleHealth) : health};
  if (!port.empty()) load.run.insert(load.run.end(), {option.empty() ? "--port" : option, port});
  if (!port.empty() && option.empty())
    load.checks.emplace_back("No option for the server's port was found. Replace --port.");
  load.checks.emplace_back("The load must run until it is ended, and send at a fixed rate, whatever the answers take.");
  load.checks.emplace_back("`health` must match a line that it prints each second, with the successful requests.");
  return !port.empty() && !option.empty() && !health.empty();
}

// A tool that speaks the server's protocol; one that is installed comes first.
bool DraftOtherLoad(const ProjectProgram& server, const std::string& port, SoakDraft::Load& load) {
  for (const Tool& tool : kTools) {
    const auto speaks = [&](const std::string& text) { return text.contains(tool.sign); };
    if (tool.sign.empty() || std::ranges::none_of(server.whole.texts, speaks)) continue;
    const bool installed = runner::FindProgram(NameOf(tool), ".").has_value();
    if (installed || load.run.empty()) load = DraftTool(tool, NameOf(tool), port);
    if (installed) return tool.setup.empty();
  }
  if (!load.run.empty())
    load.checks.push_back(load.run[0] + " speaks this protocol, but is not on the PATH. Install it.");
  return false;
}

SoakDraft::Load ExampleLoad(const std::string& port) {
  return {
      .run = {"build/load", "--port", port},
      .health = std::string(kExampleHealth),
      .checks = {"No load program was found. Name one that sends at a fixed rate and prints its rate each second."}};
}

// A load that holds the names of other programs probably starts them.
std::vector<std::string> StartedBy(const ProjectProgram& load, const std::vector<ProjectProgram>& programs) {
  std::vector<std::string> paths;
  for (const ProjectProgram& other : programs) {
    const auto names_it = [&](const std::string& text) {
      return text == other.name || text.ends_with("/" + other.name);
    };
    if (&other != &load && std::ranges::any_of(load.own.texts, names_it)) paths.push_back(other.path);
  }
  // A client may hold the name of its one server as well, as that of a protocol.
  if (paths.size() == 1 && HasAny(load.own.calls, {"connect"})) paths.clear();
  return paths;
}

void NoteOthers(const char* what, const Programs& ranked, size_t taken, SoakDraft& draft) {
  std::string names;
  for (size_t i = taken; i < std::min(ranked.size(), taken + kServersMax); ++i)
    names += (names.empty() ? "" : ", ") + ranked[i]->path;
  if (!names.empty()) draft.notes.push_back(std::string("Other programs that may be ") + what + ": " + names + ".");
}

// The servers that are as likely as the best one.
void AddServers(const Programs& servers, const std::string& project, SoakDraft& draft) {
  for (const ProjectProgram* server : servers) {
    if (draft.servers.size() == kServersMax || ServerScore(*server, project) < ServerScore(*servers[0], project)) break;
    SoakDraft::Server next = DraftServer(*server);
    if (std::ranges::count(draft.servers, next.name, &SoakDraft::Server::name) > 0) break;
    draft.servers.push_back(std::move(next));
  }
  if (draft.servers.size() > 1)
    draft.notes.emplace_back(
        "Keep the servers that work together. Give each the {port:NAME} of those that it uses, and "
        "name those in its `after`.");
  else
    draft.notes.emplace_back("Add a replica or peers where the system has them: most cascades need several servers.");
  NoteOthers("servers", servers, draft.servers.size(), draft);
}

void DraftWithServers(const Programs& servers, const Programs& loads, const std::string& project, SoakDraft& draft) {
  AddServers(servers, project, draft);
  const std::string port = "{port:" + draft.servers[0].name + "}";
  const bool loaded =
      loads.empty() ? DraftOtherLoad(*servers[0], port, draft.load) : DraftOwnLoad(*loads[0], port, draft.load);
  if (draft.load.run.empty()) draft.load = ExampleLoad(port);
  draft.complete = loaded && draft.servers.size() == 1 && !PortOption(*servers[0]).empty();
}

}  // namespace

SoakDraft DraftSoak(const std::vector<ProjectProgram>& programs, const std::string& project) {
  const Programs servers = Ranked(programs, [&](const ProjectProgram& one) { return ServerScore(one, project); });
  const Programs loads =
      Ranked(programs, [&](const ProjectProgram& one) { return ServerScore(one, project) > 1 ? 0 : LoadScore(one); });
  SoakDraft draft{.programs = {servers.empty() ? "build/server" : servers[0]->path}};
  const auto started = loads.empty() ? std::vector<std::string>() : StartedBy(*loads[0], programs);
  if (!started.empty()) {
    draft.programs = started;
    draft.notes.push_back(loads[0]->path + " seems to start the servers itself, so this soak needs `programs` above.");
  }
  if (!loads.empty() && (servers.empty() || !started.empty())) {
    DraftOwnLoad(*loads[0], "", draft.load);
  } else if (!servers.empty()) {
    DraftWithServers(servers, loads, project, draft);
  } else {
    draft.notes.emplace_back("No server was found; this is an example.");
    draft.servers = {{"server", {"build/server", "--port", "{port:server}", "--dir", "{dir}"}}};
    draft.load = ExampleLoad("{port:server}");
  }
  NoteOthers("loads", loads, 1, draft);
  return draft;
}

}  // namespace csnake::cli

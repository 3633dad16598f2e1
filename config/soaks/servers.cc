#include "config/soaks/servers.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "config/input/limits.h"
#include "config/nearest.h"
#include "config/placeholders.h"
#include "config/soaks/soak_texts.h"

namespace csnake::config {
namespace {

using Words = std::vector<std::string>;

constexpr auto kKeys =
    std::to_array<std::string_view>({"name", "run", "env", "after", "setup", "ready", "auto_events", "user", "files",
                                     "restart", "replace", "count", "first", "setup_once", "stop_signal"});
constexpr std::array<std::string_view, 3> kReadyKeys = {"port", "log", "run"};

struct ServerEntry : Server {
  std::optional<Words> automatic = {};
};

std::string Quoted(const std::string& name) { return "\"" + input::Excerpt(name) + "\""; }

std::vector<std::string_view> NamesOf(const Soak& soak) {
  std::vector<std::string_view> names(soak.servers.size());
  std::ranges::transform(soak.servers, names.begin(), &Server::name);
  return names;
}

bool ReadRestart(Entry& entry) {
  std::string text = "never";
  entry.Text("restart", text);
  if (text != "always" && text != "never") entry.Complain("restart", "expected always or never, not " + Quoted(text));
  return text == "always";
}

int ReadStopSignal(Entry& entry) {
  static const std::map<std::string, int> kSignals = {{"HUP", SIGHUP},   {"INT", SIGINT},   {"QUIT", SIGQUIT},
                                                      {"TERM", SIGTERM}, {"USR1", SIGUSR1}, {"USR2", SIGUSR2}};
  if (!entry.Has("stop_signal")) return 0;
  std::string text;
  entry.Text("stop_signal", text);
  const auto found = kSignals.find(text.starts_with("SIG") ? text.substr(3) : text);
  if (found != kSignals.end()) return found->second;
  entry.Complain("stop_signal", "expected HUP, INT, QUIT, TERM, USR1 or USR2, not " + Quoted(text));
  return 0;
}

void ReadSetupOnce(Entry& entry, Server& server) {
  entry.Commands("setup_once", server.setup_once);
  for (const Words& command : server.setup_once)
    for (const std::string& word : command)
      if (!NamesIn(word, "port").empty() || !NamesIn(word, "dir").empty())
        return entry.Complain(
            "setup_once",
            Quoted(word) + " differs in each instance, so a copy would be wrong; move this command to setup");
}

void ReadReady(const Config& config, Entry& server, Ready& ready) {
  if (!server.Has("ready")) return;
  Entry entry(config, server.At("ready"), "servers: ready", kReadyKeys);
  if (entry.Has("port") && entry.At("port").IsMap())
    entry.Complain("port", "expected the NAME of a {port:NAME} without the braces, or a number");
  entry.Text("port", ready.port);
  entry.Text("log", ready.log);
  entry.Texts("run", ready.run);
  if (const Words names = NamesIn(ready.port, "port"); names.size() == 1 && ready.port == "{port:" + names[0] + "}")
    ready.port = names[0];
  if (server.At("ready").Members().size() != 1)
    entry.Complain("takes one of port, log and run, such as {port: primary}");
  server.Take(entry);
}

model::Result<ServerEntry> ReadServer(const Config& config, const input::Node& node) {
  Entry entry(config, node, "servers", kKeys);
  ServerEntry server;
  entry.Text("name", server.name);
  entry.Texts("run", server.run);
  entry.Variables("env", server.env);
  entry.Texts("after", server.after);
  entry.Commands("setup", server.setup);
  ReadSetupOnce(entry, server);
  entry.Commands("replace", server.replace);
  server.restarts = ReadRestart(entry);
  server.stop_signal = ReadStopSignal(entry);
  entry.Text("user", server.user);
  ReadFiles(config, entry, server);
  ReadReady(config, entry, server.ready);
  server.automatic = ReadAutomatic(entry);
  if (server.name.empty())
    entry.Complain("needs a name, such as name: primary");
  else if (!IsName(server.name))
    entry.Complain("name", Quoted(server.name) + " is no name: a letter, then letters, digits, _ and -");
  if (server.run.empty())
    entry.Complain(Quoted(server.name) + " needs run: the command that starts it, such as [build/server]");
  if (!entry.End()) return std::unexpected(entry.End().error());
  return server;
}

// A server that waits for itself, and the servers through which it does: "a after b after a". Empty without a cycle.
std::string CycleIn(const Soak& soak) {
  std::set<std::string> started;
  const auto awaited_by = [&](const Server& server) {
    return std::ranges::find_if(server.after, [&](const std::string& name) { return !started.contains(name); });
  };
  for (size_t round = 0; round < soak.servers.size(); ++round)
    for (const Server& server : soak.servers)
      if (awaited_by(server) == server.after.end()) started.insert(server.name);
  const auto stuck = std::ranges::find_if(soak.servers, [&](const Server& one) { return !started.contains(one.name); });
  if (stuck == soak.servers.end()) return "";
  const Server* first = &*stuck;
  const auto next = [&](const Server* server) { return FindServer(soak, *awaited_by(*server)); };
  for (size_t step = 0; step < soak.servers.size(); ++step) first = next(first);  // It may only wait for the cycle.
  std::string text = first->name;
  for (const Server* at = next(first); at != first; at = next(at)) text += " after " + at->name;
  return text + " after " + first->name;
}

void CheckOrder(Entry& entry, const Soak& soak) {
  const input::Node list = entry.At("servers");
  for (size_t i = 0; i < soak.servers.size(); ++i)
    for (const std::string& name : soak.servers[i].after)
      if (FindServer(soak, name) == nullptr)
        return entry.Complain(list.Items()[i]["after"],
                              "servers: after: there is no server " + Quoted(name) + Suggestion(name, NamesOf(soak)));
  if (const std::string cycle = CycleIn(soak); !cycle.empty())
    entry.Complain("servers", "none of these can start first: " + cycle);
}

// A port that is named once, and nearly as a server is, was meant to be that server's.
void CheckSpelling(Entry& entry, const Soak& soak) {
  constexpr size_t kShortestName = 5;  // Shorter ones differ by a letter on purpose.
  std::map<std::string, int> uses;
  for (const SoakText& one : TextsOf(soak))
    for (const std::string& name : NamesIn(*one.text, "port")) ++uses[name];
  for (const Server& server : soak.servers) ++uses[server.ready.port];
  for (const auto& [name, count] : uses) {
    if (count > 1 || name.size() < kShortestName || FindServer(soak, name) != nullptr) continue;
    const auto extends = [&](const Server& server) { return name.starts_with(server.name); };
    if (std::ranges::any_of(soak.servers, extends)) continue;
    for (const Server& server : soak.servers)
      if (EditDistance(name, server.name) == 1 || std::ranges::is_permutation(name, server.name))
        entry.Complain("servers", "{port:" + name + "} is used only once; did you mean {port:" + server.name + "}?");
  }
}

}  // namespace

AutomaticKinds ReadServers(const Config& config, Entry& entry, Members& members, Soak& soak) {
  const std::optional<Words> of_soak = ReadAutomatic(entry);
  if (!entry.Has("servers")) {
    if (of_soak) entry.Complain("auto_events", "only a soak with servers has automatic events");
    return {};
  }
  std::vector<ServerEntry> servers;
  if (entry.At("servers").Items().size() > input::kServersMax)
    entry.Complain("servers", "too many; the limit is " + std::to_string(input::kServersMax));
  if (entry.End()) entry.Take(ReadEntries(config, entry.At("servers"), "servers", ReadServer, servers));
  if (servers.empty()) entry.Complain("servers", "expected at least one server");
  soak.servers.assign(servers.begin(), servers.end());
  entry.Take(members.Complete(soak.servers));
  if (entry.End()) CheckOrder(entry, soak);
  AutomaticKinds named{of_soak};
  for (const ServerEntry& server : servers) named.of_servers[server.name] = server.automatic;
  return named;
}

void CheckPortsAndFolders(Entry& entry, const Soak& soak) {
  if (soak.servers.empty() || !entry.End()) return;
  const std::set<std::string> ports = PortNamesOf(soak);
  const auto no_port = [&](const std::string& name) {
    const std::vector<std::string_view> known(ports.begin(), ports.end());
    return "no server is given {port:" + input::Excerpt(name) + "}" +
           (known.empty() ? "; write it where the server's command takes its port" : Suggestion(name, known));
  };
  for (const SoakText& one : TextsOf(soak)) {
    for (const std::string& name : NamesIn(*one.text, "port"))
      if (!ports.contains(name)) return entry.Complain(one.key, no_port(name));
    for (const std::string& name : NamesIn(*one.text, "dir"))
      if (FindServer(soak, name) == nullptr)
        return entry.Complain(one.key, "{dir:" + name + "} names no server" + Suggestion(name, NamesOf(soak)));
    // A program's own text may look like this too, so only a near miss is an error.
    for (const std::string& name : NamesIn(*one.text, "host"))
      if (const std::string hint = Suggestion(name, NamesOf(soak));
          FindServer(soak, name) == nullptr && hint.contains("did you mean"))
        return entry.Complain(one.key, ("{host:" + name + "} names no server").append(hint));
  }
  const input::Node list = entry.At("servers");
  for (size_t i = 0; i < soak.servers.size(); ++i) {
    const std::string& port = soak.servers[i].ready.port;
    if (port.empty() || ports.contains(port) || PortNumber(port) != 0) continue;
    return entry.Complain(list.Items()[i]["ready"]["port"],
                          "servers: ready: port: " +
                              (IsName(port) ? no_port(port) : "expected a name, or 1 to 65535, not " + Quoted(port)));
  }
  CheckSpelling(entry, soak);
}

}  // namespace csnake::config

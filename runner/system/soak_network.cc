#include "runner/system/soak_network.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <regex>
#include <set>
#include <system_error>
#include <thread>
#include <utility>

#include "config/placeholders.h"
#include "config/soaks/soak_texts.h"
#include "runner/process/namespaces.h"
#include "runner/programs.h"
#include "runner/system/ports.h"
#include "runner/system/soak.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;

std::set<int> FixedPortsOf(const config::Soak& soak) {
  std::set<int> ports;
  for (const config::Server& server : soak.servers) ports.insert(config::PortNumber(server.ready.port));
  ports.erase(0);
  return ports;
}

// Why two systems of the soak would collide in one network; empty when they would not.
std::string WhatCollides(const config::Soak& soak) {
  if (const std::set<int> ports = FixedPortsOf(soak); !ports.empty())
    return fmt::format("it has the fixed port{} {}", ports.size() == 1 ? "" : "s", fmt::join(ports, ", "));
  const auto has_socket_file = [](const config::SoakText& one) {
    return one.server == nullptr && !config::NamesIn(*one.text, "dir").empty();
  };
  if (soak.servers.empty() || !config::PortNamesOf(soak).empty() ||
      std::ranges::any_of(config::TextsOf(soak), has_socket_file))
    return "";
  return "none of its servers is given a {port:NAME}";
}

// Its commands, variables and settings as one text.
std::string TextOf(const config::Soak& soak) {
  std::string text;
  for (const config::SoakCommand& command : config::CommandsOf(soak)) {
    text += fmt::format(" {}", fmt::join(*command.words, " "));
    for (const auto& [name, value] : VariablesOf(soak, command.server)) text += fmt::format(" {}={}", name, value);
  }
  text += fmt::format(" {}", fmt::join(soak.health_scrape.urls, " "));
  for (const config::Signal& signal : soak.signals) text += fmt::format(" {}", fmt::join(signal.scrape.urls, " "));
  for (const config::Server& server : soak.servers)
    for (const auto& [name, file] : server.files) text += " " + file;
  for (const auto& [name, values] : soak.vary)
    for (const std::string& value : values) text += fmt::format(" {}={}", name, value);
  return text;
}

// An address in the soak that belongs to no part of its system: another machine, or a port on which something listens
// already. Empty when csnake.yml shows none.
std::string OutsideAddressOf(const config::Soak& soak) {
  static const std::regex kHost(
      R"((?:://(?:[^ /@]{1,200}@)?|[^l]host[ =]| -h )(\w[\w.-]{0,250})|\b((?:\d{1,3}\.){3}\d{1,3})\b)",
      std::regex::icase);
  static const std::regex kPort(R"((?:localhost:|127\.0\.0\.1:|port[ =]| -p ?)(\d{1,5})\b)", std::regex::icase);
  const std::string text = TextOf(soak);
  for (std::sregex_iterator it(text.begin(), text.end(), kHost), end; it != end; ++it)
    if (std::string host = it->str(1) + it->str(2);
        host != "localhost" && host != "0.0.0.0" && !host.starts_with("127."))
      return host;
  const std::set<int> own = FixedPortsOf(soak);
  for (std::sregex_iterator it(text.begin(), text.end(), kPort), end; it != end; ++it)
    if (const int port = config::PortNumber(it->str(1)); !own.contains(port) && Listens(getpid(), port))
      return "port " + it->str(1);
  return "";
}

Command SupervisorCommand(std::string_view argument, const std::string& output) {
  return {{SupervisorPath(), std::string(argument)}, {}, "/", output, kNoTimeout};
}

std::string RefusalIn(const Result<Exit>& exit) {
  if (!exit) return exit.error().message;
  if (exit->ending == model::Ending::kPassed) return "";
  return exit->ending == model::Ending::kFailed ? std::generic_category().message(exit->status) : ToText(*exit);
}

// Empty when the systems of the soak can have a namespace each.
std::string WhyNoNamespace(const config::Config& config, const config::Soak& soak) {
  if (config.jobs == 1) return "run.jobs is 1";
  if (const std::string address = OutsideAddressOf(soak); !address.empty())
    return "it talks to " + address + ", which a network namespace would cut off";
  return NamespaceRefusal();
}

Result<SoakNetwork> MachineNetwork(const config::Soak& soak) {
  for (const config::Server& server : soak.servers)
    if (const int port = config::PortNumber(server.ready.port); port != 0 && Listens(getpid(), port))
      return Fail(Code::kUnavailable,
                  fmt::format("another program listens on port {0}, the fixed port of server {1}; end that program, or "
                              "write {{port:{1}}} in place of {0}",
                              port, server.name));
  return SoakNetwork{};
}

}  // namespace

std::string NamespaceRefusal() {
  static const std::string kRefusal = RefusalIn(Execute(SupervisorCommand(kTryNetwork, "/dev/null"), kNeverStop));
  return kRefusal.empty() ? "" : "this machine permits no network namespace (" + kRefusal + ")";
}

std::optional<std::string> MustRunAlone(const config::Config& config, const config::Soak& soak) {
  const std::string collides = WhatCollides(soak);
  const std::string why = collides.empty() ? "" : WhyNoNamespace(config, soak);
  if (why.empty()) return std::nullopt;
  return fmt::format("soak {} runs one system at a time: {}, and {}", soak.name, collides, why);
}

Result<SoakNetwork> MakeSoakNetwork(const config::Config& config, const config::Soak& soak,
                                    const std::string& directory) {
  constexpr size_t kAnswerMax = 32;
  const std::string collides = WhatCollides(soak);
  if (collides.empty() || !WhyNoNamespace(config, soak).empty()) return MachineNetwork(soak);
  const Command command = SupervisorCommand(kHoldNetwork, directory + "/network");
  auto holder = Process::Start(command);
  if (!holder) return std::unexpected(holder.error());
  while (!TailOf(command.output, kAnswerMax).ends_with('\n')) {
    if (!holder->Running())
      return Fail(Code::kUnavailable, "cannot make a network namespace: " + RefusalIn(holder->End()) +
                                          "; set run.jobs: 1 in csnake.yml to do without");
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return SoakNetwork{*std::move(holder), std::stoi(TailOf(command.output, kAnswerMax)),
                     "\nThe system has a network of its own, because " + collides +
                         ". If it must reach something outside, set run.jobs: 1 in csnake.yml."};
}

}  // namespace csnake::runner

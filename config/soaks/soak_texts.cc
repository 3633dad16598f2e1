#include "config/soaks/soak_texts.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>

#include "config/placeholders.h"
#include "config/soaks/schedule.h"

namespace csnake::config {

std::vector<SoakCommand> CommandsOf(const Soak& soak) {
  std::vector<SoakCommand> all = {{"run", nullptr, &soak.run}, {"health", nullptr, &soak.health_run}};
  for (const SoakEvent& event : soak.events)
    for (const SoakEvent& fault : FaultsOf(event)) all.push_back({"events", nullptr, &fault.run});
  for (const auto& [role, words] : soak.roles) all.push_back({"roles", nullptr, &words});
  all.push_back({"verify", nullptr, &soak.verify});
  for (const Signal& signal : soak.signals) all.push_back({"signals", nullptr, &signal.run});
  for (const auto& words : soak.setup) all.push_back({"setup", nullptr, &words});
  for (const Server& server : soak.servers) {
    all.push_back({"servers", &server, &server.run});
    all.push_back({"servers", &server, &server.ready.run});
    for (const auto& words : server.setup_once) all.push_back({"servers", &server, &words});
    for (const auto& words : server.setup) all.push_back({"servers", &server, &words});
    for (const auto& words : server.replace) all.push_back({"servers", &server, &words});
  }
  std::erase_if(all, [](const SoakCommand& command) { return command.words->empty(); });
  return all;
}

std::vector<SoakText> TextsOf(const Soak& soak) {
  std::vector<SoakText> all;
  for (const SoakCommand& command : CommandsOf(soak))
    for (const std::string& word : *command.words) all.push_back({command.key, command.server, &word});
  for (const std::string& url : soak.health_scrape.urls) all.push_back({"health", nullptr, &url});
  for (const Signal& signal : soak.signals)
    for (const std::string& url : signal.scrape.urls) all.push_back({"signals", nullptr, &url});
  for (const auto& [name, value] : soak.env) all.push_back({"env", nullptr, &value});
  for (const Server& server : soak.servers) {
    for (const auto& [name, value] : server.env) all.push_back({"servers", &server, &value});
    for (const auto& [name, text] : server.files) all.push_back({"servers", &server, &text});
    if (!server.ready.log.empty()) all.push_back({"servers", &server, &server.ready.log});
  }
  return all;
}

std::set<std::string> PortNamesOf(const Soak& soak) {
  std::set<std::string> names;
  if (soak.servers.empty()) return names;
  for (const SoakText& one : TextsOf(soak))
    if (one.server != nullptr || std::string_view(one.key) == "env")
      for (const std::string& name : NamesIn(*one.text, "port")) names.insert(name);
  return names;
}

std::set<std::string> HostNamesOf(const Soak& soak) {
  std::set<std::string> names;
  for (const SoakText& one : TextsOf(soak))
    for (const std::string& name : NamesIn(*one.text, "host"))
      if (FindServer(soak, name) != nullptr) names.insert(name);
  return names;
}

int PortNumber(std::string_view text) {
  uint16_t port = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), port);
  return error == std::errc() && end == text.end() ? port : 0;
}

std::string FormatRate(double rate) {
  std::array<char, 400> text{};  // The longest double fits.
  return {text.data(), std::to_chars(text.begin(), text.end(), rate, std::chars_format::fixed).ptr};
}

const Server* FindServer(const Soak& soak, std::string_view name) {
  const auto found = std::ranges::find(soak.servers, name, &Server::name);
  return found == soak.servers.end() ? nullptr : &*found;
}

}  // namespace csnake::config

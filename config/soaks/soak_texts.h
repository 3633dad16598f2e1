// config/soaks/soak_texts.h — the commands of a soak, and every text of it in which placeholders are filled.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "config/config.h"

namespace csnake::config {

// The pointers of these two point into the soak.
struct SoakCommand {
  const char* key;       // The soak's key that holds it: "run", "setup", "servers", "health", "signals", "events".
  const Server* server;  // Null outside of `servers`.
  const std::vector<std::string>* words;
};
struct SoakText {
  const char* key;  // As above, or "env".
  const Server* server;
  const std::string* text;
};

// None is empty. The soak's own `run` comes first.
std::vector<SoakCommand> CommandsOf(const Soak& soak);
// The words of those commands, the values of variables, and the texts of files.
std::vector<SoakText> TextsOf(const Soak& soak);

// The names of the {port:NAME} that its servers are given. In a soak without servers such text stands for itself.
std::set<std::string> PortNamesOf(const Soak& soak);

// The servers that a {host:NAME} names. With any other name such text stands for itself.
std::set<std::string> HostNamesOf(const Soak& soak);

// The port that `text` is the number of; 0 when it is none.
int PortNumber(std::string_view text);

// What {rate} is filled with: "2000000" or "12.5", without an exponent.
std::string FormatRate(double rate);

// Null when the soak has no such server.
const Server* FindServer(const Soak& soak, std::string_view name);

}  // namespace csnake::config

// model/runs/process_name.h — a process by its server and its kind, which hold in every system of a soak.
//
// The number of a process does not: a server may fork for each connection. Trigger::program has the name behind its
// path, as "/usr/bin/postgres (standby: walreceiver)", so stores, baselines and guards keep it without another field.
#pragma once

#include <string>
#include <string_view>

namespace csnake::model {

inline constexpr std::string_view kMainProcess = "main";

struct ProcessName {
  std::string program = {};
  std::string server = {};  // Empty: the process is known by its number alone.
  std::string kind = {};    // One word without a slash.
};

inline std::string ToText(const ProcessName& name) {
  return name.server.empty() ? name.program : name.program + " (" + name.server + ": " + name.kind + ")";
}

inline ProcessName ProcessNameFromText(const std::string& text) {
  const size_t open = text.rfind(" ("), colon = text.find(": ", open);
  if (colon == std::string::npos || !text.ends_with(')')) return {text};
  return {text.substr(0, open), text.substr(open + 2, colon - open - 2),
          text.substr(colon + 2, text.size() - colon - 3)};
}

// Without the program's folder, so that it holds in every checkout: "2 of cache", "postgres (standby: walreceiver)".
inline std::string ShortNameOf(const std::string& program, int instance) {
  const std::string name = program.substr(program.rfind('/') + 1);
  return instance > 0 ? std::to_string(instance) + " of " + name : name;
}

}  // namespace csnake::model

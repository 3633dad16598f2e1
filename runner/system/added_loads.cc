#include "runner/system/added_loads.h"

#include <cstdio>
#include <string>
#include <tuple>

namespace csnake::runner {

Command CopyOfLoad(const SoakCommands& commands, int number) {
  Command command = commands.OfLoad("output-copy-" + std::to_string(number));
  std::ignore = std::remove(command.output.c_str());  // An earlier spike may have written it.
  UnbufferLoad(commands.soak(), command);
  SetVariable(command.environment, "CSNAKE_LOAD_COPY=" + std::to_string(number));
  return command;
}

model::Result<void> AddedLoads::Set(int copies) {
  copies_.clear();
  for (int number = 1; number <= copies; ++number) {
    const Command command = CopyOfLoad(commands_, number);
    if (auto started = copies_.emplace_back(number, command, commands_, system_).load.Start(); !started) return started;
  }
  return {};
}

void AddedLoads::Look() {
  const bool prints = commands_.soak().ReportsHealth() && !commands_.soak().AsksForHealth();
  copies_.remove_if([&](Copy& copy) {
    SoakState state{.at_ns = commands_.NowNs()};
    if (prints && copy.health.Look(state.at_ns))
      if (const auto& newest = copy.health.newest()) state.health = newest->value;
    const bool fails = !copy.load.Look(state);
    if (!state.health && !copy.load.failure().empty()) failure_ = "a copy of the load " + copy.load.failure();
    if (fails)
      working_.erase(copy.number);
    else if (state.health || !prints)
      working_.insert(copy.number);
    return fails;
  });
}

}  // namespace csnake::runner

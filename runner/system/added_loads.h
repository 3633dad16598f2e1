// runner/system/added_loads.h — further copies of a soak's load. What they report is no part of its health.
#pragma once

#include <cstdint>
#include <list>
#include <set>

#include "runner/system/soak_health.h"
#include "runner/system/soak_load.h"

namespace csnake::runner {

Command CopyOfLoad(const SoakCommands& commands, int number);  // The numbers begin with 1.

// Threads: one at a time.
class AddedLoads {
 public:
  // Both outlive it.
  AddedLoads(const SoakCommands& commands, ProcessTree& system) : commands_(commands), system_(system) {}

  model::Result<void> Set(int copies);  // Errors: kUnavailable  one cannot be started.
  // Starts those again that have ended, and drops those that never work.
  void Look();
  // Those that have reported their health; of a load that prints none, those that have not been dropped.
  uint64_t working() const { return working_.size(); }
  // How a copy failed that had reported no health. Such a copy may have sent nothing. Empty: none did.
  const std::string& failure() const { return failure_; }

 private:
  struct Copy {
    Copy(int its_number, const Command& command, const SoakCommands& commands, ProcessTree& system)
        : number(its_number), load(command, commands, system), health(commands.soak(), command.output, {}) {}
    int number;
    SoakLoad load;
    SoakHealth health;
  };

  const SoakCommands& commands_;
  ProcessTree& system_;
  std::list<Copy> copies_;
  std::set<int> working_;
  std::string failure_;
};

}  // namespace csnake::runner

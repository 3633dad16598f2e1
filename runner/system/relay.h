// runner/system/relay.h — starts csnake-relay (runner/intercept/relay/README.md), and makes commands its members. links.cc implements it.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/status.h"
#include "runner/process/process.h"
#include "runner/system/links.h"
#include "runner/system/relaying.h"

namespace csnake::runner {

// It must outlive the processes of its members.
class Relay : public Links {
 public:
  // `directory` is that of the run, `network` is for Command::network, and `clock` is null in real time.
  // Errors: kInvalidArgument  there are too many members, or a disk is that of none;
  //         kUnavailable      it does not start.
  static model::Result<std::shared_ptr<Relay>> Start(std::vector<std::string> members, const Relaying& relaying,
                                                     const std::string& directory, int network, SimulatedClock* clock);

  virtual void GiveTo(const std::string& member, Command& command) const = 0;
};

}  // namespace csnake::runner

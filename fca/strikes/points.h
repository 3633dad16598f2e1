// fca/strikes/points.h — the distinct steps of the phases that a run passes once or rarely, such as a join. Pure.
//
// A step is what one thread does between two waits, if it takes an outcome there for the first time: it handles a new kind
// of message, or a timer that had not expired before.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "fca/strikes/healthy.h"

namespace csnake::fca {

struct RareStep {
  model::StrikePoint begin, end;  // The first new outcome of its main function, and the last of all.
  uint64_t hits = 1;              // Of `begin`, in the whole run.
  Outcomes outcomes = {};         // That were new in it.
  int64_t at_ns = 0;              // Since the beginning of the run.
  bool may_signal = false;        // Its process is neither the test's own nor a fork.
  bool talks_to_server = false;   // As a handshake does. Only the first messages of a connection are all known.
};

struct RareSteps {
  std::vector<RareStep> steps = {};
  bool has_links = false;                      // Servers open connections to servers.
  std::set<model::FunctionId> functions = {};  // All that the run has reached, the frequent ones too.
};

// Where servers have connections, the start-up before a server's first one and the end of the test are left out.
RareSteps StepsOfBaseline(const model::HeldWatch& baseline);
// The steps of the recovery from an event that no run without one takes.
std::vector<RareStep> StepsOfRecovery(const model::HeldWatch& recovered, const HealthyTest& healthy);

}  // namespace csnake::fca

// store/spool/server_traces.h — which processes of a test are servers, and what each reaches after its start-up. Pure.
//
// A server is a process with a main loop: a loop that it enters once, and that spans more than half of its life.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "model/runs/run.h"

namespace csnake::store {

// What one process counted at a site in one context. All times are on the clock of the run.
struct Counted {
  model::SiteId site;
  int64_t first_ns = 0;
  int64_t last_ns = 0;
  bool is_one_loop = false;  // They are the iterations of a single execution.
};

struct ProcessCounts {
  int64_t start_ns = 0;
  bool may_be_server = false;  // It runs no test body, and its runtime can wait for the end of a start-up.
  std::vector<Counted> counted = {};
};

// The servers in the order of their start-ups. Of very many, those that reach the most sites.
std::vector<model::ServerTrace> ServerTracesOf(std::span<const ProcessCounts> processes);

}  // namespace csnake::store

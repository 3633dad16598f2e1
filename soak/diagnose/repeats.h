// soak/diagnose/repeats.h — what a failed instance keeps doing and its twin does not, and which of that marks its rounds. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "soak/diagnose/observed.h"

namespace csnake::soak {

// One action that repeats.
struct Repeat {
  size_t action = 0;
  // The first occurrence of each burst. Forty clients that time out together are one burst.
  std::vector<const model::Occurrence*> bursts = {};
  int count = 0;
  int64_t period_ns = 0;  // The median time from one burst to the next.
  bool is_paced = false;  // Its bursts are seconds apart and evenly spaced, as a timer or a backoff makes them.
};

// By action. `usual` are the rates of a healthy instance.
std::map<size_t, Repeat> RepeatsOf(const Observed& failed, const std::map<model::Action, double>& usual);

// The repeat that tells most. A failure among the servers goes before one that the load sees, because the load suffers
// from every outage. A slow, paced one goes before a frequent one, because an outage makes each request fail meanwhile.
// Null: nothing repeats.
const Repeat* Marker(const model::Trace& trace, const std::map<size_t, Repeat>& repeats);

}  // namespace csnake::soak

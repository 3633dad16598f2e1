// settings.h: what can be set about a soak on its command line, and what it sets itself.
#ifndef RAFTKV_SOAK_SETTINGS_H_
#define RAFTKV_SOAK_SETTINGS_H_

#include <cstddef>
#include <string>

#include "messages.h"
#include "options.h"

namespace raftkv::soak {

// Nodes beyond these are restarted in turn, so that the others are always a majority of at most five.
inline constexpr NodeId kSteadyNodes = 3;

struct Settings {
  Settings();
  // Log checks, flow control and pre-vote.
  void SetSafeguards(bool on);

  size_t nodes = kSteadyNodes;
  double writes_per_s = 10;
  size_t batch = 20;  // Pairs per write.
  double reads_per_s = 20;
  size_t readers = 10;
  bool leader_reads = false;  // Every second reader asks the leader, not the nearest node.
  bool strict = true;         // An answer counts only if it came soon, and at the first attempt.
  size_t keys = 400;
  Options options;
};

// With an example.
std::string Usage();

// Empty, or a sentence about what is wrong with the arguments.
std::string Parse(int argc, char** argv, Settings* settings);

}  // namespace raftkv::soak

#endif  // RAFTKV_SOAK_SETTINGS_H_

// config/soaks/events.h — a soak's `events` and `roles`, and its automatic events. Private to config/.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "config/config.h"
#include "config/entry.h"

namespace csnake::config {

// Its servers are read already.
void ReadRoles(Entry& entry, Soak& soak);
void ReadEvents(const Config& config, Entry& entry, Soak& soak);
void CheckNeeds(Entry& entry, const Soak& soak);  // Of its own events, once all its texts and builds are read.

inline constexpr int64_t kShortestFaultNs = 100'000'000, kLongestEventNs = 3'600'000'000'000;
int ReadWholeNumber(Entry& entry, const char* key, int least, int most);
int64_t ReadEventTime(Entry& entry, const char* key, int64_t least_ns);  // 0 without that key.
void ReadStress(Entry& entry, SoakEvent& fault);                         // In slow_events.cc.
// In combined_events.cc: for each `then`, and at the end of the event.
void AddFault(Entry& then, const Soak& soak, SoakEvent fault, SoakEvent& event);
void ReadRounds(Entry& entry, const Soak& soak, SoakEvent& event);

// The kinds that an `auto_events` names. Absent: the entry has no such key.
using Kinds = std::optional<std::vector<std::string>>;
Kinds ReadAutomatic(Entry& entry);

struct AutomaticKinds {
  Kinds of_soak = {};
  std::map<std::string, Kinds> of_servers = {};
};
// It leaves out those that an event of the soak has the name or the effect of (automatic_events.cc).
void AddAutomaticEvents(const AutomaticKinds& named, Soak& soak);
void CheckNamedKinds(Entry& entry, const AutomaticKinds& named, const Soak& soak);
void ReadLimits(Entry& entry, const AutomaticKinds& named, Soak& soak);  // It takes automatic events away again.
void AddDoubleEvents(Soak& soak);                                        // After that.

}  // namespace csnake::config

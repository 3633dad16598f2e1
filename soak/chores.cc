#include "soak/chores.h"

#include <algorithm>
#include <vector>

#include "soak/tuning.h"

namespace csnake::soak {

Chores ChoresOf(const Trials& trials) {
  std::map<model::Fault, std::vector<double>> rates;
  for (const model::Trial* trial : trials) {
    if (trial->role != model::TrialRole::kControl || IsUnhealthy(*trial) || trial->watched_ns == 0) continue;
    const double seconds = static_cast<double>(trial->trigger.length_ns + trial->watched_ns) / kSecond;
    for (const model::ExtraWork& one : trial->extra) rates[one.fault].push_back(one.iterations / seconds);
  }
  Chores chores;
  // What one control has may be an outage that began by itself.
  for (const auto& [fault, each] : rates)
    if (each.size() >= kFewFresh) chores[fault] = std::ranges::min(each);
  return chores;
}

}  // namespace csnake::soak

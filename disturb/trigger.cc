#include "disturb/trigger.h"

#include <array>

#include "disturb/triggers/crash.h"
#include "disturb/triggers/cut.h"
#include "disturb/triggers/isolate.h"
#include "disturb/triggers/join.h"
#include "disturb/triggers/kill.h"
#include "disturb/triggers/pause.h"
#include "disturb/triggers/reset.h"
#include "disturb/triggers/restart.h"
#include "disturb/triggers/run.h"
#include "disturb/triggers/slow.h"
#include "disturb/triggers/spike.h"
#include "disturb/triggers/stall_disk.h"
#include "disturb/triggers/stop.h"

namespace csnake::disturb {

// Automatic events have this order, and the hash of a soak has them. So a new kind goes to the end.
std::span<const Trigger* const> Triggers() {
  static constexpr std::array kAll = {&kRun,     &kPause, &kRestart, &kJoin,  &kKill,      &kCrash, &kStop,
                                      &kIsolate, &kCut,   &kReset,   &kSpike, &kStallDisk, &kSlow};
  return kAll;
}

const Trigger* TriggerNamed(std::string_view name) {
  for (const Trigger* kind : Triggers())
    if (kind->name == name) return kind;
  return nullptr;
}

}  // namespace csnake::disturb

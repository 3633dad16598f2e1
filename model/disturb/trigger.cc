#include "model/disturb/trigger.h"

#include <array>

#include "model/disturb/triggers/clock_jump.h"
#include "model/disturb/triggers/crash.h"
#include "model/disturb/triggers/crashed_upgrade.h"
#include "model/disturb/triggers/cut.h"
#include "model/disturb/triggers/dns_failure.h"
#include "model/disturb/triggers/full_disk.h"
#include "model/disturb/triggers/full_restart.h"
#include "model/disturb/triggers/isolate.h"
#include "model/disturb/triggers/join.h"
#include "model/disturb/triggers/kill.h"
#include "model/disturb/triggers/lone_start.h"
#include "model/disturb/triggers/new_address.h"
#include "model/disturb/triggers/pause.h"
#include "model/disturb/triggers/power_loss.h"
#include "model/disturb/triggers/reset.h"
#include "model/disturb/triggers/restart.h"
#include "model/disturb/triggers/reverse_restart.h"
#include "model/disturb/triggers/rollback.h"
#include "model/disturb/triggers/run.h"
#include "model/disturb/triggers/silent_loss.h"
#include "model/disturb/triggers/slow.h"
#include "model/disturb/triggers/spike.h"
#include "model/disturb/triggers/stall_disk.h"
#include "model/disturb/triggers/stop.h"
#include "model/disturb/triggers/upgrade.h"

namespace csnake::disturb {

// Automatic events have this order, and the hash of a soak has them. So a new kind goes to the end. The rare kinds
// stand in the order of how often public reports name them.
std::span<const Trigger* const> Triggers() {
  static constexpr std::array kAll = {
      &kRun,        &kPause,       &kRestart,        &kJoin,      &kKill,       &kCrash,     &kStop,
      &kIsolate,    &kCut,         &kReset,          &kSpike,     &kStallDisk,  &kSlow,      &kNewAddress,
      &kSilentLoss, &kFullRestart, &kReverseRestart, &kLoneStart, &kDnsFailure, &kPowerLoss, &kFullDisk,
      &kUpgrade,    &kRollback,    &kCrashedUpgrade, &kClockJump};
  return kAll;
}

const Trigger* TriggerNamed(std::string_view name) {
  for (const Trigger* kind : Triggers())
    if (kind->name == name) return kind;
  return nullptr;
}

}  // namespace csnake::disturb

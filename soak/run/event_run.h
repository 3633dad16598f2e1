// soak/run/event_run.h — carries out one event of csnake.yml while a trial is recorded.
//
//   turns of `each`, or rounds of `repeat` => steps (config/soaks/schedule.h) => runner::Soak::Begin(), Finish()
#pragma once

#include <functional>
#include <string>

#include "config/soaks/victims.h"
#include "model/trials/trial_record.h"
#include "soak/run/system.h"

namespace csnake::soak {

// Whether anything can still be learnt from the trial.
inline bool GoesOn(const model::TrialRecord& record) {
  return record.ending.empty() && record.needs_real_time.empty() && record.not_made.empty() && record.shared.empty() &&
         record.spoiled.empty();
}

struct EventResult {
  config::Holders holders = {};  // The first answer for each role.
  // Says which part of the event was left out or bypassed. An outage still counts then, but a recovery does not.
  std::string incomplete = {};
};

// Notes the victims, the effect and the time of each fault in `record`. `look` adds one look to that record.
// Errors: those of `look` and of runner::Soak::Begin().
model::Result<EventResult> RunEvent(const config::Soak& soak, config::SoakEvent event, System& system,
                                    model::TrialRecord& record, std::function<model::Result<void>()> look);

}  // namespace csnake::soak

// soak/judge/judge.h — has the system recovered?
//
//   model::TrialRecord => Decide() => a verdict, or "watch on"
//                      => Judge()  => model::Trial, with what persists and a timeline (describe.h)
//
// A system has recovered once its service level (service_level.h) has been back for the calm time of its window
// (window.h). If it has not by the horizon, it is a slow recovery where its worst values still improve towards normal,
// and otherwise an outage. Work that keeps failing while the service level is back is only a suspicion (suspicion.h).
// A record has what the controls before it showed, and evidence/background.h asks the later ones.
// Pure: the recorder asks it only to know when to stop.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/trials/trial_record.h"

namespace csnake::soak {

struct TrialOutcome {
  model::Outcome outcome = model::Outcome::kUndecided;
  std::string note = {};
  bool settled = false;  // These three are as in model::Trial.
  bool is_void = false;
  model::Caveat caveat = model::Caveat::kNone;
  int64_t trend_ns = 0;  // Of a recovery that is only extrapolated: the time that it still needs.
};

// Absent: the record is too short to say.
std::optional<TrialOutcome> Decide(const model::TrialRecord& record);

// A record that is too short to say is undecided, and void, so that it is made again.
model::Trial Judge(const model::TrialRecord& record);

// Of a record that is too short for a verdict: the trial that it would give if it ended now. Absent unless the system has
// been down for longer than its calm time and its slowed recovery, and does not improve.
std::optional<model::Trial> OutageSoFar(const model::TrialRecord& record);

// Of an ablation that is still held: whether it can be released. Either the system is at rest, since a backlog that is
// left would start the outage then, or under a cost the outage has outlasted any backlog.
bool MayRelease(const model::TrialRecord& record);

// Of a record without a trigger so far: whether its system began as healthy as those before it.
bool StartsHealthy(const model::TrialRecord& record);

}  // namespace csnake::soak

// soak/evidence/confirm.h — does a trigger keep fresh systems down, and do fresh systems without it stay healthy?
//
//   trigger + trials => Confirm() => the answer, or the trials that are missing
//
// This is the one sequential test, for `soak` and `cycles` (follow/follow.h), and for the gate and a guard (Ask()). It goes
// on until the instances with the trigger have fared worse than the controls beyond chance (chance.h), or until kRecoveries
// of them outweigh a single collapse. A failed control always counts, however old it is. All but Ask() is pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "model/status.h"
#include "soak/evidence/chance.h"
#include "soak/evidence/compare.h"
#include "soak/judge/window.h"
#include "soak/tuning.h"

namespace csnake::soak {

// How much evidence is asked for. The default is that of a finding.
struct Rule {
  int stays = kFresh;     // At least so many instances have to stay down,
  int controls = kFresh;  // and so many controls to stay healthy.
  // The outage is established already, by this test on other trials or by a lost process, so kErrorRate is not asked for.
  // The instances only have to fare worse than the controls, of which none may fail.
  bool is_backed = false;
  // `stays` and `controls` are enough while most instances stay down. No control may fail.
  bool is_quick = false;
  bool has_collapsed = false;  // An instance has: with another length, on another clock, or in an earlier build.
  // Another clock has had a healthy control of full age. A control then only shows that this machine carries the load, and
  // need not outlast a repeat whose window has grown.
  bool has_old_control = false;
  Signature outage = {};
  std::optional<model::Clock> clock = {};  // Only trials on this clock count; absent: all.
  bool needs_horizon = false;              // A repeat has to stay down for a full window.
  Allowance allowance = {};                // It tells how long controls will have to be.
  int first_repeat = 0;                    // The lowest number of a trial that it asks for.
};

// For an outage of an earlier build, in whatever form it comes back.
inline Rule GuardRule() {
  return {.stays = kFewFresh, .controls = 1, .is_quick = true, .has_collapsed = true, .outage = {.counts_crash = true}};
}
// For an outage of this build that is established, and only has to be reproduced.
inline Rule BackedRule() {
  return {.stays = 1, .controls = 1, .is_backed = true, .has_collapsed = true, .outage = {.counts_crash = true}};
}

enum class Answer : uint8_t {
  kOpen,       // Trials are missing.
  kConfirmed,  // It stays down with the trigger, and not without.
  kRefuted,    // It comes back.
  kLost,       // A process is gone or the system stands still, and the rule does not count that.
  kUnclear,    // Controls fail too, or the trials end without a verdict.
};

struct Series {
  Answer answer = Answer::kOpen;
  std::vector<model::TrialPlan> missing = {};
  Trials with = {};      // The repeats of the trigger,
  Trials stayed = {};    // and those of them that stayed down.
  Trials controls = {};  // Those that count: as long as all of `stayed`; in real time, not older than the outage.
  Tally triggered = {};  // With the system that first showed the outage, and on both clocks.
  Tally untriggered = {};
  std::string why = {};           // Of kLost and kUnclear.
  bool awaits_real_time = false;  // Of kOpen: simulated time has confirmed the outage.
};

inline bool MostRecovered(const Series& series) { return 2 * series.triggered.down < series.triggered.of; }
// "2 of 9 instances with the trigger, and 0 of 12 without it"
std::string HowOften(Tally triggered, Tally untriggered);

Series Confirm(const model::SoakSetup& setup, const model::Trigger& trigger, const Trials& trials, const Rule& rule);

// Of the soak as configured. The full windows come from simulated time if that is the `fastest` clock and shows the
// outage. Real time has the last word, and then needs only brief ones.
Series ConfirmOnBothClocks(const model::SoakSetup& setup, const model::Trigger& trigger, const Trials& trials,
                           Rule rule, model::Clock fastest);

// The length, `length_ns` at least, of a control that lasts as long as all of `stayed`.
int64_t ControlNs(int64_t length_ns, const Trials& stayed);

// Whether two controls, and half of them, have lost their health or a process. Such a soak confirms nothing.
bool FailsByItself(const Trials& trials);

// Makes and judges one trial; session.h has one for real systems.
using MakeTrial = std::function<model::Result<model::Trial>(const model::TrialPlan&)>;

struct Asked {
  Answer answer = Answer::kUnclear;  // Never kOpen.
  std::string why = {};
  model::Trial last = {};  // With the trigger.
  Tally triggered = {};
};

// Makes the trials that Confirm() asks for, one after the other. Errors: those of `make`.
model::Result<Asked> Ask(const model::SoakSetup& setup, const model::Trigger& trigger, const Rule& rule,
                         const MakeTrial& make);

// The same trigger for twice as long, or kPatientNs longer: near the tipping point chance decides.
inline model::Trigger WellBeyondEdge(const model::Trigger& trigger) {
  return WithLength(trigger, trigger.length_ns + std::min(kPatientNs, trigger.length_ns));
}

}  // namespace csnake::soak

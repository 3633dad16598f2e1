// soak/search/confirm.h — does a trigger keep fresh systems down, and do fresh systems without it stay healthy?
//
//   trigger + trials => Confirm() => the answer, or the trials that are missing
//
// This is the only place that says "confirmed": for `soak` and `cycles` (follow.h), and for the gate and a guard
// (Ask()). Confirm() is pure.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "model/status.h"
#include "soak/judge/trials.h"
#include "soak/tuning.h"

namespace csnake::soak {

// How much evidence is asked for. The default is that of a finding.
struct Rule {
  int stays = kFresh;  // So many systems have to stay down,
  int recoveries = 1;  // unless so many come back first.
  int chances = 0;     // Beside systems that stay down, so many more may come back. As many more must then stay down.
  int controls = kFresh;
  int excused = 1;                         // So many controls may fail by chance. Then twice as many are made.
  bool lost_stays = false;                 // A lost process or a frozen system counts as staying down.
  std::optional<model::Clock> clock = {};  // Only trials on this clock count; absent: all.
  bool watches_long = false;               // The first system is watched until its timers have run out.
};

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
  Trials with = {};      // Fresh systems with the trigger,
  Trials stayed = {};    // and those of them that stayed down.
  Trials controls = {};  // Those that count: as long as all of `stayed`; without a cost, not older than `with`.
  int failed_controls = 0;
  std::string why = {};  // Of kLost and kUnclear.
};

Series Confirm(const model::SoakSetup& setup, const model::Trigger& trigger, const Trials& trials, const Rule& rule);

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
};

// Makes the trials that Confirm() asks for, one after the other. Errors: those of `make`.
model::Result<Asked> Ask(const model::SoakSetup& setup, const model::Trigger& trigger, const Rule& rule,
                         const MakeTrial& make);

// The same trigger for twice as long: near the tipping point chance decides.
inline model::Trigger Surely(const model::Trigger& trigger) { return WithLength(trigger, 2 * trigger.length_ns); }

// The extra work of the slowed loop is what sustains an outage. With most of it a control fails, whatever its health says.
bool HasMostOfItsWork(const model::Trial& control, const model::Trial& stayed);

// Whether `fault` belongs to a confirmed collapse under a cost, though its controls have it too.
bool OutgrowsControls(const Series& series, const model::Fault& fault);

}  // namespace csnake::soak

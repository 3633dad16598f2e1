// soak/stages.h — which trials of a soak are missing, and which of them first.
//
//   survey + judged trials => Missing() => plans => recorder.h => judge.h => judged trials ...
//
// No stage has a state of its own, so to resume or to merge campaigns is to unite their trials. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/basis.h"
#include "model/shard.h"
#include "model/site.h"
#include "soak/survey.h"
#include "soak/trials.h"

namespace csnake::soak {

// The catalogue is whole only after a survey: a soak may start programs that csnake.yml does not name.
using FindScenarios = std::function<std::vector<model::Scenario>(const model::Catalogue&)>;

struct SweepOptions {
  std::vector<model::Fault> first = {};              // Faults of findings, best first: they are tried before others.
  std::optional<std::set<model::SiteId>> only = {};  // Absent: all.
  std::set<std::string> events = {};                 // With `only`: these events as well.
  model::Shard shard = {};                           // Of these, and of the events.
  // So many trials without a trigger in each setup, and nothing else: counts false alarms.
  int untriggered = 0;
  bool as_configured = false;  // No trial is made under a condition.
  FindScenarios scenarios = {};
  bool required_first = false;  // The required set (required.h) goes before all but the confirmation of a new outage.
  bool required_only = false;   // As configured, nothing else is tried, but its outages are confirmed and explained.
  std::vector<model::Trigger> order = {};    // Of the required set, without lengths. The others follow.
  model::Clock clock = model::Clock::kReal;  // That each soak tries first.
};

bool IsChosen(const model::Trigger& trigger, const SweepOptions& options);
// What decides whether a plan is chosen: its slowed loop, or else its trigger.
model::Trigger SubjectOf(const model::TrialPlan& plan);
// An event at its first length.
model::Trigger FirstTrigger(const config::SoakEvent& event);

// The most urgent comes first.
enum class Stage : uint8_t {
  kConfirm,
  kRequired,  // With SweepOptions::required_first.
  kKnockOut,
  kEachRole,  // Events, the loops of findings and one loop for each role of a thread, at the first length.
  kShorter,   // The same at the lengths of the time-outs that this showed.
  kFurther,   // These two stages in a soak that has an outage.
  kDamage,    // One fresh system and one control for what looks like damage.
  kBisect,
  kChores,     // Long runs without a trigger. Here begins the search for a vulnerable state (vulnerable.h).
  kHeals,      // The level below which a confirmed outage heals.
  kClocks,     // Stalls that outlast long time-outs, with faster clocks.
  kFirstCost,  // One trigger with a cost, for the most promising loops.
  kCandidate,  // The first fresh system for the best of these that stayed down, for each set of failures.
  kCost,       // One trigger with a cost, for each other loop.
  kNeighbour,  // The confirmation of a further loop or rate that leads to known failures.
  kRepeat,     // Longer stalls; the confirmation of what is probably no outage.
  kLightLoad,  // A much higher cost at a much lower rate, for each loop from which the system came back.
  kLoad,       // The capacity and triggers near it; all trials that need the machine alone.
  kMoreCost,   // Further triggers, and loops for which others stand; all of these stages in a soak that has an outage.
  kTheRest,    // As configured: failing library calls, then all other loops.
  kLongWait,   // Stalls that outlast long time-outs in real time.
  kForcedError,  // These confirm nothing.
};

struct Wanted {
  Stage stage = Stage::kConfirm;
  model::TrialPlan plan;
  bool is_conditional = false;  // It belongs to the search for a vulnerable state.
  bool alone = false;           // No other system may run beside it.
  bool is_required = false;
};

// What the stages need to know of a soak, besides its trials.
struct Subject {
  model::SoakSetup setup;
  std::span<const config::SoakEvent> events = {};
  Survey survey = {};
  std::span<const std::string> conditions = {};  // As config::Soak.
  double rate = 0;                               // 0: it has no `{rate}`.
  bool has_servers = false;
};

// The first stall for each kind of thread among the loops of the shard, whichever faults are chosen.
std::vector<model::Trigger> StallsOf(const Subject& subject, const Trials& trials, const SweepOptions& options);

// Of the soak as configured, sorted by stage. A trial that is made may call for more.
std::vector<Wanted> Missing(const model::Catalogue& catalogue, const Subject& subject, const Trials& trials,
                            const SweepOptions& options);

}  // namespace csnake::soak

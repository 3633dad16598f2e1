// soak/search/required.h — the trials without which no gate passes.
//
//   the events, a stall for each kind of thread, the scenarios + judged trials => RequiredOf() => agenda.h: what to make
//                                                                                               => campaign/gating/basis.h: gaps
//
// The set grows once: a first stall shows the time-outs that wait for it, and a second one outlasts them. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "config/config.h"
#include "model/shard.h"
#include "soak/evidence/table.h"
#include "store/campaign/sweeps.h"

namespace csnake::soak {

// What the set of one soak is made of.
struct Demands {
  std::span<const config::SoakEvent> events = {};
  std::vector<model::Trigger> stalls = {};       // The first stall of each kind of thread, and BlindPauses().
  std::vector<model::TrialPlan> scenarios = {};  // Of this soak; others are left out.
  model::Shard shard = {};                       // Of the events and scenarios.
  int64_t longest_timeout_ns = 0;                // As config::Soak. Each pause outlasts it.
};

struct Required {
  enum class State : uint8_t {
    kOpen,
    kDone,  // The system recovered, or it did not and outages.h follows that up.
    // A scenario whose site the load no longer reaches; an automatic event, or a length, that has no effect.
    kImpossible,
  };
  model::TrialPlan plan;
  State state = State::kOpen;
  const model::Trial* trial = nullptr;  // That decided the state, or the one that was not made.
  bool is_scenario = false;
};

// Of one soak, each plan once.
std::vector<Required> RequiredOf(const Demands& demands, const Table& table);

// Whether a trial has the trigger of a scenario, at any length.
bool IsSameButLength(const model::Trigger& a, const model::Trigger& b);

// The time-outs and limits that the trials of the set brought nearer, and that need a longer stall than kPatientNs.
size_t BeyondReach(std::span<const Required> required);

// The time that a trial takes once its system has started, if its outcome is plain.
int64_t ExpectedNs(const model::TrialPlan& plan, const Allowance& allowance);
bool IsLongInRealTime(const model::TrialPlan& plan);  // It takes minutes.

// The time in which the whole set would surely be made anew, with the confirmation of the `unconfirmed` outages.
// `start_ns`: of a system. `systems` run at once.
int64_t EnoughNs(std::span<const Required> required, std::span<const model::Trial> unconfirmed, int64_t start_ns,
                 int systems, const Allowance& allowance = {});

// The scenarios for the triggers that a sweep has to try again.
std::vector<model::TrialPlan> PlansToTryAgain(const store::Sweep& sweep);

}  // namespace csnake::soak

// soak/follow/follow.h — follows up one trigger after which a system did not come back, under one condition.
//
//   a control, a shorter trigger or less stress => confirm (evidence/confirm.h) => ablate (ablations.h) => rule out a backlog
//     => a cascade, an unexplained outage, damage, a slow recovery, or nothing
//
// All follows from the trials alone, so it is the same after a restart, after a merge and in every command. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "soak/evidence/confirm.h"
#include "soak/evidence/table.h"
#include "soak/follow/ablations.h"
#include "soak/follow/amplifiers.h"

namespace csnake::soak {

enum class State : uint8_t {
  kUnconfirmed,  // Fresh systems have not decided yet.
  kDoubtful,     // The same under stress, and most have recovered. It stands for no other outage, and can wait.
  kUnclear,      // They could not decide.
  kRefuted,
  kDamage,
  kConfirmed,
};

// Its pointers lead into the trials that it was made from.
struct Outage {
  model::Condition condition = {};
  Trials seen = {};  // With its trigger, the shortest first: those that did not come back.
  State state = State::kUnconfirmed;
  model::Trigger trigger = {};                 // With the length of `series`.
  Series series = {};                          // The last that was begun, or the one that confirms it.
  Search search = {};                          // Of kConfirmed, and of damage that ablations showed.
  const model::Trial* slow = nullptr;          // Of kRefuted: the full window in which it healed.
  std::string why = {};                        // Of kDamage and kUnclear.
  model::Clock clock = model::Clock::kReal;    // Of its ablations, and of the trials that shrink it.
  std::vector<model::TrialPlan> missing = {};  // For its confirmation, or else for its explanation.
  std::vector<model::TrialPlan> further = {};  // They add evidence, and no verdict waits for them.
  // It tells whether the system keeps an injected error. No verdict waits for it either.
  std::optional<model::TrialPlan> shortest_error = {};
  std::optional<model::TrialPlan> log_watch = {};  // It waits for log lines that repeat only after minutes.
  Amplifiers amplifiers = {};
  bool is_note = false;   // It needs a cost near the capacity. A longer stall or another loop may need less.
  bool is_begun = false;  // Its trigger has been repeated.

  const model::Trial& first() const { return *seen.front(); }
  Scenario scenario() const { return {condition, trigger}; }
};

// It is confirmed, or is likely to be.
inline bool IsLive(const Outage& outage) {
  return outage.state == State::kConfirmed || outage.state == State::kUnconfirmed;
}

// It is confirmed under a cost, and no time-out or limit explains it. Another scenario may show one of its loops alone.
inline bool ResistsAblations(const Outage& outage) {
  return outage.state == State::kConfirmed && outage.condition.slowed && outage.search.prevented_by.empty() &&
         (outage.search.trials > 0 || !outage.search.missing.empty()) &&
         (outage.search.missing.empty() || !outage.search.is_hopeful);
}

// Errors are tried after the stalls, so no stall has led to such an outage, and it says nothing about stalls under stress.
inline bool NeedsInjectedError(const Outage& outage) {
  return outage.condition.IsNone() && outage.trigger.fault && model::IsError(outage.trigger.fault->kind);
}

// `seen` is not empty. `fastest`: the clock that the soak has for its sweep; it changes only which trials are asked for.
Outage Follow(const model::Catalogue& catalogue, const Table& table, Trials seen, model::Clock fastest);

}  // namespace csnake::soak

// soak/evidence/table.h — the judged trials of one soak, by scenario.
//
//   one trial at a time => Add() => the steps of the search ask for rows
//
// A row has one condition and one trigger, at any length and with any ablation. The controls of a condition are its
// row without a trigger. The table points to the trials that were added. Pure.
#pragma once

#include <map>
#include <ranges>
#include <set>
#include <span>
#include <utility>

#include "soak/evidence/compare.h"
#include "soak/evidence/vote.h"
#include "soak/judge/window.h"

namespace csnake::soak {

// What a follow-up varies.
struct Scenario {
  model::Condition condition = {};
  model::Trigger trigger = {};

  bool operator==(const Scenario&) const = default;
};

class Table {
 public:
  using Key = std::pair<model::Condition, model::Trigger>;  // The trigger has no length.
  using Rows = std::map<Key, Trials>;
  using Range = std::ranges::subrange<Rows::const_iterator>;

  // It takes those of `trials` that belong to the soak.
  explicit Table(const model::SoakSetup& configured = {}, std::span<const model::Trial> trials = {});
  void Add(const model::Trial* trial);
  void Remove(const model::Trial* trial);  // It was added, and has a trigger and the role kSweep.

  model::SoakSetup With(const model::Condition& condition) const;
  const Trials& Row(const model::Condition& condition, const model::Trigger& trigger) const;
  const Trials& Controls(const model::Condition& condition) const { return Row(condition, {}); }
  Trials WithControls(const model::Condition& condition, const model::Trigger& trigger) const;
  Trials InAnyProcess(const model::Condition& condition, const model::Trigger& trigger) const;
  // The rows with any cost in the loop of `like`, at its rate and in its processes.
  Range Slowing(const model::Condition& like) const;
  // Whether systems are unhealthy without a trigger under this condition, or with a lower cost in its loop.
  bool IsOverloaded(const model::Condition& condition) const;
  const Rows& rows() const { return rows_; }

  // Probes stand apart, because their outcome says nothing about an outage.
  const Trials& Probes(const model::Condition& condition, const model::Trigger& ramp = {}) const;
  const Rows& probes() const { return probes_; }
  // So do the trials of larger systems, which only check an outage that is known.
  const Trials& larger() const { return larger_; }

  // BackgroundOf() its controls.
  const Background& Ordinary(const model::Condition& condition) const;
  // Of the outage that the trials of `scenario` show; any outage if none does.
  Signature OutageOf(const Scenario& scenario) const;
  Match Shows(const Signature& outage, const model::Trial& trial) const {
    return Compare(outage, trial, Ordinary(trial.setup.condition));
  }
  // `plan` with the lowest repeat that no trial has.
  model::TrialPlan Next(const model::TrialPlan& plan) const;

  Allowance allowance;  // It changes only which trials are asked for.
  // Only the table of what a system survives reads them.
  std::set<model::TrialPlan> open_suspicions;

 private:
  model::SoakSetup setup_;
  Rows rows_;
  Rows probes_;
  Trials larger_;
  std::map<model::Condition, Votes> unhealthy_;
  std::map<model::Condition, Background> ordinary_;
};

// The trial of a row that first tried this length; null when there is none.
const model::Trial* SweepIn(const Trials& row, int64_t length_ns);

}  // namespace csnake::soak

// soak/family.h — the judged trials of one soak, under all conditions. Pure.
#pragma once

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "soak/trials.h"

namespace csnake::soak {

// What a system is started with. A cost can be set and taken away while it runs.
inline model::SoakSetup WithoutCost(model::SoakSetup setup) {
  setup.condition = {.rate = setup.condition.rate, .clock_factor = setup.condition.clock_factor};
  return setup;
}

// Its pointers lead to the trials that were added.
class Family {
 public:
  explicit Family(model::SoakSetup configured = {}, std::span<const model::Trial> trials = {})
      : setup_(std::move(configured)) {
    for (const model::Trial& trial : trials)
      if (trial.setup.name == setup_.name && trial.setup.settings == setup_.settings) Add(&trial);
  }

  void Add(const model::Trial* trial) {
    Trials& trials = trial->role == model::TrialRole::kCapacity ? capacity_ : under_[trial->setup.condition];
    trials.insert(std::ranges::upper_bound(trials, trial->made_ns, {}, &model::Trial::made_ns), trial);
  }

  model::SoakSetup With(const model::Condition& condition) const { return {setup_.name, setup_.settings, condition}; }
  const Trials& capacity() const { return capacity_; }                        // Those with the role kCapacity,
  const std::map<model::Condition, Trials>& under() const { return under_; }  // and all others.
  const Trials& Under(const model::Condition& condition) const {
    const auto found = under_.find(condition);
    return found == under_.end() ? none_ : found->second;
  }

 private:
  model::SoakSetup setup_;
  Trials capacity_;
  std::map<model::Condition, Trials> under_;
  Trials none_;
};

}  // namespace csnake::soak

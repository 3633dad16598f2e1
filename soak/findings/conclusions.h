// soak/findings/conclusions.h — what stored trials say, as the values that findings and reports are made of.
//
//   trials of all soaks => outages.h => model::Confirmation, model::Damage, and what is left open
//
// Pure.
#pragma once

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/trials/soak.h"
#include "soak/evidence/trials.h"

namespace csnake::soak {

struct Conclusions {
  std::vector<model::Confirmation> confirmed = {};  // Also those that are conditional.
  std::vector<model::Damage> damage = {};           // Also under a stress, which is in the condition of its setup.
  // The system stayed down in these trials, and fresh systems have neither confirmed nor refuted that. One for each
  // outage; its note says why, where fresh systems could not decide.
  std::vector<model::Trial> unconfirmed = {};
  size_t refuted = 0;
  std::vector<model::Trial> slow = {};  // As configured: the slowest of each trigger's slow recoveries.
  std::map<model::SoakSetup, std::vector<std::string>> by_chance = {};  // Notes on the collapses among the refuted.
  Suspicions suspicions = {};
};

// By setup, and within one in the order in which they were seen. Conditional outages come last, by their share.
Conclusions Conclude(const model::Catalogue& catalogue, std::span<const model::Trial> trials);

}  // namespace csnake::soak

// soak/outages.h — the outages that the trials of one soak show, each once, and what is still missing for each.
//
//   trials that did not come back => one Outage for all triggers with the same failures => the shortest length
//     => confirm.h => knock_outs.h => a cascade, damage, or unexplained => tipping_point.h
//
// All follows from the trials alone, so it is the same after a restart, after a merge and in every command. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/site.h"
#include "soak/confirm.h"
#include "soak/knock_outs.h"
#include "soak/tipping_point.h"

namespace csnake::soak {

enum class State : uint8_t {
  kUnconfirmed,  // Fresh systems have not decided yet.
  kUnclear,      // They could not decide.
  kRefuted,
  kDamage,
  kConfirmed,
};

// Its pointers lead into the trials that it was made from.
struct Outage {
  State state = State::kUnconfirmed;
  model::Trigger trigger;                      // That leads to it, with the length of `series`.
  Trials seen = {};                            // With that trigger, at any length: those that did not come back.
  Trials others = {};                          // One for each other trigger that led to the same.
  Series series = {};                          // The last that was begun, or the one that confirms it.
  Search search = {};                          // Of kConfirmed, and of damage that knock-outs showed.
  TippingPoint tipping = {};                   // Of kConfirmed.
  std::string why = {};                        // Of kDamage and kUnclear.
  std::vector<model::TrialPlan> missing = {};  // For its confirmation, its explanation or else its tipping point.
  // Under a condition fewer systems confirm an outage. These bring it to the evidence of any other.
  std::vector<model::TrialPlan> further = {};
};

// The outages are in the order in which they were seen.
std::vector<Outage> OutagesOf(const model::Catalogue& catalogue, const Trials& trials, const Leads& leads = {});

// Whether they have the same line to repair. Absent: one of them has none.
std::optional<bool> HaveSameLine(const Outage& a, const Outage& b);

}  // namespace csnake::soak

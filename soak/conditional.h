// soak/conditional.h — the outages of one soak under all its conditions, each once.
//
//   trials under each condition => outages.h => without those that need less => descent.h
//
// Pure.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "model/site.h"
#include "soak/descent.h"
#include "soak/family.h"
#include "soak/outages.h"

namespace csnake::soak {

struct Conditioned {
  model::Condition condition;
  Outage outage;
  bool second_chance = false;  // Fresh systems have refuted it, and nothing has stayed down at its next length yet.
  // An outage before it has the same failures, so this one can only add a loop or a rate that leads to them.
  bool repeats = false;
  bool same_loop = false;               // That outage has a cost in the same loop, too.
  std::optional<Descent> descent = {};  // Of a confirmed one.
};

// Those of the soak as configured come first. Under a condition, damage is no outage: the condition may be its cause.
// `first`: the faults of stitched cycles.
std::vector<Conditioned> OutagesUnderConditions(const model::Catalogue& catalogue, const Family& family,
                                                std::span<const model::Fault> first = {});

bool IsLive(const Outage& outage);  // It is confirmed, or may still be.
bool LosesHealth(const Conditioned& one);

// Whether health stayed down, or the slowed loop has more to do and so is a part of the cycle. Other failures mostly come
// from the soak's own chores, which a cost makes worse.
bool IsPromising(const Conditioned& one);

bool HaveSameFailures(const Outage& a, const Outage& b);

}  // namespace csnake::soak

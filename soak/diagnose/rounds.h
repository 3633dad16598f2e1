// soak/diagnose/rounds.h — one failing round in order, a round that succeeded, and the step at which they part. Pure.
#pragma once

#include <map>
#include <span>

#include "soak/diagnose/repeats.h"

namespace csnake::soak {

// Fills in `failing`, `departs`, `fails`, `rounds`, `period_ns`, `overlaps`, `healthy` and `twin`.
// The most telling of `recoveries` come first. `usual` are the rates of a healthy instance.
void AddRounds(const Observed& failed, const std::map<size_t, Repeat>& repeats, const Repeat& marker,
               std::span<const Recovery> recoveries, const std::map<model::Action, double>& usual,
               model::Diagnosis& diagnosis);

}  // namespace csnake::soak

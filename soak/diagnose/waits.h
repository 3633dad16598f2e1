// soak/diagnose/waits.h — what a healthy instance keeps doing and the failed one has stopped, and who waits. Pure.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "soak/diagnose/observed.h"

namespace csnake::soak {

// The most telling comes first.
std::vector<model::MissingActivity> MissingIn(const Observed& failed, const Observed& twin);

// The node whose connections to the second one are half-open, if that explains an outage.
std::optional<std::pair<std::string, std::string>> HalfOpenLink(const Observed& failed,
                                                                std::span<const model::MissingActivity> missing);

// Of a diagnosis with `missing`: the node that has stopped the greatest share of what it does.
std::string WaitingNode(const Observed& failed, const Observed& twin, const model::Diagnosis& diagnosis);

// Makes the last steps of its `node` the diagnosis's `failing` and `fails`, and fills in `waits_for`.
void AddLastSteps(const Observed& failed, const Observed& twin, model::Diagnosis& diagnosis);

}  // namespace csnake::soak

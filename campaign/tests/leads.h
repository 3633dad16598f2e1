// campaign/tests/leads.h — the experiments that would close the commonest cycle: work is slow, a time-out fires, and that work
// is done again. A real suite has too many experiments to come upon both halves by chance. Pure.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "model/findings/outcomes.h"

namespace csnake::campaign {

// Of `left`, the best first, and each fault once. Each time-out is forced many times in a row in a few tests. Where an
// alarm and some work are cause and effect, the other direction follows. `slow`: how many times as long as most each test takes.
std::vector<model::Experiment> Leads(std::span<const model::Experiment> left, const model::Outcomes& outcomes,
                                     const std::set<model::Fault>& alarms, const std::set<model::Fault>& timeouts,
                                     const std::map<std::string, double>& slow);

}  // namespace csnake::campaign

// campaign/damage.h — after which triggers does the system stay down, though nothing feeds itself?
//
// A crash, a deadlock, a lost lease: told apart from the cascades. Pure. Cost: that of feedback.h for each trial that stayed.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "model/soak.h"

namespace csnake::campaign {

struct Damage {
  model::Trial trial;  // The first that showed it.
  std::string why;     // It is no cascade; one line.
};

// Each trigger of a soak once, whatever its length, in the order of `trials`. Left out are controls, and trials that
// stayed with the errors of a `confirmed` outage.
std::vector<Damage> DamageOf(std::span<const model::Trial> trials, std::span<const model::Confirmation> confirmed);

}  // namespace csnake::campaign

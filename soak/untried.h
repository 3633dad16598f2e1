// soak/untried.h — what is not tried in a soak, and why. The table of what it survives and `csnake doctor` both tell it.
//
// Pure.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/trials/survival.h"
#include "soak/evidence/table.h"
#include "soak/obstacles.h"

namespace csnake::soak {

// What running instances of the soak have shown.
struct Seen {
  std::set<model::SiteId> reached = {};  // Empty: it is not known.
  model::Obstacles obstacles = {};
};

// What the soak leaves out, and the devices whose limit cannot be measured.
std::vector<model::Untried> NeverTried(const config::Soak& soak, const Seen& seen);
// The same, and all else that `survival` lacks.
std::vector<model::Untried> NotTried(const config::Soak& soak, const Seen& seen, const Table& table,
                                     const model::Survival& survival);

}  // namespace csnake::soak

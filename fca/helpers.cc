#include "fca/helpers.h"

#include <map>

namespace csnake::fca {
namespace {

constexpr double kShortSeconds = 20e-6;  // In the mean. The shortest iteration is 0 in simulated time.
constexpr size_t kManyCallers = 8;

}  // namespace

std::set<model::SiteId> HelpersIn(const WorkloadTests& tests) {
  std::map<model::SiteId, std::set<model::FunctionId>> callers;
  for (const LoopSeconds& one : tests.seconds)
    if (one.seconds.mid > 0 && one.seconds.mid < kShortSeconds) callers[one.loop];
  for (const Nest& nest : tests.nests) callers.erase(nest.within.parent);
  std::set<model::SiteId> helpers;
  for (const Unit& unit : tests.tables.units) {
    const auto loop = callers.find(unit.effect.site);
    if (loop == callers.end()) continue;
    loop->second.insert(unit.callers.front());
    if (loop->second.size() >= kManyCallers) helpers.insert(loop->first);
  }
  return helpers;
}

}  // namespace csnake::fca

#include "model/code/failure_switches.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

namespace csnake::model {
namespace {

bool Lists(const Flows& flows, const char* list, const std::string& name) {
  const auto names = flows.find(list);
  return names != flows.end() && names->second.contains(name);
}

bool IsSwitch(const Flows& flows, const std::string& asked) {
  if (Lists(flows, kSureSwitches, asked)) return true;
  bool makes_faults = false, may_make_faults = false, told = false;
  std::set<std::string> seen = {asked};
  for (std::vector<std::string> left = {asked}; !left.empty();) {
    const std::string name = std::move(left.back());
    left.pop_back();
    const bool sure = Lists(flows, kSureSwitches, name);
    makes_faults |= sure || Lists(flows, kMakesFaults, name);
    if (sure) continue;
    may_make_faults |= Lists(flows, kMayMakeFaults, name);
    told |= Lists(flows, kSetByText, name);
    if (Lists(flows, kSetByProgram, name)) return false;
    const auto sources = flows.find(SetThrough(name));
    if (sources == flows.end()) {
      if (name.ends_with("()")) return false;  // It does more than read, or no unit has its body.
      continue;
    }
    for (const std::string& source : sources->second)
      if (seen.insert(source).second) left.push_back(source);
  }
  return makes_faults || (may_make_faults && !told);
}

}  // namespace

void ReopenSwitched(Catalogue& catalogue) {
  for (auto& [id, site] : catalogue.sites)
    if (site.excluded == kOwnSwitch) site.excluded.clear();
}

void LeaveOutSwitched(const Flows& flows, Catalogue& catalogue) {
  std::map<std::string, bool> known;
  const auto is_switch = [&](const std::string& name) {
    const auto [answer, is_new] = known.try_emplace(name);
    if (is_new) answer->second = IsSwitch(flows, name);
    return answer->second;
  };
  for (auto& [id, site] : catalogue.sites) {
    if (!site.excluded.empty()) continue;
    const auto names = flows.find(SwitchedBy(id));
    if (names != flows.end() && std::ranges::any_of(names->second, is_switch)) site.excluded = kOwnSwitch;
  }
}

}  // namespace csnake::model

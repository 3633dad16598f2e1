#include "config/soaks/schedule.h"

#include "model/disturb/stress.h"

namespace csnake::config {
namespace {

bool SlowsBy(const SoakEvent& fault, disturb::Stress::Way way) {
  const disturb::Stress* stress = disturb::StressNamed(fault.stress);
  return stress != nullptr && (stress->way == way || std::ranges::count(stress->parts, way, &disturb::Stress::way) > 0);
}

}  // namespace

std::vector<SoakEvent> FaultsIn(const Soak& soak) {
  std::vector<SoakEvent> faults;
  for (const SoakEvent& event : soak.events)
    faults.insert(faults.end(), FaultsOf(event).begin(), FaultsOf(event).end());
  return faults;
}

bool Kills(const SoakEvent& event) {
  return std::ranges::any_of(FaultsOf(event),
                             [](const SoakEvent& fault) { return KindOf(fault).fate == disturb::Fate::kStaysAway; });
}

bool Restarts(const SoakEvent& event) {
  return std::ranges::any_of(FaultsOf(event), [](const SoakEvent& fault) { return KindOf(fault).Restarts(); });
}

bool NeedsLinks(const SoakEvent& event) {
  return std::ranges::any_of(FaultsOf(event), [](const SoakEvent& fault) {
    return KindOf(fault).needs_links || SlowsBy(fault, disturb::Stress::Way::kRelay);
  });
}

bool TouchesDisk(const SoakEvent& event) {
  return std::ranges::any_of(FaultsOf(event), [](const SoakEvent& fault) {
    return KindOf(fault).touches_disk || SlowsBy(fault, disturb::Stress::Way::kLibraryOrRelay);
  });
}

std::vector<Step> StepsOf(const SoakEvent& event) {
  std::vector<Step> steps;
  for (size_t index = 0; const SoakEvent& fault : FaultsOf(event)) {
    steps.push_back({fault.begin_ns, index, true});
    steps.push_back({fault.begin_ns + fault.length_ns, index++, false});
  }
  std::ranges::stable_sort(steps, {}, &Step::at_ns);
  return steps;
}

}  // namespace csnake::config

#include "model/disturb/stress.h"

#include <algorithm>
#include <array>

#include "model/disturb/stresses/bandwidth.h"
#include "model/disturb/stresses/delay.h"
#include "model/disturb/stresses/memory.h"
#include "model/disturb/stresses/message.h"
#include "model/disturb/stresses/processor.h"
#include "model/disturb/stresses/read.h"
#include "model/disturb/stresses/sync.h"
#include "model/disturb/stresses/transfer.h"
#include "model/disturb/stresses/write.h"

namespace csnake::disturb {

// The joint ones come last.
std::span<const Stress* const> AllStresses() {
  static constexpr std::array kAll = {&kRead,  &kWrite,     &kSync,   &kMessage, &kBandwidth,
                                      &kDelay, &kProcessor, &kMemory, &kTransfer};
  return kAll;
}

std::span<const Stress* const> Stresses() {
  return {AllStresses().begin(),
          std::ranges::find_if_not(AllStresses(), [](const Stress* one) { return one->parts.empty(); })};
}

const Stress* StressOf(model::SiteId site) {
  if (const auto activity = model::ActivityOf(site))
    for (const Stress* stress : AllStresses())
      if (stress->activity == activity) return stress;
  return nullptr;
}

const Stress* StressNamed(std::string_view name) {
  for (const Stress* stress : AllStresses())
    if (model::ToName(stress->activity) == name) return stress;
  return nullptr;
}

bool IsOfAllServers(model::SiteId site) {
  const Stress* stress = StressOf(site);
  return stress != nullptr && model::FaultOf(stress->activity, model::kAllServers).site == site;
}

bool Covers(model::SiteId site, std::string_view server) {
  const Stress* stress = StressOf(site);
  return IsOfAllServers(site) || (stress != nullptr && model::FaultOf(stress->activity, server).site == site);
}

bool Applies(model::SiteId site, const Stress& stress) {
  return StressOf(site) == &stress || std::ranges::count(PartsOf(site), &stress) > 0;
}

std::span<const Stress* const> PartsOf(model::SiteId site) {
  const Stress* stress = StressOf(site);
  return stress != nullptr ? stress->parts : std::span<const Stress* const>();
}

std::vector<std::string_view> ConditionsOf(model::SiteId site, bool is_unseen) {
  const Stress* stress = StressOf(site);
  if (stress == nullptr) return {kCost};
  std::vector names = {is_unseen && stress->way == Stress::Way::kLibraryOrRelay ? kRelayedDisk : stress->condition};
  if (IsOfAllServers(site)) names.push_back(kInAllServers);
  return names;
}

bool NeedsOnlyCost(model::SiteId site, bool is_unseen) { return ConditionsOf(site, is_unseen) == std::vector{kCost}; }

std::vector<std::string> ConditionsBeyondCost() {
  std::vector<std::string> names;
  for (const Stress* stress : AllStresses())
    if (stress->condition != kCost) names.emplace_back(stress->condition);
  names.emplace_back(kRelayedDisk);
  names.emplace_back(kInAllServers);
  return names;
}

bool IsGauge(model::SiteId site) {
  const Stress* stress = StressOf(site);
  return stress != nullptr && (stress->condition != kCost || IsOfAllServers(site));
}

}  // namespace csnake::disturb

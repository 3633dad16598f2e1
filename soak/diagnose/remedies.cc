#include "soak/diagnose/remedies.h"

#include <algorithm>
#include <array>
#include <ranges>

#include "model/trials/node.h"

namespace csnake::soak {

std::vector<model::Remedy> RemediesFor(const model::Diagnosis& observed, std::vector<std::string> servers,
                                       const std::set<std::pair<std::string, std::string>>& links,
                                       const std::vector<std::string>& victims) {
  using model::RemedyKind;
  constexpr int kLinksTried = 2, kServersTried = 3;  // Each remedy that fails costs an observation window.
  std::vector<std::string> suspects = {observed.node, observed.waits_for};
  for (const model::Step& step : observed.failing) suspects.append_range(std::array{step.node, step.peer});
  suspects.append_range(victims);
  for (const model::MissingActivity& one : observed.missing) suspects.push_back(one.step.node);
  const auto place = [&](const std::string& node) { return std::ranges::find(suspects, node) - suspects.begin(); };
  std::ranges::stable_sort(servers, {}, place);
  auto ordered = links | std::ranges::to<std::vector>();
  std::ranges::stable_sort(ordered, {}, [&](const auto& link) {
    return std::pair(std::max(place(link.first), place(link.second)), link.first == model::kLoadNode);
  });

  std::vector<model::Remedy> remedies;
  if (!servers.empty()) remedies.push_back({RemedyKind::kPauseLoad});
  for (const auto& [node, peer] : ordered | std::views::take(kLinksTried))
    remedies.push_back({RemedyKind::kReset, node, peer});
  if (!servers.empty())
    remedies.append_range(std::array<model::Remedy, 2>{{{RemedyKind::kRestartLoad}, {RemedyKind::kStopLoad}}});
  for (const RemedyKind kind : {RemedyKind::kRestart, RemedyKind::kEmpty})
    for (const std::string& server : servers | std::views::take(kServersTried)) remedies.push_back({kind, server});
  return remedies;
}

}  // namespace csnake::soak

// What doctor says about comparisons with a clock or a limit that are no sites: no finding can name them.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "campaign/setup/doctor/catalogue.h"
#include "model/code/asynchronous.h"
#include "model/code/failure_switches.h"
#include "soak/thresholds.h"

namespace csnake::doctor {
namespace {

constexpr size_t kShown = 5;

std::vector<const model::Site*> SortedIn(const model::Catalogue& catalogue) {
  std::vector<const model::Site*> sites;
  for (const auto& [id, site] : catalogue.sites)
    if (IsUnhookedLimit(site)) sites.push_back(&site);
  std::ranges::sort(sites, {},
                    [](const model::Site* site) { return std::tie(site->file, site->line, site->column, site->id); });
  SortByThreshold(catalogue, sites);
  return sites;
}

}  // namespace

bool IsUnhookedLimit(const model::Site& site) {
  const model::Checks checks = site.role.checks;
  return !site.excluded.empty() && site.excluded != model::kOwnSwitch &&
         (checks == model::Checks::kTime || checks == model::Checks::kWait || checks == model::Checks::kLimit ||
          model::IsGivenError(site));
}

void SortByThreshold(const model::Catalogue& catalogue, std::vector<const model::Site*>& sites) {
  soak::SortByThreshold(catalogue, sites, [](const model::Site* site) { return site->id; });
}

std::optional<UnhookedLimits> FindUnhookedLimits(const model::Catalogue& catalogue) {
  std::vector<const model::Site*> sites = SortedIn(catalogue);
  const size_t count = sites.size();
  if (count == 0) return std::nullopt;
  const auto of_handlers = std::ranges::count_if(
      sites, [](const model::Site* site) { return model::IsTimer(*site) || model::IsGivenError(*site); });
  sites.resize(std::min(count, kShown));
  std::string text = count == 1 ? "1 comparison with a clock or a limit is no site"
                                : fmt::format("{} comparisons with a clock or a limit are no sites", count);
  if (of_handlers > 0) text += fmt::format(", counting {} timers and errors that a handler is given", of_handlers);
  text += fmt::format("; `{}` lists all", kListUnhookedLimits);
  for (const model::Site* site : sites)
    text += fmt::format("\n       {}:{}  `{}`  {}", site->file, site->line, site->text, site->excluded);
  return UnhookedLimits{text, count, sites};
}

}  // namespace csnake::doctor

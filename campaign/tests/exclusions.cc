#include "campaign/tests/exclusions.h"

#include <algorithm>
#include <set>

#include "config/glob.h"

namespace csnake::campaign {

bool IsExcluded(const model::Catalogue& catalogue, const model::Site& site,
                const std::vector<config::Exclusion>& exclusions) {
  if (exclusions.empty()) return false;
  const model::Function* function = catalogue.Find(site.function);
  return std::ranges::any_of(exclusions, [&](const config::Exclusion& exclusion) {
    const bool named =
        exclusion.function.empty() || (function != nullptr && config::MatchesGlob(exclusion.function, function->name));
    return named && (exclusion.file.empty() || config::MatchesGlob(exclusion.file, site.file));
  });
}

void DropExcluded(const model::Catalogue& catalogue, const std::vector<config::Exclusion>& exclusions,
                  std::vector<model::Edge>& edges) {
  if (exclusions.empty()) return;
  std::set<model::SiteId> excluded;
  for (const auto& [id, site] : catalogue.sites)
    if (IsExcluded(catalogue, site, exclusions)) excluded.insert(id);
  std::erase_if(edges, [&](const model::Edge& edge) {
    return excluded.contains(edge.cause.site) || excluded.contains(edge.effect.site) || excluded.contains(edge.grown);
  });
}

}  // namespace csnake::campaign

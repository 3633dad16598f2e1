#include "campaign/impact/follow_up.h"

#include <deque>
#include <map>

namespace csnake::impact {
namespace {

using model::SiteId;

std::set<SiteId> EffectsOf(SiteId cause, const Links& links) {
  std::set<SiteId> effects;
  for (auto link = links.lower_bound({cause, {}}); link != links.end() && link->first == cause; ++link)
    effects.insert(link->second);
  return effects;
}

// For each site that `start` leads to, the site before it on a shortest way.
std::map<SiteId, SiteId> WaysFrom(SiteId start, const Links& links) {
  std::map<SiteId, SiteId> before = {{start, start}};
  for (std::deque<SiteId> open = {start}; !open.empty(); open.pop_front())
    for (const SiteId effect : EffectsOf(open.front(), links))
      if (before.emplace(effect, open.front()).second) open.push_back(effect);
  return before;
}

}  // namespace

Links LinksOf(std::span<const model::Edge> edges) {
  Links links;
  for (const model::Edge& edge : edges) links.emplace(edge.cause.site, edge.effect.site);
  return links;
}

std::set<SiteId> FollowUp(const Links& before, const Links& now) {
  Links all = before;
  std::map<SiteId, std::set<SiteId>> causes;  // Of new links, by effect.
  for (const auto& link : now)
    if (all.insert(link).second) causes[link.second].insert(link.first);
  std::set<SiteId> sites;
  for (const auto& [effect, starts] : causes) {
    const std::map<SiteId, SiteId> ways = WaysFrom(effect, all);
    for (const SiteId cause : starts) {
      sites.merge(EffectsOf(cause, all));
      for (SiteId at = cause; ways.contains(cause) && at != effect; at = ways.at(at)) sites.insert(at);
    }
  }
  return sites;
}

}  // namespace csnake::impact

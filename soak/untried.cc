#include "soak/untried.h"

#include <algorithm>
#include <utility>

#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"
#include "soak/judge/capacity.h"
#include "soak/search/loads.h"

namespace csnake::soak {
namespace {

using config::SoakEvent;
using disturb::Stress;
using model::Untried;

constexpr const char* kNotYet = "the search has not got that far; `csnake soak` goes on";
constexpr const char* kNoFailover = "the soak has shown no failover, so a kill would only keep it down";

std::string NameOf(const Stress& stress) {
  return (stress.unit == Stress::Unit::kSize ? "" : "slow ") + std::string(stress.words.plural);
}
bool May(const config::Soak& soak, std::string_view condition) {
  return std::ranges::count(soak.conditions, condition) > 0;
}

// Joins the `list` of all entries that agree in their reason and in `same`.
std::vector<Untried> Joined(const std::vector<Untried>& all, std::vector<std::string> Untried::* list,
                            std::vector<std::string> Untried::* same) {
  std::vector<Untried> joined;
  for (const Untried& one : all) {
    const auto like = std::ranges::find_if(
        joined, [&](const Untried& other) { return other.why == one.why && other.*same == one.*same; });
    if (like == joined.end())
      joined.push_back(one);
    else
      ((*like).*list).insert(((*like).*list).end(), (one.*list).begin(), (one.*list).end());
  }
  return joined;
}

std::vector<Untried> Grouped(std::vector<Untried> all) {
  std::erase_if(all, [](const Untried& one) { return one.why.empty(); });
  return Joined(Joined(all, &Untried::servers, &Untried::what), &Untried::what, &Untried::servers);
}

// Empty: an event may strike it. A role may pass to any server.
std::string WhyNoEvent(const config::Soak& soak, const Seen& seen, const config::Server& server,
                       const disturb::Trigger& kind) {
  const auto strikes = [&](const SoakEvent& event) {
    return event.kind == kind.name && (!config::RolesIn(soak, event).empty() ||
                                       std::ranges::count(config::NodesOf(soak, event.victims), server.name) > 0);
  };
  const bool is_required = std::ranges::any_of(soak.events, strikes);
  if (!is_required && std::ranges::none_of(soak.searched_events, strikes)) {
    if (std::ranges::contains(soak.limits, kind.name, &config::DeclaredLimit::kind)) return "";
    const std::string why = config::WhyNotAutomatic(soak, server, kind);
    return why.empty() ? "`auto_events` has no such event" : soak.servers.size() > 1 ? why : "";
  }
  if (!is_required && soak.conditions.empty()) return kSwitchedOff;
  return kind.needs_links || kind.touches_disk ? seen.obstacles.no_relay : "";
}

std::vector<Untried> LeftOutOf(const config::Soak& soak, const Seen& seen) {
  std::vector<Untried> all;
  all.reserve(soak.limits.size());
  for (const config::DeclaredLimit& limit : soak.limits)
    all.push_back({{limit.name}, {}, "a declared limit: " + limit.reason});
  for (const disturb::Trigger* kind : disturb::Triggers())
    for (const config::Server& server : soak.servers)
      if (kind->automatic != disturb::Automatic::kNever)
        all.push_back({{kind->name}, {server.name}, WhyNoEvent(soak, seen, server, *kind)});
  if (!May(soak, "cost")) all.push_back({{"slow devices and loops"}, {}, kSwitchedOff});
  if (soak.servers.size() > 1 && !May(soak, disturb::kInAllServers))
    all.push_back({{"stress in all servers"}, {}, kSwitchedOff});
  if (!May(soak, "clocks")) all.push_back({{"long stalls"}, {}, kSwitchedOff});
  if (!May(soak, "rate") || soak.rate == 0)
    all.push_back({{"other rates"}, {}, May(soak, "rate") ? "the soak has no `rate`" : kSwitchedOff});
  for (const auto& [name, today] : soak.scales)
    if (!May(soak, "scales")) all.push_back({{"a higher {" + name + "}"}, {}, kSwitchedOff});
  return all;
}

// LeftOutOf() tells of the others.
std::vector<const Stress*> StressesOf(const config::Soak& soak) {
  std::vector<const Stress*> some;
  for (const Stress* stress : disturb::Stresses())
    if (stress->condition != disturb::kCost || May(soak, disturb::kCost) || May(soak, disturb::kRelayedDisk))
      some.push_back(stress);
  return some;
}

// Empty: it can be slowed. Only a ramp shows what an unseen server does.
std::string WhyNever(const config::Soak& soak, const Seen& seen, std::string_view server, const Stress& stress) {
  if (std::string why = WhyNoStress(stress, server, soak.conditions, seen.obstacles); !why.empty()) return why;
  const bool is_unseen = !seen.obstacles.WhyUnseen(server).empty();
  const model::SiteId site = model::FaultOf(stress.activity, server).site;
  const bool is_known = !is_unseen && !seen.reached.empty();
  return is_known && !seen.reached.contains(site) ? std::string(stress.words.idle) : "";
}

std::string WhyNoResult(const Trials& trials) {
  if (trials.empty()) return kNotYet;
  const std::string& note = trials.back()->note;
  return "the trial gave no result" + (note.empty() ? "" : ": " + note.substr(0, note.find('\n')));
}

// Empty: the table has a result.
std::string WhyNoLimit(const config::Soak& soak, const Seen& seen, const Table& table, const model::Survival& survival,
                       std::string_view name, const Stress& stress) {
  const model::Fault fault = model::FaultOf(stress.activity, name);
  for (const model::ServerSurvival& server : survival.servers)
    if (std::ranges::count(server.slowest, fault, &model::Slowest::activity) > 0 ||
        std::ranges::count(server.strained, fault, &model::Strained::activity) > 0)
      return "";
  if (std::string why = WhyNever(soak, seen, name, stress); !why.empty()) return why;
  const Trials& ramps = table.Probes({}, {.fault = fault});
  const bool is_over =
      survival.left_conditional == 0U && disturb::NeedsOnlyCost(fault.site, !seen.obstacles.WhyUnseen(name).empty());
  return (ramps.empty() ? is_over : ramps.back()->caveat == model::Caveat::kIdleStress) ? std::string(stress.words.idle)
                                                                                        : WhyNoResult(ramps);
}

}  // namespace

std::vector<Untried> NeverTried(const config::Soak& soak, const Seen& seen) {
  std::vector<Untried> all = LeftOutOf(soak, seen);
  for (const Stress* stress : StressesOf(soak))
    for (const config::Server& server : soak.servers)
      all.push_back({{NameOf(*stress)}, {server.name}, WhyNever(soak, seen, server.name, *stress)});
  return Grouped(std::move(all));
}

std::vector<Untried> NotTried(const config::Soak& soak, const Seen& seen, const Table& table,
                              const model::Survival& survival) {
  std::vector<Untried> all = LeftOutOf(soak, seen);
  for (const model::EventSurvival& event : survival.by_event)
    if (event.tolerance == model::Tolerance())
      all.push_back({{"event " + event.name}, {}, WhyNoResult(table.Row({}, {.event = event.name}))});
  const bool lacks_failover = std::ranges::any_of(survival.results, &model::EventResult::no_failover);
  const auto is_refused = [&](const SoakEvent& event) {
    return (config::NeedsLinks(event) || config::TouchesDisk(event)) && !seen.obstacles.no_relay.empty();
  };
  for (const SoakEvent& event : soak.searched_events)
    if (!soak.conditions.empty() && table.Row({}, {.event = event.name}).empty() && !is_refused(event))
      all.push_back({{event.kind}, event.victims, config::Kills(event) && lacks_failover ? kNoFailover : kNotYet});
  for (const model::ScaleSurvival& scale : survival.scales) {
    if (!May(soak, "scales") || scale.tolerance != model::Tolerance()) continue;
    const std::string why = WhyNotRaised(table, scale.name);
    const char* const open =
        survival.left_conditional == 0U ? "it needs an event that the soak survives today" : kNotYet;
    all.push_back({{"a higher {" + scale.name + "}"}, {}, why.empty() ? open : why});
  }
  if (May(soak, "rate") && soak.rate > 0 && survival.capacity == 0 && !survival.is_capacity_final)
    all.push_back({{"other rates"}, {}, kNotYet});
  for (const Stress* stress : StressesOf(soak)) {
    for (const config::Server& server : soak.servers)
      all.push_back({{NameOf(*stress)}, {server.name}, WhyNoLimit(soak, seen, table, survival, server.name, *stress)});
    if (soak.servers.size() > 1 && May(soak, disturb::kInAllServers))
      all.push_back({{NameOf(*stress)},
                     {std::string(model::kAllServers)},
                     WhyNoLimit(soak, seen, table, survival, model::kAllServers, *stress)});
  }
  return Grouped(std::move(all));
}

}  // namespace csnake::soak

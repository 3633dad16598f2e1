#include "gate/rules/guard.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>

namespace csnake::gate {
namespace {

using model::Code;
using model::Fail;
using model::Result;

// A loop or a library call that was edited is the same one. An error with another text is another error, and a recovery
// from it says nothing about this one.
std::map<Place, model::SiteId> SuccessorsOf(const Place& before, model::Kind kind, const model::Catalogue& catalogue) {
  const Places code = PlacesOf(catalogue);
  const bool may_be_edited = kind == model::Kind::kDelay || kind == model::Kind::kLibraryError;
  std::map<Place, model::SiteId> found;
  for (const auto& [id, site] : catalogue.sites) {
    if (site.kind != kind || !site.excluded.empty()) continue;
    const Place now = PlaceOf(catalogue, id);
    if (IsSame(before, now, code) && (may_be_edited || now.text == before.text)) found.emplace(now, id);
  }
  return found;
}

std::string WhyLeftOut(const Place& place, const model::Catalogue& catalogue) {
  for (const auto& [id, site] : catalogue.sites)
    if (!site.excluded.empty() && PlaceOf(catalogue, id) == place) return " (left out: " + site.excluded + ")";
  return "";
}

// `key` is where the guard's file names the place.
Result<model::SiteId> SiteOf(const Guard& guard, const Place& place, model::Kind kind, const std::string& key,
                             const model::Catalogue& catalogue) {
  const auto found = SuccessorsOf(place, kind, catalogue);
  if (found.size() == 1) return found.begin()->second;
  const std::string gone =
      "the guard " + guard.id + " cannot check anything: the code has no site any more at " + ToText(place);
  if (found.empty())
    return Fail(Code::kUnavailable, gone + WhyLeftOut(place, catalogue) +
                                        ": delete the guard, or write it anew from a finding (csnake guard FP)");
  return Fail(Code::kUnavailable, gone + ", and several may have replaced it, such as " + ToText(found.begin()->first) +
                                      ": write the right one into the guard's `" + key + "`");
}

}  // namespace

Guard GuardOf(const model::Catalogue& catalogue, const model::Confirmation& outage, const std::string& id,
              const std::string& story, const std::set<model::Fault>& ordinary) {
  Guard guard{.id = id,
              .story = story,
              .setup = outage.setup,
              .place = {},
              .trigger = outage.trigger,
              .health = HealthBefore(outage.course),
              .clock = outage.setup.condition.IsNone() ? model::Clock::kReal : outage.clock,
              .stress = std::round(100 * outage.stress) / 100};
  if (guard.trigger.fault) {
    guard.place = PlaceOf(catalogue, guard.trigger.fault->site);
    guard.trigger.fault->site = {};
  }
  if (std::optional<model::Fault>& slowed = guard.setup.condition.slowed) {
    guard.slowed = PlaceOf(catalogue, slowed->site);
    slowed->site = {};
  }
  Places places;
  for (const model::Fault& fault : ordinary) places.insert(PlaceOf(catalogue, fault.site));
  guard.ordinary.assign(places.begin(), places.end());
  return guard;
}

double HealthBefore(const model::Course& course) {
  if (course.rates.empty() || course.rates.front().fault || course.trigger_begin < 1) return 0;
  std::vector<double> before = course.rates.front().per_second;
  before.resize(std::min(before.size(), static_cast<size_t>(course.trigger_begin)));
  if (before.empty()) return 0;
  const auto middle = before.begin() + static_cast<ptrdiff_t>(before.size() / 2);
  std::ranges::nth_element(before, middle);
  // Above its band the system was making up for an earlier trial.
  const double most = course.rates.front().usual_high;
  return most > 0 ? std::min(*middle, most) : *middle;
}

std::string WhyTooMild(const Guard& guard, const model::Trial& trial) {
  constexpr double kLeastLoad = 0.8;    // Of a load at a fixed rate, a machine with room carries all.
  constexpr double kLeastStress = 0.1;  // Of the stored stress. A repair may well halve the slowed work.
  constexpr double kUsualStress = 0.1;  // It stands in where the file has none. A lighter stress tips no system over.
  if (const double health = HealthBefore(trial.course); health < kLeastLoad * guard.health)
    return fmt::format(
        "the system recovers, but had less load: its health was {:.0f} before the trigger, and {:.0f} when the finding "
        "was confirmed. Give the guard a machine of its own; if the soak was changed on purpose, correct `health` in "
        "the guard's file",
        health, guard.health);
  const double usual = guard.stress > 0 ? guard.stress : kUsualStress;
  if (!guard.slowed || trial.stress >= kLeastStress * usual) return "";
  return fmt::format(
      "the system recovers, but the stress hardly applied: it took {:.1f} % of the time at most{}. If the code no "
      "longer does that work, or does it in a way that CSnake cannot slow, delete the guard or write it anew",
      100 * trial.stress,
      guard.stress > 0 ? fmt::format(", and {:.0f} % when the finding was confirmed", 100 * usual) : "");
}

Result<model::Trigger> TriggerIn(const Guard& guard, const model::Catalogue& catalogue) {
  model::Trigger trigger = guard.trigger;
  if (!guard.place) return trigger;
  const auto site = SiteOf(guard, *guard.place, trigger.fault->kind, "at", catalogue);
  if (!site) return std::unexpected(site.error());
  trigger.fault->site = *site;
  return trigger;
}

Result<model::SoakSetup> SetupIn(const Guard& guard, const model::Catalogue& catalogue) {
  model::SoakSetup setup = guard.setup;
  if (!guard.slowed) return setup;
  const auto site = SiteOf(guard, *guard.slowed, model::Kind::kDelay, "slowed", catalogue);
  if (!site) return std::unexpected(site.error());
  setup.condition.slowed = model::Fault{.site = *site, .kind = model::Kind::kDelay, .value = 0};
  return setup;
}

std::set<model::Fault> OrdinaryIn(const Guard& guard, const model::Catalogue& catalogue) {
  std::set<model::Fault> faults;
  const Places code = PlacesOf(catalogue);
  for (const auto& [id, site] : catalogue.sites) {
    const Place now = PlaceOf(catalogue, id);
    // As for a trigger, an error with another text is another error.
    const auto is_it = [&](const Place& before) { return before.text == now.text && IsSame(before, now, code); };
    if (!model::IsError(site.kind) || std::ranges::none_of(guard.ordinary, is_it)) continue;
    faults.insert({id, site.kind, 0});
    if (model::HasOutcomes(site.kind)) faults.insert({id, site.kind, 1});
  }
  return faults;
}

}  // namespace csnake::gate

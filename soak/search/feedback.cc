#include "soak/search/feedback.h"

#include <algorithm>
#include <cmath>

#include "soak/follow/amplifiers.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Trial;

// Those that a stall of this row has fired, or that a longer one would.
std::set<Fault> ChecksBehind(const model::Catalogue& catalogue, const Trials& row) {
  std::set<Fault> checks;
  for (const Trial* stall : row) {
    checks.insert(stall->rose.begin(), stall->rose.end());
    for (const model::Margin& margin : stall->margins)
      if (margin.fires_after_ns > 0) checks.insert(margin.fault);
  }
  std::erase_if(checks, [&](const Fault& fault) {
    return !MayAmplify(catalogue, fault) || !IsExplicit(fault, catalogue.Find(fault.site)->role);
  });
  return checks;
}

// What forcing `check` has added to the work of `loop`, as a share of the usual work. Beyond 1 each further 1 takes ten
// times as much. Absent: no trial tells.
std::optional<double> WorkFrom(const Table& table, const Fault& check, const Fault& loop) {
  const Trials& made = table.Probes({}, {.fault = check});
  if (made.empty() || made.front()->outcome == model::Outcome::kNotMade) return std::nullopt;
  const auto amplifier = AmplifierIn(made, loop);
  if (!amplifier) return 0;
  const model::ExtraWork& work = amplifier->work;
  const double usual = work.usual * static_cast<double>(amplifier->forced_ns) / kSecond;
  if (work.iterations < usual) return work.iterations / usual;
  return usual < kTellingIterations ? 1 : 1 + std::log10(work.iterations / usual);
}

// Of `loop` among the loops of a forced check, by the time of their first cost; from 1.
double TurnOf(const Table& table, const Fault& check, const Fault& loop) {
  const auto begun_ns = [&](const Fault& one) {
    const Trials& ramps = table.Probes({}, {.fault = one});
    return ramps.empty() ? INT64_MAX : ramps.front()->made_ns;
  };
  const auto is_earlier = [&, own_ns = begun_ns(loop)](const auto& other) { return begun_ns(other.fault) < own_ns; };
  return 1 + static_cast<double>(std::ranges::count_if(table.Probes({}, {.fault = check}).front()->extra, is_earlier));
}

}  // namespace

Feedback::Feedback(const model::Catalogue& catalogue, const Subject& subject, const Table& table,
                   std::span<const Reached* const> first)
    : table_(table) {
  for (const Reached* loop : first)
    for (const Fault& check : ChecksBehind(catalogue, table.Row({}, loop->trigger)))
      waits_for_[check].insert(loop->roles.begin(), loop->roles.end());
  for (const auto& [check, roles] : waits_for_)
    if (table.Probes({}, {.fault = check}).empty())
      missing_.push_back({.setup = subject.setup,
                          .trigger = {.fault = check, .length_ns = kStallNs.front()},
                          .role = model::TrialRole::kForce,
                          .clock = subject.survey.clock});
}

double Feedback::Of(const Fault& loop, const std::set<size_t>& roles) const {
  double most = 0;
  for (const auto& [check, awaited] : waits_for_)
    if (roles.empty() || std::ranges::find_first_of(roles, awaited) != roles.end())
      if (const double work = WorkFrom(table_, check, loop).value_or(0); work > most)
        most = std::max(most, work / TurnOf(table_, check, loop));
  return most;
}

bool HasOtherFeedback(const Table& table, const Trial& outage, std::span<const model::Prevention> lines) {
  const Fault loop = outage.setup.condition.slowed.value_or(Fault());
  const auto brings_none = [&](const model::Prevention& line) { return WorkFrom(table, line.fault, loop) == 0; };
  return !lines.empty() && FeedsSlowedLoop(outage) && std::ranges::all_of(lines, brings_none) &&
         std::ranges::any_of(outage.failures, [&](const Fault& check) { return WorkFrom(table, check, loop) >= 1; });
}

}  // namespace csnake::soak

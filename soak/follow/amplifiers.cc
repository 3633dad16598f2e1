#include "soak/follow/amplifiers.h"

#include <algorithm>
#include <functional>

#include "soak/follow/suspects.h"
#include "soak/judge/levels.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {

bool Amplifiers::Has(const model::Fault& fault) const {
  const auto one = std::ranges::find(found, fault, &model::Amplifier::fault);
  return one != found.end() && kLacks * one->work.iterations >= found.front().work.iterations;
}

bool MayAmplify(const model::Catalogue& catalogue, const model::Fault& fault) {
  const model::Site* site = catalogue.Find(fault.site);
  return site != nullptr && site->excluded.empty() && (ChecksTime(site->role) || ChecksLimit(site->role));
}

std::optional<model::Amplifier> AmplifierIn(const Trials& forced, const model::Fault& loop) {
  if (forced.empty()) return std::nullopt;
  const model::Trial& trial = *forced.front();
  const auto work = std::ranges::find(trial.extra, loop, &model::ExtraWork::fault);
  if (work == trial.extra.end() || !trial.trigger.fault) return std::nullopt;
  const int64_t forced_ns = (trial.course.trigger_end - trial.course.trigger_begin) * trial.course.window_ns;
  return model::Amplifier{*trial.trigger.fault, std::min(forced_ns, trial.trigger.length_ns), *work};
}

Amplifiers AmplifiersOf(const model::Catalogue& catalogue, const Table& table, const Trials& stayed) {
  std::vector<model::Fault> checks = InMost(stayed, &model::Trial::failures);
  std::erase_if(checks, [&](const model::Fault& fault) {
    const bool is_asked = !model::HasOutcomes(fault.kind) || IsReversed(*stayed.front(), fault);
    return !is_asked || !MayAmplify(catalogue, fault);
  });
  // Without a cost most requests end before their time-out is asked. With all of it, any error tips the system over.
  model::Condition lighter = stayed.front()->setup.condition;
  lighter.cost_ns = RoundLevel(static_cast<double>(lighter.cost_ns) / kLeap);
  const model::Fault loop = lighter.slowed.value_or(model::Fault());
  Amplifiers all;
  for (size_t place = 0; place < checks.size(); ++place) {
    const model::Trigger check{.fault = checks[place]};
    const Trials& made = table.Probes(lighter, check);
    if (const auto one = AmplifierIn(made, loop).or_else([&] { return AmplifierIn(table.Probes({}, check), loop); }))
      all.found.push_back(*one);
    else if (made.empty() && place < kGroup)
      all.missing.push_back({.setup = table.With(lighter),
                             .trigger = WithLength(check, kStallNs[1]),
                             .role = model::TrialRole::kForce,
                             .clock = stayed.front()->clock});
  }
  if (!all.missing.empty()) all.found.clear();
  std::ranges::stable_sort(all.found, std::greater(), [](const model::Amplifier& one) { return one.work.iterations; });
  return all;
}

}  // namespace csnake::soak

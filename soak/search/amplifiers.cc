#include "soak/search/amplifiers.h"

#include <algorithm>
#include <functional>
#include <ranges>

#include "soak/judge/levels.h"
#include "soak/judge/signs.h"
#include "soak/search/suspects.h"
#include "soak/tuning.h"

namespace csnake::soak {

bool Amplifiers::Has(const model::Fault& fault) const {
  return std::ranges::count(found, fault, &model::Amplifier::fault) > 0;
}

Amplifiers AmplifiersOf(const model::Catalogue& catalogue, const Table& table, const Trials& stayed) {
  std::vector<model::Fault> checks = InMost(stayed, &model::Trial::failures);
  std::erase_if(checks, [&](const model::Fault& fault) {
    const model::Site* site = catalogue.Find(fault.site);
    const bool is_asked = !model::HasOutcomes(fault.kind) || IsReversed(*stayed.front(), fault);
    return !is_asked || site == nullptr || !site->excluded.empty() ||
           !(ChecksTime(site->role) || ChecksLimit(site->role));
  });
  // Without a cost most requests end before their time-out is asked. With all of it, any error tips the system over.
  model::Condition lighter = stayed.front()->setup.condition;
  lighter.cost_ns = RoundLevel(static_cast<double>(lighter.cost_ns) / kLeap);
  Amplifiers all;
  for (const model::Fault& check : checks | std::views::take(kGroup)) {
    const Trials& made = table.Probes(lighter, {.fault = check});
    if (made.empty()) {
      all.missing.push_back({.setup = table.With(lighter),
                             .trigger = {.fault = check, .length_ns = kStallNs[1]},
                             .role = model::TrialRole::kForce,
                             .clock = stayed.front()->clock});
      continue;
    }
    const model::Trial& forced = *made.front();
    const auto work = std::ranges::find(forced.extra, lighter.slowed, &model::ExtraWork::fault);
    const int64_t forced_ns = (forced.course.trigger_end - forced.course.trigger_begin) * forced.course.window_ns;
    if (work != forced.extra.end()) all.found.push_back({check, std::min(forced_ns, forced.trigger.length_ns), *work});
  }
  if (!all.missing.empty()) all.found.clear();
  std::ranges::stable_sort(all.found, std::greater(), [](const model::Amplifier& one) { return one.work.iterations; });
  return all;
}

}  // namespace csnake::soak

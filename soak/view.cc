#include "soak/view.h"

#include <map>
#include <utility>

#include "soak/diagnose/cases.h"
#include "soak/evidence/background.h"
#include "soak/findings/by_diagnosis.h"
#include "soak/search/clock_check.h"
#include "store/campaign/diagnoses.h"

namespace csnake::soak {
namespace {

View WithoutConclusions(const config::Config& config, std::vector<model::Trial> stored) {
  View view;
  const auto own_clocks = OwnClocksIn(stored);
  for (model::Trial& trial : stored) {
    const bool is_wrong = config.clock != "simulated" && trial.clock == model::Clock::kSimulated &&
                          own_clocks.contains(AsConfigured(trial.setup));
    (is_wrong ? view.set_aside : view.trials).push_back(std::move(trial));
  }
  std::map<model::SoakSetup, Background> backgrounds;
  for (model::Trial& trial : view.trials) {
    if (!model::Persists(trial.outcome) || trial.trigger.IsNothing()) continue;
    const auto [background, is_new] = backgrounds.try_emplace(trial.setup);
    if (is_new) background->second = BackgroundOf(TrialsOf(view.trials, trial.setup));
    trial = Reviewed(std::move(trial), background->second);
    if (model::Persists(trial.outcome)) trial.extra.clear();  // The work of an outage is no measure of a recovery.
  }
  return view;
}

}  // namespace

View ViewOf(const config::Config& config, const model::Catalogue& catalogue, std::vector<model::Trial> stored) {
  View view = WithoutConclusions(config, std::move(stored));
  view.conclusions = Conclude(catalogue, view.trials);
  for (model::Trial& trial : view.trials)
    if (model::HasSuspicion(trial) && view.conclusions.suspicions.upheld.contains(model::PlanOf(trial)))
      trial.outcome = model::Outcome::kStayed;
  return view;
}

model::Result<View> DiagnosedView(const config::Config& config, const model::Catalogue& catalogue,
                                  std::vector<model::Trial> stored, const store::Campaign& campaign) {
  View view = ViewOf(config, catalogue, std::move(stored));
  const auto diagnoses = store::ReadDiagnoses(campaign, view.trials);
  if (!diagnoses) return std::unexpected(diagnoses.error());
  AttachDiagnoses(*diagnoses, view.conclusions);
  GroupByDiagnosis(catalogue, view.conclusions);
  return view;
}

model::Result<std::vector<model::Trial>> ValidTrials(const config::Config& config, const store::Campaign& campaign) {
  return campaign.ReadTrials().transform(
      [&](std::vector<model::Trial> stored) { return WithoutConclusions(config, std::move(stored)).trials; });
}

}  // namespace csnake::soak

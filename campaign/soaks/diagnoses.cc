#include "campaign/soaks/diagnoses.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "campaign/soaks/trial_words.h"
#include "config/soaks/find_soak.h"
#include "soak/findings/outages.h"
#include "soak/run/diagnoser.h"
#include "soak/view.h"
#include "store/campaign/diagnoses.h"

namespace csnake::soak {
namespace {

std::pair<model::SoakSetup, model::Trigger> ScenarioKeyOf(const model::SoakSetup& setup,
                                                          const model::Trigger& trigger) {
  return {setup, WithLength(trigger, 0)};
}

}  // namespace

model::Result<Diagnoses> Diagnoses::Read(store::Campaign& campaign, std::span<const model::Trial> trials) {
  return store::ReadDiagnoses(campaign, trials).transform([&](auto stored) {
    return Diagnoses(campaign, std::move(stored));
  });
}

void Diagnoses::Update(const Table& table, std::span<const Distinct> outages) {
  waiting_[table.With({})] = UndiagnosedIn(table, outages, stored_);
}

const Case* Diagnoses::Next(bool is_urgent) const {
  for (const Case& one : waiting_ | std::views::values | std::views::join)
    if (!taken_.contains(ScenarioKeyOf(one.shown.setup, one.shown.trigger)) &&
        (!is_urgent || (!one.is_variant && one.shown.clock == model::Clock::kSimulated)))
      return &one;
  return nullptr;
}

bool Diagnoses::HasAny(bool is_urgent) const { return Next(is_urgent) != nullptr; }

std::optional<Case> Diagnoses::Take(bool is_urgent) {
  const Case* const next = Next(is_urgent);
  if (next == nullptr) return std::nullopt;
  taken_.insert(ScenarioKeyOf(next->shown.setup, next->shown.trigger));
  return *next;
}

// One that was cut short before it saw anything does not replace one that has.
model::Result<void> Diagnoses::Store(model::Diagnosis diagnosis) {
  const auto known =
      std::ranges::find(stored_, ScenarioKeyOf(diagnosis.setup, diagnosis.trigger),
                        [](const model::Diagnosis& one) { return ScenarioKeyOf(one.setup, one.trigger); });
  if (known == stored_.end())
    stored_.push_back(std::move(diagnosis));
  else if (diagnosis.is_complete || (!known->is_complete && diagnosis.shape != model::Shape::kUnknown))
    *known = std::move(diagnosis);
  return store::WriteDiagnoses(stored_, *campaign_);
}

bool HasRoomForSeveral(const config::Config& config, const Case& outage, int jobs) {
  return (jobs == 0 || jobs >= kInstancesAtOnce) && (config.jobs == 0 || config.jobs >= kInstancesAtOnce) &&
         !runner::MustRunAlone(config, *config::FindSoak(config, outage.shown.setup));
}

std::string WordsFor(const model::Catalogue& catalogue, const Case& outage) {
  return "diagnosis of the outage after " + WordsFor(catalogue, {outage.shown.setup, outage.shown.trigger}, false);
}

model::Result<size_t> DiagnoseStored(const config::Config& config, const std::vector<model::SoakSetup>& setups,
                                     int jobs, Sites& sites, store::Campaign& campaign, runner::ProgressSink& sink,
                                     const std::atomic<int>& stop) {
  const auto trials = ValidTrials(config, campaign);
  if (!trials) return std::unexpected(trials.error());
  auto diagnoses = Diagnoses::Read(campaign, *trials);
  if (!diagnoses) return std::unexpected(diagnoses.error());
  auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  const World world = RealWorld(config, sites, **directories, stop, true);
  size_t made = 0;
  for (const model::SoakSetup& setup : setups) {
    const Table table(setup, *trials);
    Outages outages;
    for (const Case& one : UndiagnosedIn(table, outages.All(*sites.Now(), table, model::Clock::kReal), {})) {
      if (stop.load() > 0) return made;
      sink.OnMessage(runner::Severity::kNote, WordsFor(*sites.Now(), one) + " begins");
      model::Result<void> good;
      const auto keep = [&](const model::Diagnosis& diagnosis) { good = diagnoses->Store(diagnosis); };
      const model::Diagnosis whole = Diagnose(config, world, stop, one, HasRoomForSeveral(config, one, jobs), keep);
      if (!whole.is_complete) sink.OnMessage(runner::Severity::kWarning, whole.limits.back());
      if (good) keep(whole);
      if (!good) return std::unexpected(good.error());
      ++made;
    }
  }
  return made;
}

}  // namespace csnake::soak

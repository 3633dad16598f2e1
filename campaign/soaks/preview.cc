#include "campaign/soaks/preview.h"

#include <utility>

#include "campaign/soaks/trial_words.h"
#include "config/soaks/find_soak.h"
#include "soak/run/recorder.h"
#include "soak/search/order.h"
#include "soak/search/search.h"
#include "soak/view.h"

namespace csnake::soak {

model::Result<std::vector<NextTrial>> NextTrials(const config::Config& config,
                                                 const std::vector<model::SoakSetup>& setups,
                                                 const SweepOptions& options, Sites& sites,
                                                 const store::Campaign& campaign, const std::atomic<int>& stop) {
  const auto stored = ValidTrials(config, campaign);
  if (!stored) return std::unexpected(stored.error());
  auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  const World world = RealWorld(config, sites, **directories, stop);
  Healthy healthy;
  std::vector<NextTrial> next;
  for (const model::SoakSetup& setup : setups) {
    auto survey = Recorder(config, world, healthy, stop).TakeSurvey(setup, FirstClock(config));
    if (!survey) return std::unexpected(survey.error());
    SoakSearch search(SubjectOf(*config::FindSoak(config, setup), setup), options);
    for (const model::Trial& trial : *stored)
      if (AsConfigured(trial.setup) == setup && !trial.is_void) search.Add(&trial);
    search.Surveyed(*std::move(survey));
    search.Plan(*sites.Now());
    for (const Wanted& one : search.wanted())
      next.push_back({NameOf(setup), WordsFor(*sites.Now(), one.plan, false), std::string(ReasonFor(one))});
  }
  return next;
}

}  // namespace csnake::soak

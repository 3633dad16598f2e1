// soak/view.h — the stored trials as every list, table and finding shows them.
//
//   the judge's outcomes in the store => what the controls leave of them => conclusions => upheld suspicions are outages
//
// The store keeps only what the judge said of each record, because a later control can change what a trial means.
#pragma once

#include <vector>

#include "config/config.h"
#include "soak/findings/conclusions.h"
#include "store/campaign/campaign.h"

namespace csnake::soak {

struct View {
  std::vector<model::Trial> trials = {};
  // The simulated trials of a soak that has a clock of its own (search/clock_check.h). They count for nothing.
  std::vector<model::Trial> set_aside = {};
  Conclusions conclusions = {};
};

View ViewOf(const config::Config& config, const model::Catalogue& catalogue, std::vector<model::Trial> stored);
// The same, and its outages have their stored diagnoses and are grouped by them. Errors: those of the store.
model::Result<View> DiagnosedView(const config::Config& config, const model::Catalogue& catalogue,
                                  std::vector<model::Trial> stored, const store::Campaign& campaign);

// View::trials before any suspicion is upheld. A search goes on from these. Errors: those of the store.
model::Result<std::vector<model::Trial>> ValidTrials(const config::Config& config, const store::Campaign& campaign);

}  // namespace csnake::soak

// soak/stored.h — what the stored trials say, without making one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/trials/headroom_summary.h"
#include "model/trials/survival.h"
#include "soak/evidence/table.h"
#include "soak/findings/conclusions.h"
#include "store/campaign/campaign.h"

namespace csnake::soak {

struct Report {
  Conclusions conclusions = {};
  std::vector<model::Trial> trials = {};  // All that are stored, of the chosen soaks.
  std::vector<std::string> notes = {};    // About soaks: one does not start, its load is closed-loop, and so on.
  model::HeadroomSummary margins = {};
  std::vector<model::Survival> survival = {};
  // These are of the call that made trials.
  size_t made = 0;
  size_t skipped = 0;
  size_t left = 0;              // Planned trials that the budget left, or that were void.
  size_t left_conditional = 0;  // The same of the search for a vulnerable state, which `left` does not count.
  int64_t elapsed_ns = 0;
  bool interrupted = false;
};

// What the search under conditions has shown of one soak, with a finding or without.
std::vector<std::string> SearchNotes(const Table& table);

// Errors: those of the store.
model::Result<Report> ReportOf(const config::Config& config, const model::Catalogue& catalogue,
                               const std::vector<model::SoakSetup>& setups, const store::Campaign& campaign);

struct JudgedAgain {
  size_t trials = 0;   // That have a record.
  size_t changed = 0;  // Of these: they are shown with another outcome.
};

// Judges the record of every stored trial of `setups` by the present rules, and stores the result.
// Errors: those of the store.
model::Result<JudgedAgain> JudgeAgain(const config::Config& config, const std::vector<model::SoakSetup>& setups,
                                      store::Campaign& campaign);

}  // namespace csnake::soak

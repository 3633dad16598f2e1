// campaign/soaks/trial_words.h — a trial and its result in a few words, for the progress of a search.
#pragma once

#include <string>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::soak {

// "crash leader for 6s (repeat)", or "stall at log.cc:36 for 2s". `names_soak`: the search has several soaks.
std::string WordsFor(const model::Catalogue& catalogue, const model::TrialPlan& plan, bool names_soak);

// "recovered, downtime 5.8 s", or "did not recover within 180 s".
std::string ResultInWords(const model::Trial& trial);

}  // namespace csnake::soak

// soak/trial_words.h — a trial and its result in a few words, for the progress of a search.
#pragma once

#include <string>

#include "model/soak.h"

namespace csnake::soak {

// "crash leader for 6s (repeat)". `names_soak`: the search has several soaks.
std::string WordsFor(const model::TrialPlan& plan, bool names_soak);

// "recovered, downtime 5.8 s", or "did not recover within 180 s".
std::string ResultInWords(const model::Trial& trial);

}  // namespace csnake::soak

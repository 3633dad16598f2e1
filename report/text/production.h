// report/text/production.h — the cost that an outage needs, in an operator's terms (model/disturb/production.h).
//
// Both are phrases that follow "when". They are empty for a rate, a scale or a link's delay, which production has as the
// trials had them, for a cost that nothing measured can be compared with, and for an outage that disappears at a larger size. Pure.
#pragma once

#include <string>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::report {

// "a recovery spends 60 s on the disk reads of `primary`", "the utilisation of `Log::Apply` reaches 17 %".
std::string ProductionPremise(const model::Catalogue& catalogue, const model::Confirmation& outage);
// The same, and then ": 21 MB at 350 kB/s". Only an outage that holds at a larger size goes on with
// ", or (extrapolated) 6.0 GB at 100 MB/s".
std::string ProductionPhrase(const model::Catalogue& catalogue, const model::Confirmation& outage);

// Whether it holds at a larger size, or else what the soak needs for that check. Empty: it needs no such check.
std::string SizeSentences(const model::Catalogue& catalogue, const model::Confirmation& outage);

// The size of the page cache in front of a slowed disk, in the trials and in production. Empty for any other stress.
std::string PageCacheSentence(const model::Confirmation& outage);

// Sentences on what the trials of a held test had in place of more data; empty for a soak.
std::string StandInOfHeldTest(const model::Catalogue& catalogue, const model::Confirmation& outage);

}  // namespace csnake::report

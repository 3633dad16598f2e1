// report/internal/activity_phrase.h — what a server does with files, sockets and its log (model/runs/activity.h), in an
// operator's words and units. All are phrases (phrase.h), and all faults are activities.
#pragma once

#include <string>

#include "model/code/site.h"
#include "model/disturb/stress.h"
#include "model/figures.h"
#include "model/trials/soak.h"

namespace csnake::report {

// Whether its cost is told as a bandwidth.
bool IsBandwidth(const model::Fault& fault);
using model::FormatBandwidth;
using model::FormatStress;

std::string_view ActivityWords(model::SiteId site);  // "the disk reads of".
// "the disk reads of `replica`", "new connections to `primary`", "the signal `lag`".
std::string ActivityName(const model::Catalogue& catalogue, const model::Fault& fault);
// "the disk of `replica` reads only 4.1 MB/s", "each sync of `primary` takes 20 ms more".
std::string ActivityCost(const model::Catalogue& catalogue, const model::Fault& fault, double cost_ns);
// "`replica` reads 4.1 MB/s (none before)", "`replica` connects 1.2 times a minute (none before)".
std::string ActivityRate(const model::Catalogue& catalogue, const model::Rate& rate);

// The sentence that names the programs without hooks which take part in an outage; empty when none does.
std::string RebuildAdvice(const model::Catalogue& catalogue, const model::Confirmation& outage);

}  // namespace csnake::report

// model/cause.h — what tells two outages behind one time-out apart, and names each. Pure.
//
// A finding is its line to repair, the callers that react to it, and the work that is done again.
#pragma once

#include <string>
#include <vector>

#include "model/site.h"
#include "model/soak.h"

namespace csnake::model {

// How often its line to repair fires in the outage, and from where. Null: it has none, or that is not known.
const Rate* RateOfLine(const Confirmation& outage);

// The names of the nearest callers of its line to repair, the nearest first. Empty: they are not known.
std::vector<std::string> CallersOf(const Catalogue& catalogue, const Confirmation& outage);

// These have 16 hexadecimal digits, and need a line to repair.
// `work` is a place in Confirmation::work. Another campaign or release may have led with another loop than the first.
std::string FingerprintOfCause(const Catalogue& catalogue, const Confirmation& outage, size_t work = 0);
// Of the line alone. Frozen: d61026f named findings by it, and committed files hold the result.
std::string FingerprintOfLine(const Confirmation& outage);

}  // namespace csnake::model

// model/trials/cause.h — what tells two outages behind one time-out apart, and names each. Pure.
//
// A finding is its line to repair, the callers that react to it, and the work that is done again.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::model {

// The function of a fault, and then its callers. The first is empty where the catalogue lacks the fault.
std::vector<FunctionId> StackOf(const Catalogue& catalogue, const Rate& rate);

// An outage's line to repair, or else its amplifier. The id stays when an ablation makes the second the first.
std::optional<Fault> CauseOf(const Confirmation& outage);

// How often its cause fires in the outage, and from where. Null: it has none, or that is not known.
const Rate* RateOfLine(const Confirmation& outage);

// The names of the nearest callers of its cause, the nearest first. Empty: they are not known.
std::vector<std::string> CallersOf(const Catalogue& catalogue, const Confirmation& outage);

// The caller that reacts to its cause: the nearest outside that source file and its header, or else the nearest of all.
// Transport code mostly passes an error through several functions of its own. Absent: the callers are not known.
std::optional<FunctionId> ReactingCaller(const Catalogue& catalogue, const Confirmation& outage);

// These have 16 hexadecimal digits, and need a cause.
// `work` is a place in Confirmation::work. Another campaign or release may have led with another loop than the first.
std::string FingerprintOfCause(const Catalogue& catalogue, const Confirmation& outage, size_t work = 0);
// Of the line alone. Frozen: d61026f named findings by it, and committed files hold the result.
std::string FingerprintOfLine(const Confirmation& outage);

// Whether its trials showed no extra work, as when a server is saturated or its activity is not seen.
bool ShowsNoWork(const Confirmation& outage);

// Without a cause its failures name it, or else its work. A collapse without work and without a failure in code is
// named by its soak. Empty: its trials have no rates.
std::string FingerprintOfSigns(const Confirmation& outage);

// What one of Confirmation::variants has as a finding of its own. It is empty where FingerprintOfSigns() is.
std::string FingerprintOfVariant(const Catalogue& catalogue, const Confirmation& variant);

// Frozen: release 0.1.0 gave an outage this fingerprint if csnake.yml did not name its fault, and committed files hold it.
std::string FormerFingerprintOf(const std::string& fingerprint);

}  // namespace csnake::model

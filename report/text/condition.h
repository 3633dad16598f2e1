// report/text/condition.h — the condition of a soak in words. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "model/code/site.h"
#include "model/figures.h"
#include "model/trials/condition.h"
#include "model/trials/soak.h"

namespace csnake::report {

using model::FormatAdded;
using model::FormatCost;
using model::FormatShare;
using model::ScalesText;

// A level of that vulnerability: "4,000" or "1.6 ms".
std::string FormatLevel(const model::Vulnerability& vulnerability, double level);
// "Broker::Append 1.6 ms slower", "a rate of 4,000"; empty for none.
std::string NameOf(const model::Catalogue& catalogue, const model::Condition& condition);
// "soak writers, replicas 3, with Broker::Append 1.6 ms slower".
std::string NameOf(const model::Catalogue& catalogue, const model::SoakSetup& setup);
// The same two as phrases, in which `backquotes` mark code. A slowed loop has its file and line.
std::string PhraseOf(const model::Catalogue& catalogue, const model::Condition& condition);
std::string PhraseOf(const model::Catalogue& catalogue, const model::SoakSetup& setup);
// " in process 2 of cache alone", as a phrase; empty for a cost in all processes.
std::string WhereSlowed(const model::Condition& condition);

// "confirmed" or "conditional".
std::string_view VerdictNameOf(const model::Confirmation& outage);

}  // namespace csnake::report

// report/text/condition.h — the condition of a soak in words, and the durations that a system sees under it. Pure.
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
// "Broker::Append 1.6 ms slower", "a rate of 4,000 and clocks 8 times faster"; empty for none.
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

// Trials store the time that passed. Users are told what the system's own clocks showed, since its time-outs and the
// pauses of production are measured on those.
int64_t OnSystemClocks(const model::SoakSetup& setup, int64_t duration_ns);
model::Trigger OnSystemClocks(const model::SoakSetup& setup, model::Trigger trigger);
model::Course OnSystemClocks(const model::SoakSetup& setup, model::Course course);

}  // namespace csnake::report
